---
breaking_changes:
  - >-
    A service with one replica and writable local data is pinned to its node, when it is created or where it runs. The first run adds the constraint
    and replaces no task. Such a service is down while its node is, and so is one that only reads its volume. To keep the failover of a cache, add the
    service label ``meshwork.swarm.disposable: VOLUME``. For a share that only the workers mount, add ``meshwork.swarm.shared: PATH``. ``pinned:
    false`` also opts out, and removes the pin of a database, too.
  - >-
    ``pinned`` in the entry of a stack does not unpin the services that it leaves out. List these in ``unpinned: [NAME]``.
  - >-
    If Docker has moved a service away from its volume, each run fails with "it runs on NODE without the data that it had on NODE". Name the copy that
    counts with the service label ``meshwork.swarm.keep: HOSTNAME``. No copy is deleted. A run also fails for a database that runs beside its volume,
    and for services that mount one volume on two nodes.
  - >-
    A step that starts a service without its data is refused for any program, also after a stop. For a renamed, removed or covered mount, add the
    service label ``meshwork.swarm.abandon: VOLUME``. For a database without a volume, add ``meshwork.swarm.disposable: FOLDER``. For several replicas
    with a local volume that can start on any node, set ``pinned: true`` or ``meshwork.swarm.disposable: VOLUME``.
  - >-
    A step that gives a mount a second writer is refused for any program. That is an update with ``start-first``, or a change from one replica to
    more. If the program allows it, add the service label ``meshwork.swarm.concurrent: VOLUME``.
  - >-
    A new password for an existing database is refused, since the server would keep its old one. Change it in the running server, and add the service
    label ``meshwork.swarm.password-changed: SECRET``, with the name that the message gives.
  - >-
    If a backup has no value for ``restore_on_create``, ``site`` opens its repository before the first start of its service, and stops if there are
    snapshots. ``stack``, ``service`` and the roles refuse this first start, also with ``true``. Run ``site``, or set ``restore_on_create: false``.
    Also set this if a service of the same new swarm is the server of the repository.
  - >-
    An entry of ``swarm_backups`` is refused if its service does not exist or lacks its volume, if ``database`` does not fit the image, or if it has
    ``restore_only`` and no snapshot. So is a copy of the files of a running database. Use ``database: postgres`` or ``pause: true``. An obstacle that
    only the node sees, a repository that it cannot read, and a second swarm that saves there fail ``site`` at its end.
  - >-
    With several nodes, a repository on the disk of each host is refused, and an existing one fails ``site``. Move it, or set ``local_repository:
    true`` in the entry.
  - >-
    A restore fails if ``restore_command`` has written no file. If it writes to another server, set ``external_database: true`` in the entry, and run
    ``site``.
  - >-
    A join is refused if any service with one replica would start there without the data of its lost node. Restore it, or set
    ``nodes_accept_data_loss: [NAME]``. A step that starts a service or a container below a share that is not mounted is refused. Mount it.
  - >-
    A new label ``meshwork.swarm.disposable``, ``shared`` or ``concurrent`` that names no mount of its service is refused. Correct the name.
  - >-
    The playbooks ``drill`` and ``undo_restore`` refuse an extra variable that only another playbook reads. Remove it from the command.
minor_changes:
  - >-
    A wrong key for S3 is reported by restic when the backup is installed, and not by the plan.
  - >-
    The entry of a stack has ``service_labels`` and ``unpinned``, so that a Compose file of others needs no change.
