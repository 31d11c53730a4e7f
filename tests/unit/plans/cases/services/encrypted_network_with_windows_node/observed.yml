---
/info: manager
/networks: [ingress, back, bridge, host, none]
/services: []
/tasks: []
/nodes:
  - node1_zone_a
  - {from: node2, Description.Hostname: win1, Description.Platform: {Architecture: x86_64, OS: windows}}
