---
minor_changes:
  - services, stacks - ``on_failure=rollback_all`` rolls back all services of a failed release.
    Without it, the failure names those that stay on the new release.
  - services, stacks - the plan tests images and new credentials at the registry. ``check_image=false`` turns this off.
  - stack, service - the plan warns if a tag has moved to another build, and names ``swarm_images.digests``.
  - site, stack, service - an approved plan stays valid with a new password or token for the same registry and user.
  - stacks - a port conflict with a service that is no longer in the files names ``prune``.
bugfixes:
  - secrets, configs, stacks - ``docker service rollback`` stopped a service whose old content was removed. Old and pruned objects now stay until the
    next update of their services. ``keep_previous=false`` removes them at once, as before.
  - services, secrets, configs - a service that refers to a removed secret or config is repaired.
  - services, stacks - a token that the registry refuses replaced the working one.
  - services - a failure said that the previous version serves although no task ran.
  - services, stacks - ``failure_timeout`` no longer has a default for failing tasks. It failed programs that wait more than 40 seconds for their database.
  - services, stacks - on Engine 29, a task whose node did not reach the registry kept the run waiting until its timeout, and delayed the rollback.
  - stacks - a failed job ran without end in spite of its option ``restart``.
  - site, stack - a service of a stack gets a new content of ``swarm_secrets`` or ``swarm_configs`` and its other changes in one update.
