---
major_changes:
  - Each drain starts the tasks of services with the update order ``start-first`` on other nodes before it stops the old ones. The plan names the services
    that cannot move without a gap, with their downtime. Such a move replaces the previous spec for ``docker service rollback``.
  - The playbooks and roles ``reboot`` and ``upgrade`` reboot the hosts, or upgrade their packages and Docker, in batches and without a lost request.
  - The playbook and role ``rebalance`` spread tasks evenly where this costs no request. It is also the last step of ``reboot``, ``upgrade`` and a rolling
    restart (``engine_rebalance``).
minor_changes:
  - Playbooks that restart or remove a node take it out of the edge first. It returns when its routing mesh answers.
  - backup - the role drains the manager first (``backup_drain``). The manifest has the earlier ``availability``, which ``restore`` applies.
  - firewall - the role drains a node before it restarts Docker.
  - engine - the plan refuses a version that the repositories do not have, and an upgrade between versions that cannot exchange traffic on encrypted
    networks (``engine_allow_incompatible``).
  - nodes - if the new tasks of a ``start-first`` service do not run on other nodes, the module drains no node and fails.
bugfixes:
  - With ``engine_restart=never``, Docker was restarted on a host outside a swarm that had networks of an earlier swarm. The modules ``cluster`` and
    ``membership`` have the option ``restart_docker`` for this.
  - The plan of ``site`` refuses each restart of Docker that would cost the majority of the managers, also for repairs, ``docker_gwbridge`` and firewalld.
