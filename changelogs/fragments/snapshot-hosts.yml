---
bugfixes:
  - Messages about a snapshot call its node by the name in the inventory, with the hostname in parentheses.
  - verify, reboot, upgrade - the results of the probes and the waits for a node have the names of the inventory. Before, ``verify`` counted a node
    twice if its hostname differed.
