---
bugfixes:
  - >-
    The plan of the firewall's ``absent`` names each port that opens. If the remaining firewall would block the swarm, the run stops before any change,
    and prints the rules to add.
