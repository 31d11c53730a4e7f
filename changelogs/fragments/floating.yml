---
minor_changes:
  - floating - new role for ``swarm_floating_addresses``, which the playbooks ``site`` and ``edge`` apply with keepalived. An address leaves a node before
    each planned operation, and ``doctor`` finds one that is on no host or on several.
  - firewall - the option ``vrrp`` opens VRRP for the peers, and ``role=edge`` is for a host outside of the swarm.
