---
problems:
  - 'node3: this host is in another swarm, or was removed from this one (node elsewhere). Make the host leave its swarm (meshwork.swarm.membership
    with state: left and force: true), then run again.'
  - 'node4: this host has started to join at its manager, but is not in the swarm yet: context deadline exceeded. Let it reach its manager
    over TCP: check the firewall, the routes and the manager. The Engine tries again for about a minute. If the host still does not
    join, make the host leave its swarm (meshwork.swarm.membership with state: left and force: true), then run again.'
summary:
  - 'node3: this host is in another swarm, or was removed from this one (node elsewhere). Make the host leave its swarm (meshwork.swarm.membership
    with state: left and force: true), then run again.'
  - 'node4: this host has started to join at its manager, but is not in the swarm yet: context deadline exceeded. Let it reach its manager
    over TCP: check the firewall, the routes and the manager. The Engine tries again for about a minute. If the host still does not
    join, make the host leave its swarm (meshwork.swarm.membership with state: left and force: true), then run again.'
