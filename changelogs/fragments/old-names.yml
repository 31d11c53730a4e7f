---
removed_features:
  - >-
    The old names of variables are gone. A run refuses them as unknown. Write ``attachments_list``, ``networks_list`` and ``services_list`` for
    ``*_wanted``, ``backup_node`` for ``backup_manager``, ``recover_node`` and ``restore_node`` for ``*_host``, ``recover_leader_timeout`` for
    ``recover_patience``, ``firewall_block_others`` for ``firewall_guard``, and ``firewall_block_local_vxlan`` for ``firewall_output_guard``.
  - >-
    The old names of options and return values are gone. A task with such an option fails with "Unsupported parameters", and a template with such a
    return value with an undefined variable. Write the name that the warning of 1.x has shown; docs/upgrading.md has the table.
  - >-
    The report of ``verify`` has lost the old names ``proof`` and ``results.proof``. Read ``tests`` and ``results.test``.
  - >-
    The role ``drain`` is gone, and Ansible does not find it. Write ``maintenance``, its variables ``maintenance_*``, and ``finish`` for the entry
    point ``give_back``.
  - >-
    The collection has no filters. A template with one fails with "Could not load". Use the role that its deprecation warning has named.
  - >-
    The entry points ``role`` of ``networks`` and ``services``, and ``services`` of ``services``, are gone, and Ansible does not find them. Delete
    ``tasks_from``.
breaking_changes:
  - >-
    A plan that a version 1.x has saved can count as stale in ``site_approved_plan``. Write and review a new plan with this version.
