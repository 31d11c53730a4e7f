---
minor_changes:
  - The plan warns about a job with a schedule that would still run under its old name.
  - The playbooks ``undo_restore``, ``drill``, ``list_snapshots``, ``stack`` and ``service`` warn about the extra variables of a related playbook,
    which they ignore.
breaking_changes:
  - As ``-e check=true`` does, ``-e apply=false`` and ``-e mode=check`` stop a run that would change something, unless your inventory or playbook
    uses the variable. Before, the run applied its plan. Use ``--check``.
