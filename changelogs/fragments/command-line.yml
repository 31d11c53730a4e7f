---
minor_changes:
  - Each playbook ends with its result. Plans, results and warnings are also printed with ``display_ok_hosts = false``.
  - "``swarm_wait_timeout`` and ``swarm_allow_interruption`` are the defaults of all variables ``*_wait_timeout`` and ``*_allow_interruption``."
  - "``recover_node``, ``restore_node`` and ``backup_node`` are the new names of ``recover_host``, ``restore_host`` and ``backup_manager``, which still work."
  - reboot, upgrade - ``-e reboot_node=HOST`` and ``-e upgrade_node=HOST`` choose the hosts.
  - recover, remove_node - a lost host is one warning, and a successful run exits with 0 instead of 4.
bugfixes:
  - A playbook stops before its first task if it would ignore an extra variable that was meant for it. ``-e restore_test=true`` started a real restore.
  - swarm_backups - ``restore_command`` and ``test_command`` can be one text, like ``command``.
  - "swarm_checks - a list of headers accepts the form ``Name: value``."
  - site - a ``site_approved_plan`` above 100 MiB is refused with a message.
