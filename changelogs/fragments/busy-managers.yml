---
bugfixes:
  - services - a wait for tasks continues until its deadline while the managers are too busy to answer, as when they unpack large images.
