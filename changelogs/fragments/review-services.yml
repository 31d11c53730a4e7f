---
minor_changes:
  - >-
    services, stacks - a failed release counts as one that has worked once it is a day old, unless tasks from before it still run.
    From then on, ``site`` keeps its build, and a return to the earlier release needs the same consent as any other change.
    While its tasks do not run, each deploy of it still fails.
