---
steps: []
warnings:
  - 'network ingress: its subnet 10.0.0.0/24 overlaps addresses of hosts, which its containers cannot reach: 10.0.0.0/24 (route on eth0
    of node2). Set another `subnet` in swarm_ingress, and run `site -e ingress_replace=in_use`.'
