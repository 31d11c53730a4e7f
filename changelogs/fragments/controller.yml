---
breaking_changes:
  - The controller needs Python 3.15 and ansible-core 2.22. Upgrade both before the collection. The hosts still need only Python 3.9.
