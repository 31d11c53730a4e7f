---
bugfixes:
  - services, stacks - the plan refuses a name that no local volume can have. Before, Docker stopped the old task, and the run waited until its timeout.
