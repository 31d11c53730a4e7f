---
minor_changes:
  - maintenance - every operation that stops Docker on a node notes what runs, and lets the next node go only when all of it is back. What is missing
    fails the run by name.
  - maintenance - the plan names standalone containers with their downtime, and services behind Traefik that would lose requests.
  - nodes - the option ``accept_data_loss``, and the variables ``nodes_accept_data_loss`` and ``removal_accept_data_loss``, name the services that may
    lose their local data.
  - backup - prefers a manager that has no local data of a service.
bugfixes:
  - maintenance - in ``reboot``, ``upgrade``, ``backup``, ``readdress`` and each restart of Docker, a task with local data waits for its node. It does not
    start on an empty or old volume on another node.
  - nodes - a drain and a removal stop before any change if a service would lose its local data.
  - nodes - a moved task has the placement of its service, so a later change of ports reaches it, also with the docker CLI.
  - maintenance - refuses to take a node away while a replacement of the ingress network or of another network, or a ``readdress``, is not complete.
  - maintenance - waits until standalone containers are healthy again, and starts those that Docker has given up on a drained node.
  - maintenance - the tasks and containers of a paused node run again after its restart.
  - rebalance - does not move a service with a writable folder of the host.
  - reboot, upgrade - an unreachable manager outside of ``--limit``, or an unreachable edge host, does not end the run without a message.
