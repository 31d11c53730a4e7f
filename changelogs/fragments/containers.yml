---
bugfixes:
  - Containers - After a failed change, the previous container also returns if Docker is restarting the new one at that moment.
  - A failed deploy shows the output of the health check, and not the exit code 137 of a check that the stop has killed.
