---
minor_changes:
  - stack - deploys an entry of ``swarm_stacks`` with the plan and the CI variables of ``site``, on one manager. ``file`` and ``stack_options`` override
    parts of the entry. The new playbook ``service`` does the same for entries of ``swarm_services``.
  - site - the plan as JSON has ``outcome``. Its ``status`` is ``unreachable`` if the plan was applied and a host was unreachable.
  - site - plans show what differs in a mapping or a list, and ``--diff`` shows each object once, with its hosts and its name.
  - site - names the short values of encrypted files for which ansible-core 2.22 masks parts of the plan.
  - services, containers, networks - the modules take the short forms of the inventory for ports, mounts, networks, secrets, configs and subnets.
  - cluster - the plan says to save the unlock key if the swarm gets a new one.
bugfixes:
  - site - the plan names each service that the run waits for. One that does not run and does not change stops no other change.
  - site - an approved plan covers options such as ``on_failure`` and the timeouts of the roles.
  - site - an approved plan, a key, a password and ``daemon.json`` can begin with a byte order mark.
  - roles - check mode knows the networks, secrets and configs that earlier roles of the play would create, and the services that they would change.
