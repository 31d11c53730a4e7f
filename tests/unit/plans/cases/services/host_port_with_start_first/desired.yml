---
services:
  - name: web
    image: nginx:1.27
    mode: global
    publish:
      - target_port: 80
        published_port: 8080
        mode: host
    update_config:
      order: start-first
