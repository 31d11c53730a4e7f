---
minor_changes:
  - >-
    A service, a container and a stack record where their entry is written: the inventory, a role or another file.
    This owner removes a deleted line without asking, also in the ``vars`` of a play and in the role of an application.
  - >-
    ``group_vars`` and ``host_vars`` beside the playbook count as the inventory, also for the labels of nodes and for ``engine_daemon``.
    The inventory and each such folder remove only the labels and keys that they have set, and name those that they keep.
    A link without a target in such a folder stops all removals, and each new port without a limit. Correct the link, or ignore it.
  - An entry takes over a container that agrees with it, and does not recreate it.
bugfixes:
  - The refusal of a takeover names both owners, and only the settings that would go.
  - >-
    ``site`` does not name the objects of another owner as drift, such as the service of an application role.
