---
minor_changes:
  - "swarm_checks - a URL can name its ``stack`` or ``service``. It then rolls that release back, and other deploys leave it out while another run changes
    that stack."
  - "checks - the service label ``meshwork.swarm.untested-ports`` leaves ports out of the comparison and of ``verify``. Port ranges are always left out, and a
    deploy does not connect to the database ports of other stacks."
  - "checks - with ``swarm_task_logs``, a failed check shows the last lines of the log of a task."
  - "services, stacks - the plan warns about an unknown label that begins with ``meshwork.swarm.``."
bugfixes:
  - "stack, service - the run fails if a check of its own services passes on no node, also if it changes nothing or the check has failed before."
  - "checks - the requests of all services are sent together. A silent node no longer costs one timeout for each service."
  - "checks - a failure names the time that it has waited and the option that sets it. It advises ``rollback_all`` only where this has an effect."
  - "playbooks - an operation keeps the lock of the swarm from its first step to its last. A run that has lost its lock starts no further step."
  - "checks - a port must also answer if another service takes it over, or if it gets another number. A dead port of an updated service counts for
    ``on_failure``."
  - "services, stacks - the plan refuses an update that would stop a task although no node meets its new constraints."
