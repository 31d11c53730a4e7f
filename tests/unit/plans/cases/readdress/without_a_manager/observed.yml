---
hosts: worker
nodes: []
