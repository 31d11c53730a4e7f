---
minor_changes:
  - The playbook ``drill`` rehearses a restore, and cannot replace data. ``restore_volume_test`` still works.
  - The playbook ``undo_restore`` returns to the data that a restore has replaced.
  - restore_volume - the service returns to its earlier data if a port or a check is worse after the restore.
  - restore_volume - a service with several tasks on a share needs no ``restore_volume_node``.
  - doctor - reports services that a restore or a move has stopped, with the command that continues (F187 to F189).
bugfixes:
  - move_volume, restore_volume - a run that was interrupted during its rollback no longer leads to empty data, or to that of the bad snapshot.
  - site - ``restore_on_create`` restores all backups of a service. It restored one, and skipped the others.
  - restore - services whose data the host lacks stay stopped. They started on empty volumes.
  - restore - the state keeps its owners and modes with Python 3.14.
  - restore_volume - a missing database no longer blocks its own restore.
  - restore_volume - restores to NFS 4 work, and a drill uses the same file system as the restore.
  - restore_volume - the service keeps running while the restore waits for a backup.
