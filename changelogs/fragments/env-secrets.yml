---
security_fixes:
  - A password of ``env`` that is also in a command, a label or another option is hidden there, too. That holds for plans, diffs, results,
    the errors of tasks, and the files of ``adopt``.
