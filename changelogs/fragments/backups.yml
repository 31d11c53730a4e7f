---
minor_changes:
  - The playbook ``backup_volume`` makes the backups of ``swarm_backups`` now.
  - swarm_backups - ``restore_only`` restores without saving. ``restore_from`` and ``saved_as`` restore a backup or a volume of another name.
  - swarm_backups - ``ssh_key`` and ``ssh_known_hosts`` let a new node reach an SFTP repository.
  - swarm_backups - ``site`` and ``doctor`` report an entry that cannot work, and another swarm that saves under the same name (F184).
bugfixes:
  - swarm_backups - a restore without an ID could take the snapshot of staging or of a rehearsal. A snapshot now records its swarm.
  - swarm_backups - dumps of MariaDB on its own disk did not load, and failed after a restore. Existing snapshots now load, too.
  - swarm_backups - dumps of MariaDB keep the history of system-versioned tables, and ``MARIADB_USER`` can have a quote.
  - swarm_backups - dumps of PostgreSQL load with TimescaleDB, pg_cron, a read-only database, or an extension that must be preloaded.
  - swarm_backups - a database on an anonymous volume no longer displaces good snapshots, and the drill of its dump fails.
  - swarm_backups - the prune of a backup no longer breaks a running restore or drill.
  - swarm_backups - restores work with restic 0.19.0. From restic 0.18 on, they leave the labels of SELinux to the host.
  - swarm_backups - in ``env``, a boolean is in lowercase, and a name without a value is empty.
