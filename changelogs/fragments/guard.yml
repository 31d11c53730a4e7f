---
security_fixes:
  - firewall role - after a reload or flush of the firewall on each node, encrypted networks sent cleartext, and closed ports could be open.
    The new service ``meshwork-swarm-guard`` keeps the encryption, and restores the rules within seconds. ``firewall_keep_rules`` turns it off.
minor_changes:
  - firewall - the new option ``keep_rules`` installs or removes this service. The module warns about ``flush ruleset`` in ``/etc/nftables.conf``.
  - doctor - reports lost firewall rules (F190) and limits that differ from the inventory (F191), and says when a node sends cleartext.
  - verify - reports the closed ports as not tested if the inventory has no host outside of the swarm.
bugfixes:
  - firewall role - the guard restores the peers within seconds after ``ipset flush``, and needs less CPU time.
  - firewall - lost rules of Docker are noticed with every backend, and the role restarts Docker for them. This worked only with firewalld.
