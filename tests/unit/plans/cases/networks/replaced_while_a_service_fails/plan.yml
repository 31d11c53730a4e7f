---
problems:
  - 'networks[0] (back): all services on the network must run all their tasks before the replacement. service web: 1 of 2 tasks running
    (node1: task: non-zero exit (1)). Fix this service first. If it fails because of the old network, first drain the nodes that reject
    its tasks (`docker node update --availability drain`).'
