---
bugfixes:
  - services - a mount on a network file system counts as the label ``meshwork.swarm.shared``, so it allows ``start-first`` and more replicas.
  - validate - leaves it to ``site`` to judge a folder or an external volume, since only a host knows whether it is a share.
  - restart, scale - a flaw that the service already has stops neither a restart nor the return to an earlier number of replicas.
