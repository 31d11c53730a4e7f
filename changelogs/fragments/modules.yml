---
security_fixes:
  - plans, diffs and results showed a value from the vault or the content of a secret if it was in a command, a health check or a label.
minor_changes:
  - nodes - a unique hostname selects a node, and ``null`` removes a label. ``cluster_info`` also returns secrets, configs and stacks.
bugfixes:
  - modules - a command as one text now means the same as in the inventory. A returned entry can be given back, and ``(hidden)`` keeps the
    current value.
  - playbooks - a run now stops if YAML would drop a value that a ``.j2`` file inserts, and in AWX for ``dry_run`` or ``target``.
