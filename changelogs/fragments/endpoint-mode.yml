---
bugfixes:
  - services - a change of ``endpoint_mode`` waits until a busy manager has forgotten the old tasks.
    Playbooks and roles then ask the nodes for the name of the service,
    and fail if one has kept the old mode.
