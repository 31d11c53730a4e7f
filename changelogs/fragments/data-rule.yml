---
major_changes:
  - >-
    Plans refuse a change that starts a second database server on the files of the first, a database on other files, or a service on a node
    without its volume. For other data, they warn. The service labels ``meshwork.swarm.concurrent`` and ``meshwork.swarm.abandon`` accept such a
    change. See ``docs/data.md``.
minor_changes:
  - inventories/production - ``site`` restores all databases, roles and uploads on new hosts, and checks that the application reaches its database.
bugfixes:
  - services, stacks - after ``docker stack deploy`` had removed a pin and the task had moved, the next run pinned the empty copy.
  - networks, nodes - the recreation of a network and a drain started a second database on the same files if its order was ``start-first``.
  - >-
    inventories/production - it now has the login of its registry, images by digest, shared memory and no virtual IP for PostgreSQL, and a
    Traefik that is healthy only with a certificate.
