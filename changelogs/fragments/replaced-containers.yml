---
bugfixes:
  - >-
    containers - a run ended with 0 although a replaced container no longer served a port that had answered. The role now restores the previous
    container, and fails. ``swarm_compare=false`` turns this off.
