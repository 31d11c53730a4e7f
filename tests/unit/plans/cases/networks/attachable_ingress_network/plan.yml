---
problems:
  - 'networks[0] (ingress): attachable is false, not true. This is the ingress network. Remove it from this list. Set its options in
    swarm_ingress (module ingress_network), and run `site -e ingress_replace=in_use`.'
