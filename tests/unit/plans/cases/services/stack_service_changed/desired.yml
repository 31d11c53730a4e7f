---
services:
  - name: shop_web
    replicas: 3
    labels:
      tier: '2'
    container_labels:
      team: web
    publish:
      - target_port: 80
        published_port: 8090
    networks:
      - name: back
      - name: bridge
