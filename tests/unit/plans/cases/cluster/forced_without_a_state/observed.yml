---
/info: {from: not_in_swarm, DockerRootDir: /nonexistent/docker}
interfaces: eth0
/networks: []
