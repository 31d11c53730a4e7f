---
security_fixes:
  - >-
    Runs without the role firewall opened a new port to any client although ``swarm_published`` limits it. They now set the limit first, or stop.
    ``rollback`` refuses to move a service from a limited port to an open one.
  - >-
    firewall - encrypted networks sent cleartext after ``ip xfrm policy flush``, or if a rule replaced Docker's mark. The guard now drops what would leave
    unencrypted, and the role restores lost tunnels.
bugfixes:
  - firewall - ``encrypted``, ``data_path_port`` and ``block_local_vxlan`` stay if they are not set. A warning names each port that loses its limit.
  - networks - a play on some of the nodes created an encrypted network although their own firewall drops ESP.
