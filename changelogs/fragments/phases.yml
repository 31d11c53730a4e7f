---
minor_changes:
  - >-
    The role ``services`` applies secrets, configs and services in one module run, and refuses a bad service before it creates a secret.
    If this task fails, Ansible notifies no handler, even after a change of a secret. Put such a step into ``always``.
    The role ``cluster`` creates and joins a swarm with the same module runs as ``site``.
