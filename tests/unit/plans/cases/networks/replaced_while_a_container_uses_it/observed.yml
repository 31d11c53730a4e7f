---
/info: manager
/networks: [ingress, back, bridge, host, none]
/services: [web_on_back]
/swarm: address_pool
/nodes: [leader]
/tasks:
  - web.1
  - web.2
  - ID: taskx
    NodeID: w6tr3fmbb2z1gp6wq4ygti0eh
    Spec:
      NetworkAttachmentSpec: {ContainerID: 4f5ac0ffee0123456789}
      Networks: [{Target: z6auarm5eehl553ud3i6wk4gv}]
      Runtime: attachment
    Status: {State: running}
    DesiredState: running
    NetworksAttachments: [{Network: {ID: z6auarm5eehl553ud3i6wk4gv, Spec: {Name: back}}, Addresses: [10.20.1.9/24]}]
