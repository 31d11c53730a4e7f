---
swarm:
  children:
    swarm_managers:
      hosts:
        node1: {ansible_host: 192.0.2.11}
    swarm_workers:
      hosts:
        node2: {ansible_host: 192.0.2.12}
  vars:
    ansible_user: admin
    cache_image: memcached:1.6
