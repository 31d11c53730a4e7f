---
bugfixes:
  - A list ``swarm_published`` in a play, a role or ``-e`` no longer removes a limit whose line is still in the inventory.
