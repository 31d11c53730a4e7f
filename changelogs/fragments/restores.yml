---
major_changes:
  - restore_volume - builds the new data beside the old, loads a dump in a temporary task, and only then stops the service.
    If the switch or the start fails, the service returns to its old data. ``move_volume`` ends in the same way.
  - swarm_backups - with ``restore_on_create``, ``site`` restores the latest snapshot before a service first starts.
    The playbooks ``stack`` and ``service`` do not restore. They warn about such a first start, and refuse it after an incomplete restore, as ``scale`` does.
minor_changes:
  - swarm_backups - ``database`` saves all databases and roles of PostgreSQL or MariaDB.
  - Drills rehearse a restore and check the repository (``restore_volume_test``, ``test_schedule``). ``doctor``, the report and the metrics show their result.
  - The playbook ``list_snapshots`` lists the snapshots of the backups.
  - site, doctor - report a service that runs on new data beside the snapshots of its earlier data.
  - restore_volume - after the return to an earlier snapshot, it warns that a later one is the default until the next backup.
bugfixes:
  - move_volume, restore_volume - reach volumes on block devices, on NFS and of plugins, and create a missing volume with its options.
  - swarm_backups - a new snapshot of a volume that binds a folder can be restored on a node that does not have this volume yet.
  - restore_volume - checks the free space, and restores a crashed database in place.
  - restore_volume - refuses while a lost node still runs the service. To leave other volumes behind on a working node, it needs ``restore_volume_leave_data``.
  - swarm_backups - a manual backup and an abandoned node no longer displace good snapshots.
    Without extended attributes, snapshots are forgotten only with ``forget_without_origin``.
  - swarm_backups - a manual backup fails if it saves nothing, and a timer that fires at boot waits for the task.
    A file that vanishes and a repository that is too busy to prune no longer fail a backup.
