---
breaking_changes:
  - >-
    stacks - the first deploy refuses to remove a setting that a service has beyond its files, such as a port from the docker CLI. So does a deploy
    with another first file or from another play, which also removes no service. Put the setting into the file, or set ``prune: true`` for one run.
  - >-
    A new global database behind a virtual IP is refused, because each node has other data. Run one replica, or add the service label
    ``meshwork.swarm.concurrent: VOLUME``. A new user for an existing database needs the label ``meshwork.swarm.password-changed``, as a password
    does.
  - >-
    A new service is refused if it would start on an empty folder while another node has files there. Add the constraint that the message names.
    ``site`` refuses a new stack with volumes beside a stack without an entry that has the same services. If it is another application, add the
    service label ``meshwork.swarm.abandon: STACK``.
  - >-
    A port of the routing mesh that only some nodes limit is refused, and an existing one fails the run. Move the limit to the group ``swarm``, or
    give the other hosts ``sources: [0.0.0.0/0, "::/0"]`` for it.
  - >-
    With ``swarm_published``, ``rollback`` refuses to open a port that the inventory has deleted, since its limit can be gone. Put the port back, or
    add ``--skip-tags firewall``.
  - >-
    The task of the module ``services`` or ``stacks`` also fails for a port of the routing mesh of a new service that does not answer, and so does its
    retry. Correct the port, or add the service label ``meshwork.swarm.untested-ports: PORT``. It refuses a port that moves away from its limit.
  - >-
    A deploy refuses to take its value from a variable that a Compose file passes through, as in ``environment: [DB_PASSWORD]``. Set the variable, add
    it to ``keep_env``, or write ``env: {DB_PASSWORD: ""}``. An unknown name in ``cap_add`` or ``cap_drop`` of a service is refused. Correct it.
  - >-
    ``restore`` fails at its end if the archive has opened a port that the inventory has retired. Run ``site``.
bugfixes:
  - >-
    ``restore`` pins a service to the node that a move or a restore has given its data after the backup, and does not start it on the old copy.
