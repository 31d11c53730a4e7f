---
minor_changes:
  - The playbook ``scale`` names the dead ports of a service that had 0 replicas.
  - A release names a task that does not listen among tasks that do. The last lines list ports under ``Ports``, in place of ``No answer``.
  - The message for a dead port first advises waiting, and says which fix restarts the program. It offers the label
    ``meshwork.swarm.untested-ports`` for an unused port, and names a program that listens only on IPv6 or UDP.
bugfixes:
  - "``on_failure: rollback_all`` leaves a new service with a writable volume running, unless the earlier release needs its port, alias, route or data.
    It could stop a database in its initialization."
  - A service with one bad task no longer fails the deploys of other services.
  - A container can wait for a later container before it listens, and in ``site`` for a service or a stack.
  - A restore or a deploy no longer demands the URL of a stack that already failed while one of its services is stopped.
  - A release whose ports answered only after some seconds stayed unverified, so a later rollback could return to the release before it.
