---
bugfixes:
  - firewall - the role and ``site`` now repair a node on which a tool such as netfilter-persistent loaded an older copy of Docker's rules.
    Before, the run succeeded, and the published ports of this node stayed closed.
