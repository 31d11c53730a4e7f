---
bugfixes:
  - firewall, stack, restore, verify, gwbridge - find the interface of a ``docker_gwbridge`` that was created by hand. On such a node, a deploy
    set no limits, lost rules of Docker were not noticed, and a restore did not keep clients away.
