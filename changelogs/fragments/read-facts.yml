bugfixes:
  - networks, services - one placement constraint hid that a network is full, so its replacement stopped halfway. The plan now counts the nodes of each service.
