---
minor_changes:
  - services - while tasks start, the module reads only these tasks, so a wait needs less CPU time on the manager.
bugfixes:
  - playbook site - a restart of Docker for new settings that would cost the swarm its majority is refused in the plan, before ``daemon.json`` changes.
  - playbook doctor - names ``iptables`` in ``daemon.json`` as the cause of missing rules. The playbook mend no longer restarts Docker for it.
  - playbook site - no longer fails after a join if Engine 26.1 closes the connection when it is asked for the endpoints of the ingress network.
  - playbook mend - no longer reports a failing service directly after it has replaced a container of this service.
