---
problems:
  - 'networks[0] (ingress): attachable is false, not true. This is the ingress network. Remove it from this list, and use the module
    ingress_network.'
