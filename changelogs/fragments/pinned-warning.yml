---
bugfixes:
  - site - the plan does not warn that a ``pinned`` service can move away from its volume.
