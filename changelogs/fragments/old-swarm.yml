---
minor_changes:
  - The page "Stop using the collection" keeps a swarm, and removes the collection from its hosts.
  - remove_node and adopt name the virtual addresses of other programs, and recover names the published ports that do not answer yet.
  - services - a replicated service with a port in host mode can have ``start-first``, if a node has this port free.
bugfixes:
  - Floating addresses and gwbridge work with any name of the ingress network.
  - A node that is down, and whose hostname or address a ready node has, gets no host from adopt, does not fail verify, and is shown with its ID.
    A rotation of the root CA, which could not end, stops before its first change.
  - site advised a forced leave for two hosts that are one machine, and could demote a manager behind a NAT that was only switched off.
  - status, verify and cluster_info no longer count the last tasks of a node that is down as running.
  - After recover, the lost managers no longer count in the plans of site and reboot, and remove_node can remove them.
  - The folders of Docker no longer count as the data of a global service.
