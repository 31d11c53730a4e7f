---
swarm_ingress: {subnet: 10.42.0.0/24}

swarm_networks:
  - {name: shared, subnet: 10.42.1.0/24}

swarm_services:
  - {name: cache, image: "{{ cache_image }}", networks: [shared]}

blog_password: "{{ vault_blog_password }}"
