---
dependencies:
  - role: meshwork.swarm.services
    vars:
      swarm_secrets:
        - {name: blog_password, content: "{{ blog_password }}"}
      swarm_services:
        - name: blog
          image: "{{ blog_image }}"
          replicas: 2
          networks: [shared]
          secrets: [blog_password]
          publish: ["8082:{{ blog_port }}"]
