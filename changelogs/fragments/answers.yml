---
breaking_changes:
  - >-
    ``swarm_require_answer`` is true by default. A run fails with "port ... does not answer" if it adds a TCP port, or gives one a new target port,
    and no program answers there. So does each retry. For a port that is not meant to answer, give its service or container the label that the message
    shows, such as ``meshwork.swarm.untested-ports: "5005"``. A port that was dead in an older release fails no deploy. A program that listens on no
    port yet gets ``swarm_wait_timeout``, and keeps running.
  - >-
    A check of a service that ``site`` or a role creates or changes must pass, also if it failed before. So must each URL without ``stack`` or
    ``service`` if ``site`` changes a service. The run fails with "The application does not work", and rolls nothing back. Correct or remove the
    check. A check of a port that the service neither publishes nor offers on an overlay network fails, too.
  - >-
    A service with ``replicas: 0`` in the inventory or in a Compose file does not excuse the failing URL of its stack. To deploy while a stack is
    switched off in this way, add ``-e swarm_compare=false``.
  - >-
    An unverified release is tested until it passes, also after a day or after a change by another client. Such a run fails without a rollback. ``-e
    swarm_compare=false`` accepts the release.
  - >-
    A task with the module ``services`` or ``stacks`` fails if it adds a port of the routing mesh to a service and no node answers there, or if a
    check of an updated service fails both before and after the update. Correct the port or the check, or write ``meshwork.swarm.untested-ports``
    among the labels.
  - >-
    An entry of ``swarm_checks`` whose service or stack is neither in the swarm nor in the inventory is refused with "its check is never sent". Write
    the name that the message shows, with the prefix of its stack, or remove the check.
  - >-
    With ``on_failure: rollback_all``, a release that creates a service with a writable volume or folder and also changes another service is refused
    with "rollback_all cannot undo both". Deploy the new service first, or write ``on_failure: rollback`` for this release.
bugfixes:
  - >-
    No test of ports connects to MySQL or MariaDB, which block a client after ``max_connect_errors`` connections without a login. A deploy reads the
    sockets of the task instead.
  - >-
    A wrong target port ends the wait after ``failure_timeout``, in the routing mesh and in host mode.
  - >-
    A service whose placement allows only nodes that are down fails the wait at once, and the message names the nodes.
  - >-
    The correction of a failed release whose ports are all dead needs no ``swarm_allow_interruption``.
  - >-
    ``rollback_all`` cannot leave a new service on the folder, the alias or the route of a restored one.
minor_changes:
  - >-
    The plan does not compare the DNS records of checked URLs with the addresses of the hosts. A URL that leads nowhere fails its check.
