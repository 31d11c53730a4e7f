---
minor_changes:
  - >-
    The role ``services`` applies secrets, configs and services in one module run, and refuses a bad service before it creates a secret.
    The role ``cluster`` creates and joins a swarm with the same module runs as ``site``.
