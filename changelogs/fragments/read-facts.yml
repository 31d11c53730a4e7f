bugfixes:
  - networks, services - one placement constraint hid that a network is full, so its replacement stopped halfway. The plan now counts the nodes of each service.
  - services - a pin that was spelled `node.hostname==node2` or `Node.Hostname == node2` was lost in a rollback, or added a second time. All spellings now mean the same.
