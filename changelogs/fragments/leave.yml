---
bugfixes:
  - membership, reset, remove_node - if Docker keeps port 7946 after a leave, the module restarts Docker as it does for old networks, and does not fail.
