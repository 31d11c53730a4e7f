---
services:
  - name: a
    image: meshwork-lab:1
    networks:
      - name: back
    replicas: 3
    endpoint_mode: dnsrr
  - name: b
    image: meshwork-lab:1
    networks:
      - name: back
    replicas: 2
    endpoint_mode: dnsrr
    placement:
      constraints:
        - node.id == node1
