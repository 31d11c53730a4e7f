---
bugfixes:
  - The saved plan has the outcome ``incomplete`` if the run fails for a service that was already broken.
