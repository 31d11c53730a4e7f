breaking_changes:
  - >-
    A service with one replica and writable local data is pinned to its node, when it is created or where it runs. The first run adds the
    constraint and replaces no task. Such a service is down while its node is, and so is one that only reads its volume. To keep the
    failover of a cache, add the service label ``meshwork.swarm.disposable: VOLUME``. For a share that only the workers mount, add
    ``meshwork.swarm.shared: PATH``. ``pinned: false`` also opts out, and removes the pin of a database, too.
  - >-
    ``pinned`` in the entry of a stack does not unpin the services that it leaves out. List these in ``unpinned: [NAME]``.
  - >-
    If Docker has moved a service away from its volume, each run fails with "it runs on NODE without the data that it had on NODE".
    Name the copy that counts with the service label ``meshwork.swarm.keep: HOSTNAME``. No copy is deleted. A run also fails for a database
    that runs beside its volume, and for services that mount one volume on two nodes.
  - >-
    A step that starts a service without its data is refused for any program, also after a stop. For a renamed, removed or covered mount,
    add the service label ``meshwork.swarm.abandon: VOLUME``. For a database without a volume, add ``meshwork.swarm.disposable: FOLDER``.
    For several replicas with a local volume that can start on any node, set ``pinned: true`` or ``meshwork.swarm.disposable: VOLUME``.
  - >-
    A step that gives a mount a second writer is refused for any program. That is an update with ``start-first``, or a change from one
    replica to more. If the program allows it, add the service label ``meshwork.swarm.concurrent: VOLUME``.
minor_changes:
  - The entry of a stack has ``service_labels`` and ``unpinned``, so that a Compose file of others needs no change.
