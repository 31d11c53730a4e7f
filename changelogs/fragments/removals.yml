---
breaking_changes:
  - >-
    engine, nodes - an undefined ``engine_daemon`` or ``swarm_labels`` removes no key, and those that stay count as drift.
    To remove the last key, write ``{}``.
  - >-
    The ``group_vars`` and ``host_vars`` beside a playbook count as variables of its plays, so their deleted lines remove nothing unasked.
    Move them beside the inventory, or set ``exact: true`` or ``prune_settings: true``.
  - >-
    prune - the role fails if it must keep an object, for example with ``--tags`` or ``--limit``. Run the whole playbook, or skip the role.
  - >-
    stacks - a deploy that would remove all services of a stack is refused without ``prune``. So is a relative Compose file that exists
    both in the current directory and beside the inventory. Give its full path.
  - >-
    ``swarm_prune_follows`` does not count in a run that certainly lacks the role ``prune``. A role with ``exclusive`` then refuses, and
    ``site`` judges its checks and backups itself. End the last play of the same command with this role.
bugfixes:
  - site - a run that fails for a fault ends with ``Not complete``, and no longer with ``Applied the plan``.
  - A file such as ``host_vars/nod2.yml``, whose name misses that of a host or group by a letter, counts as skipped.
  - >-
    If Ansible skipped a file of the inventory, such as a link without a target, a run removed settings, objects of stacks, labels and
    keys of ``daemon.json``. It now removes nothing for a missing line, and fails if something stays.
  - >-
    adopt - the first ``site`` removed the keys of ``daemon.json`` that earlier runs had set, and restarted Docker. The inventory now has
    them, ``host_sysctls`` and ``host_prune_days``. ``NOT-ADOPTED.md`` also names the edge, limits, backups and floating addresses.
  - prune - a ``rescue`` without a call of the collection turned the role off, and so did ``-e services_list``, which is now refused.
  - stacks - a deploy removed the services that another inventory had added to the stack with ``prune`` set to ``false``.
  - site - the last line names each service without an entry, and the deleted last entry of a team counts as drift.
  - nodes - a label that another program has changed no longer goes with its line, as for the keys of ``daemon.json``.
  - engine - a stopped Docker whose unit has variables gets no limit of its logs, since they can choose a driver that refuses it.
minor_changes:
  - engine - the first ``site`` on an existing node limits its logs from the next start of Docker, unless others have keys in ``daemon.json``.
