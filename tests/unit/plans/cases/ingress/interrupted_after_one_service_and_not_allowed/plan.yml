---
problems:
  - 'ingress_network: subnets is 10.0.0.0/24 (gateway=10.0.0.1), not 10.44.0.0/24. These services publish ports through the network:
    agent. To replace it anyway, set `ingress_replace: in_use` (in the module: `replace: in_use`). Docker then replaces their tasks.
    Check mode shows if published ports stop answering. An interrupted run has suspended the ports of web. To restore only these, request
    the current values of the network.'
