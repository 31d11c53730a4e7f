---
bugfixes:
  - site - the exit status is no longer 0 if a task has failed on some of the hosts.
