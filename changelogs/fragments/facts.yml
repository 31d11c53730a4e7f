---
bugfixes:
  - Each playbook gathers the facts that a variable uses, also ``backup_volume``, ``list_snapshots`` and ``status``. A fact in the variables
    of a manager also counts if the inventory lists a worker first.
