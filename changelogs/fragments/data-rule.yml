---
major_changes:
  - >-
    Plans refuse a change that starts a second database server on the files of the first, a database on other files, or a service on a node
    without its volume. For other data, they warn. The service labels ``meshwork.swarm.concurrent`` and ``meshwork.swarm.abandon`` accept such a
    change. See ``docs/data.md``.
minor_changes:
  - inventories/production - ``site`` restores all databases, roles and uploads on new hosts, and checks that the application reaches its database.
bugfixes:
  - site, cluster - a new machine with the name of a lost node started a pinned database on empty data. Its join is now refused, unless
    ``nodes_accept_data_loss`` has the service. ``recover`` and ``remove_node`` name the pinned services of a lost node.
  - services, stacks - after a move or a restore and then ``docker service rollback``, the next deploy started the service on its old node.
  - services, stacks - after ``docker stack deploy`` had removed a pin and the task had moved, the next run pinned the empty copy.
  - networks, nodes - the recreation of a network and a drain started a second database on the same files if its order was ``start-first``.
  - >-
    inventories/production - it now has the login of its registry, images by digest, shared memory and no virtual IP for PostgreSQL, and a
    Traefik that is healthy only with a certificate.
