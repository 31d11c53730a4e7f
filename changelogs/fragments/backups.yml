---
breaking_changes:
  - >-
    backup, adopt - a run with several vault passwords is refused, where it used the first one. Set ``vault_encrypt_identity``
    in ``ansible.cfg``.
  - >-
    backup - the vault password must open the vault of the inventory or the last archive. Without both, a typed one is asked for twice.
    For a separate password, give it an ID with ``--vault-id``, and set ``vault_encrypt_identity``. After a change, rekey the last archive.
  - backup - with autolock, ``swarm_unlock_key`` must have the current key, also with three managers. Save it there.
  - >-
    restore - the manager that made the backup is refused without ``restore_replace``. Before, the run restored nothing, demoted the
    other managers, and reported success. With ``restore_replace``, or ``replace`` of the module, each run restores the archive.
minor_changes:
  - >-
    restore - the playbook first opens the archive, and prints its date, nodes, services and secrets. ``--check`` without ``restore_node``
    does only this. The manifest of a new archive has the names of the services and secrets.
bugfixes:
  - >-
    volume_backups - a snapshot of a busy SQLite database was corrupt. A backup without ``pause`` now saves a consistent copy at the path
    of each database, which needs room in ``/var/lib/meshwork-swarm``. It fails if a database changes and cannot be copied.
  - restore - ``restore_replace`` replaces the state on the manager that made the backup, too. A repeated restore is known by its record.
  - restore - the playbook no longer advises ``reset`` for an archive that does not open.
  - cluster, restore - the original volume of a service, if it is empty, no longer blocks the join of its host, or stops the service.
