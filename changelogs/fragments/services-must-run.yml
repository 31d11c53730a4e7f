---
bugfixes:
  - services, stacks - a service that a run creates, or whose placement it changes, must run. The plan refuses it if only drained nodes suit it.
  - >-
    services, stacks - a service starts with one replica when ``replicas: 0`` is deleted from its entry or its Compose file.
    A service that ``scale`` or the docker CLI has stopped stays stopped.
