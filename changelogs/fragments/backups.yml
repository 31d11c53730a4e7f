---
bugfixes:
  - >-
    volume_backups - a snapshot of a busy SQLite database was corrupt. A backup without ``pause`` now saves a consistent copy at the path
    of each database, which needs room in ``/var/lib/meshwork-swarm``. It fails if a database changes and cannot be copied.
