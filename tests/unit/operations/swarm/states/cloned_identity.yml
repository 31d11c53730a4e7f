---
hosts:
  node3:
    info/membership/node_id: id2
    info/host/certificate/node_id: id2
nodes:
  node2:
    address: 10.97.0.13
    hostname: node3
  node3:
    id: ''
problems:
  - 'node2, node3: these hosts are the same node (id2), because one is a copy of the other''s disk or of its /var/lib/docker/swarm.
    The swarm sees only one node, at changing addresses. On each copy, make the host leave its swarm (meshwork.swarm.membership with
    state: left and force: true). Then restart Docker on the original, which the other nodes drop from their gossip when its copy leaves.
    Then run again, and the copy joins as a new node.'
