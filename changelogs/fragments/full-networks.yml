---
minor_changes:
  - networks, stacks - A full overlay network can be enlarged with ``swarm_allow_interruption=true``. Without it, the refusal has the
    ``docker service scale`` command that makes room.
bugfixes:
  - site - One run can enlarge a network and add the tasks that need the new addresses.
  - ingress_network - A change of the encryption no longer warns about an MTU that was never set, and each proposed MTU has room for the
    encryption. In a playbook, a refusal names ``swarm_ingress`` with its file and line.
  - services, stacks - The plan refuses the network ``host`` together with another network or with a port of the routing mesh, since no
    task of such a service starts.
