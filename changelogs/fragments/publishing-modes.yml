---
bugfixes:
  - services - a port could not move from the routing mesh to host mode with several tasks. The run now stops all old tasks first.
  - services - after a change of ``endpoint_mode``, or of aliases before Engine 29.5, a name did not resolve or led to another service.
    The run now stops all old tasks first.
minor_changes:
  - services, stacks - ``allow_interruption`` (in playbooks ``swarm_allow_interruption``) accepts the downtime of these changes.
