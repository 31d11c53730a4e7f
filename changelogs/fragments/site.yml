---
minor_changes:
  - site - the plan has a sign for each change and is grouped by role. ``-v`` shows each step. The run includes only the phases that have steps.
  - site - the time of the controller grows linearly with the number of hosts.
  - >-
    inventory - the groups ``swarm_managers`` and ``swarm_workers`` are enough. ``swarm_managers_group`` and ``swarm_workers_group`` name other groups,
    and ``-e swarm_group=NAME`` chooses one of several swarms.
  - inventory - ``ansible_host`` can be a DNS name or an alias of ssh. The plan shows the address that the host gets in the swarm.
bugfixes:
  - site - a variable of the whole swarm that differs between hosts, or that the manager does not see, is a problem. It was ignored.
  - site - an encrypted ingress network or network of a stack is refused, too, if a separate data-path address would leave it unencrypted.
  - playbooks - use the strategy ``linear`` whatever ``ansible.cfg`` sets. Roles work with ``serial`` and the strategy ``free``, or refuse them by name.
