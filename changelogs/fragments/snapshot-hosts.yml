---
bugfixes:
  - Messages about a snapshot call its node by the name in the inventory, with the hostname in parentheses.
