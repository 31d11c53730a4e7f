---
ancestor: null
releases:
  1.0.0:
    changes:
      bugfixes:
        - playbook site - a restart of Docker for new settings that would cost the swarm its majority is refused in the plan, before ``daemon.json``
          changes.
        - playbook doctor - names ``iptables`` in ``daemon.json`` as the cause of missing rules. The playbook mend no longer restarts Docker for
          it.
        - playbook site - no longer fails after a join if Engine 26.1 closes the connection when it is asked for the endpoints of the ingress
          network.
        - playbook mend - no longer reports a failing service directly after it has replaced a container of this service.
      major_changes:
        - playbook doctor - shows why a swarm does not work. It compares the state of all hosts, and shows each cause once, with its impact and
          its fix.
        - playbook preflight - checks hosts before they join a swarm, including all ports between each pair of hosts and the path MTU.
        - playbook site - the plan has the results of preflight if a host will join. A closed port between the hosts stops the run before the
          first change.
        - playbook trace - shows the path of a packet through the swarm, hop by hop, and where it ends.
      minor_changes:
        - playbook verify - if a test fails, the findings of the doctor explain it in the same output.
        - services - while tasks start, the module reads only these tasks, so a wait needs less CPU time on the manager.
      release_summary: |-
        The first release. An inventory describes a Docker Swarm, from the hosts to the services, and one playbook applies it.

        The playbook ``site`` first reads all hosts and shows one plan with every change, its impact and all problems. Then it runs only the roles
        that have something to do. It configures Docker, the kernel and the firewall of the hosts, creates the swarm, joins and labels the nodes,
        and manages overlay networks, secrets, configs and services. Networks can be encrypted, recreated and re-addressed while services use them.
        It also deploys Compose files as stacks, with the names and labels of ``docker stack deploy``.

        An editor can complete and check the inventory with the JSON Schema in ``docs/``.

        Further playbooks verify the cluster with real traffic, and cover the operation: remove and replace nodes, back up, restore, and recover.
    fragments:
      - 1.0.0.yml
      - 11-doctor.yml
      - 12-plan-and-waits.yml
    release_date: '2026-12-26'
