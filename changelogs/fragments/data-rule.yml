---
breaking_changes:
  - >-
    Logs in ``/var/log`` and folders such as ``conf.d`` pin no service, and do not keep it on a drained node.
    To keep the pin of a log server, set ``pinned: true``.
  - Replicas that would split a writable folder of the host between nodes are refused, as for a volume. Mount the folder read-only, set ``pinned``,
    or name it in the label ``meshwork.swarm.shared``. ``validate`` sees no host, so it needs this label also for a mounted share.
  - A writable anonymous volume is refused in a new service, and so is each update that drops one. Give the volume a name, or name its path in the
    label ``meshwork.swarm.disposable``. Folders for temporary files, caches and logs need nothing.
  - An entry of the label ``meshwork.swarm.abandon`` counts only in the run that adds it. To use it again, add a comma and the date. For a database
    without a volume, use ``meshwork.swarm.disposable``.
  - A service with local data gets its pin unless a constraint names its node, also if only one node has a label or a role. Moving this label no
    longer moves the service. Use ``move_volume``, or set ``pinned`` to false.
  - A deploy fails for a default pin on several replicas. Set ``pinned`` to true, or declare the data shared.
    It also fails while several database servers run on one volume.
  - The first deploy and ``validate`` refuse ``start-first`` with a writable volume, which only the first release did. Use ``stop-first``, or the label
    ``meshwork.swarm.concurrent``.
  - A new password or a new major version of PostgreSQL is refused for a standalone container, as for a service. The same labels accept it.
bugfixes:
  - containers - a second database server on the files of a running one is refused, as after a change of the container's name.
    The playbooks and roles also refuse it in a service, whoever has started the container.
  - The password file of a database counts as a new password if it comes from another path of the host or another volume.
  - An nginx in front of the files of another service can use ``start-first`` without a label.
  - The return to the last release that worked needs no label if the failed release has added or moved a mount.
  - A new secret and the recreation of a network pass the rule for data with the tasks and the storage, as a deploy does.
  - A tmpfs or an anonymous volume inside of a volume counts as hiding its files. The volume of a container can get another path.
  - The members of a cluster with a volume each are not gathered on one node, and their refusal names ``meshwork.swarm.concurrent``.
  - A service leaves its stack without a question if other services keep all its data. No message advises ``prune`` for a single removal.
  - Only the credentials that a database reads count, so ``MYSQL_USER`` can become ``MARIADB_USER``. A new ``MARIADB_ROOT_PASSWORD_HASH`` is refused.
  - The folder of a config server of MongoDB is ``/data/configdb``.
  - The step of a first pin says if it can replace a task that has older credentials of its registry.
  - A service that is in both ``pinned`` and ``unpinned`` of its stack is refused.
