---
hosts: two_managers
nodes: [info_node1_leader, {from: info_node2_leader, leader: false}]
