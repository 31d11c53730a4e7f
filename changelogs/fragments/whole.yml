---
breaking_changes:
  - >-
    services, containers - in the inventory and in the roles, an entry with ``image`` defines the whole service or container. A deleted line removes
    its setting, and the next run removes what was added with the docker CLI. Omitted ``replicas`` and the pin stay. The first run refuses if an
    existing object has more than its entry, and prints the lines to paste into the entry. To remove these settings instead, set ``exact: true`` for
    one run. An entry that must change only what it names, such as the name and the image in the play of a pipeline, needs ``exact: false``. The task
    of a module changes only what it names, as before.
  - >-
    services - with ``exact: true``, an entry without ``replicas`` keeps their current number. To return to one task, set ``replicas: 1``.
  - >-
    stacks - a stack without ``prune`` removes a service that has left its files. The run refuses if this service has local data, if only a profile
    leaves it out, or if it was already missing in the files before the upgrade. Then set ``prune: true`` or ``prune: false`` in the entry. Several
    tasks or entries that each deploy a part of one stack need ``prune: false``.
  - >-
    containers - the module refuses to recreate a container that would lose the data of an anonymous volume. Mount this volume by its name, or set the
    label ``meshwork.swarm.abandon`` to the path in the container.
  - >-
    containers - the module refuses to create a container whose published ports can never answer, as on only internal networks. Remove ``publish``, or
    add a network that is not internal.
  - >-
    services - an entry of the inventory or of a role with the name of another team's service is refused. Use another name, or set ``exact: true`` for
    one run to take the service over.
  - >-
    services, stacks - a job with a schedule is refused if the run cannot install its timer (set ``become: true``), if its new schedule has no time in
    the future (correct it), or if it has ``total_completions: 0`` (to pause it, set ``replicas: 0``). An entry of ``swarm_job_notifications`` that
    names no such job fails the run. Correct or remove this entry.
minor_changes:
  - >-
    services, stacks - the step for a new service shows its mounts, secrets, configs, constraints and endpoint mode.
  - >-
    containers - the new option ``exact`` lets the task of a module define the whole container.
  - >-
    services, stacks - the first run after the upgrade has one step that takes over the services which agree with their entries. It writes a config,
    and updates no service.
