---
bugfixes:
  - >-
    ``services_exclusive``, ``networks_exclusive`` and ``attachments_exclusive`` keep what another playbook of the command line or a later task declares.
    If the run cannot know these entries, as with ``with_fileglob`` or ``group_by``, it removes nothing, and a warning names the task.
