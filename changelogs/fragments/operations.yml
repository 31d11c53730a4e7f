---
bugfixes:
  - recover, readdress - A host with only a name in ``ansible_host`` keeps the address with which it has joined.
