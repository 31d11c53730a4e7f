---
bugfixes:
  - firewall - a reboot before the confirmation restores the previous rules, so the host does not boot with rules that block SSH.
  - stack, service, scale - a database that the docker CLI has scaled to 0 starts on the only node with its volume.
  - stacks - a link ``.env`` without its target no longer counts as an empty file.
  - edge - the container port of a route can have several published ports.
  - firewall - the role repairs a port in host mode whose restored rule leads to the address of an earlier task.
  - firewall - the table of ebtables no longer counts as a second firewall, which refused firewalld with ``FirewallBackend=iptables`` on iptables-nft.
