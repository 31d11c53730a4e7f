---
security_fixes:
  - >-
    services, stacks - if ``include_vars`` or ``set_fact`` set ``swarm_published``, a new port stayed open on the nodes outside of the play or
    of the batch. They now get this limit, too.
bugfixes:
  - >-
    services, networks - ``exclusive`` removed what only a file lists whose ``include_vars`` was left out by ``--tags`` or ``--start-at-task``.
    It now keeps these entries, unless the task has a tag or a condition.
  - >-
    site - with ``--tags services``, the plan stops if a network does not exist yet, and names the tag to add. So does the test of ESP.
