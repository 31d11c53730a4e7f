---
security_fixes:
  - >-
    ``remove_node`` and ``reset`` remove the timers and the credentials of backups and jobs from the host, and show that first.
    Run ``remove_node`` again for a host that an earlier version removed.
bugfixes:
  - >-
    A failed backup fails neither ``--check`` nor the run that changes its entry. These runs warn.
  - A backup keeps the consistent copy of a SQLite database in which SQLite finds damage or unused pages, and warns with that finding.
  - The copies of SQLite databases leave 300 MB free on the disk, since Raft and restic need room there.
  - >-
    In the container of ansible-navigator, ``backup`` refuses a ``backup_folder`` that is not mounted, since the archive ends with it.
