---
minor_changes:
  - host - overrides or names a sysctl file that turns forwarding off, so that a reload does not close the published ports. ``doctor`` names the file.
  - mend - brings the only manager back into the gossip after demotions, without a restart.
bugfixes:
  - backup, readdress, reboot, upgrade - a manager with autolock could stay without its networks after its unlock. Docker is now restarted again.
  - engine - a share that failed at boot kept Docker from starting. Only the containers that use it wait now. Run ``site`` to replace the drop-in of 1.3.0.
  - engine, daemon_config, reboot, upgrade - a change of ``userns-remap`` or ``data-root`` dissolved the swarm. The plan refuses it on a node.
  - engine, daemon_config - the plan warns before another image store, and refuses it while standalone containers run on a node.
  - engine - a node that returns without its identity or its volumes gets its previous settings back. No other node restarts while it is in no swarm.
  - engine - nodes that had joined with ``userns-remap`` restarted all at once, as if they were in no swarm.
  - cluster - does not create a swarm while another data folder of Docker has the state of one.
  - daemon_config - ``firewall-backend=nftables`` on an Engine after 29.7 is a warning, not an error.
  - networks - default address pools inside a network of the hosts are a warning again, not an error.
  - containers - a sysctl of an interface is refused only if its container must be created.
