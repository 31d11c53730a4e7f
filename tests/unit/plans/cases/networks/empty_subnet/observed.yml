---
/info: manager
/networks: [ingress, bridge, host, none]
/services: []
