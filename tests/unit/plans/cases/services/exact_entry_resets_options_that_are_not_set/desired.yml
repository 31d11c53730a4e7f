---
services:
  - name: shop_web
    exact: true
    image: nginx:1.27
    networks: [{name: back, aliases: [web]}]
    labels: {com.docker.stack.image: "nginx:1.27", com.docker.stack.namespace: shop, meshwork.swarm.abandon: data}
    container_labels: {com.docker.stack.namespace: shop}
