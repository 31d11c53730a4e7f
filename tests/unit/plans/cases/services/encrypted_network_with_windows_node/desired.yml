---
services:
  - name: anywhere
    image: nginx:1.27
    networks: [{name: back}]
  - name: on_linux
    image: nginx:1.27
    networks: [{name: back}]
    placement:
      constraints: [node.platform.os == linux]
