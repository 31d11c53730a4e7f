---
bugfixes:
  - >-
    In a large swarm, ``verify`` opens fewer connections at once, and repeats failed ones after a longer pause.
    Its own connections could overload the tasks, so that it reported working ports as dead.
