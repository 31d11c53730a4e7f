---
minor_changes:
  - services, stacks - the option ``pinned`` keeps a service on the node that has its data. The labels ``meshwork.swarm.disposable`` and
    ``meshwork.swarm.shared`` declare that a mount is no local data.
  - services, stacks - the plan of an update warns about local data that can stay behind, and about requests that Traefik loses.
  - services, stacks - a task that fails again and again ends the wait after ``failure_timeout``. The run shows the cause, the tasks that
    still serve, and the next command.
  - services, stacks - the plan refuses to give one name to two services on a network.
  - cluster_info - returns the number of ``completed`` tasks of each service.
bugfixes:
  - services, stacks - published ports stay open when they change, and the run tests them.
  - services, stacks, ingress_network - a change of ports reaches tasks that a drain has moved. Tasks that have missed one are replaced.
  - services, stacks, verify - a one-shot service that has ended with 0 counts as completed.
  - services, stacks - a failure quotes the newest task, also with a short task history.
  - services, stacks - ``on_failure=rollback`` rolls back an update that Docker has paused before the run.
  - stacks - a warning about ``$`` in an env file has no part of the value.
