---
bugfixes:
  - services, stacks - a service that a run creates, or whose placement it changes, must run. The plan refuses it if only drained nodes suit it.
  - >-
    services, stacks - a service starts with one replica when ``replicas: 0`` is deleted from its entry or its Compose file.
    A service that ``scale`` or the docker CLI has stopped stays stopped.
  - site - a crash loop that began with a release fails the run within seconds, once, and without a change.
  - services, stacks - a task that the Engine cannot start fails the run as soon as that repeats, with the error of the Engine.
  - services, stacks - the plan refuses a log driver that no suitable node has.
  - prune - the role sends no checks. It only tests that the services exist which ``site`` has left to it.
  - site, stack, service - a failed release advises the playbook ``rollback``, and the recap counts its changes.
  - doctor - it advises ``host_sysctls`` for a sysctl that a container cannot have.
