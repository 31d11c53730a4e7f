---
breaking_changes:
  - >-
    nodes - a drain through ``swarm_availability`` is refused if it stops all tasks of a service, such as a pinned one.
    Add ``-e swarm_allow_interruption=true`` to the run that drains the node. The module ``nodes`` does not ask.
minor_changes:
  - >-
    rollback - it takes the lock from ``site`` or a deploy that has waited 10 s for services. That run fails, and starts no further step.
  - site, stack, service, restart, rollback - the last lines of a failed run list the steps that it has applied.
bugfixes:
  - >-
    services, stacks - a return to the last release that worked needs no consent: not to the downtime of a change of its ports,
    not to the removal of its settings by a role, and not to that of a service which the failed release has added.
  - >-
    services, stacks - a run no longer waits until its timeout for a service that it does not change, and that failed or had no node before.
    It still waits if it starts a database on a network of this service. ``site`` completes and verifies its own work,
    and then fails with the name of this service. ``stack``, ``service``, ``restart`` and
    ``rollback`` succeed if they change other services, unless the release of this one has never worked.
  - services, stacks - a service that waits for a node which the inventory drains is no longer a failure or drift.
