---
problems:
  - 'networks[0] (back): the new network (10.20.1.128/29) has 8 addresses, and its services (web, api) need 8 and 2 more during updates.
    Set a larger subnet.'
  - 'networks[0] (back): the current network (10.20.1.128/29) has 8 addresses, and its services (web, api) need 8 and 2 more during
    updates. To replace it anyway, set `swarm_allow_interruption=true` (in a module: `allow_interruption: true`). Then tasks cannot
    reach each other on this network until all have moved. To avoid this, first run `docker service scale api=2 web=1`.'
