---
error: 'ingress_network.attachable: true is not valid. Use false. Create another network for standalone containers.'
