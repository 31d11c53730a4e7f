---
release_summary: >-
  Run ``site`` once after the upgrade, since the drop-in of 1.3.0 keeps Docker from starting if a share fails at boot. A run now fails if a
  port or one of your checks stops answering. A plan refuses a change that would destroy a database, such as ``start-first``. Restores are
  built beside the live data, and can be rehearsed. ``docs/upgrading.md`` lists what behaves differently.
known_issues:
  - After demotions to one manager, each restart of this manager can leave it outside of the gossip, until Docker has restarted on a worker.
    The playbook ``mend`` repairs this.
  - Checks begin when a rolling update is complete, so clients reach a bad release until its rollback. Only a health check stops it earlier.
  - Engines 29.0 to 29.7 close all ports of the routing mesh for a moment when a service with a published port gets its first task.
  - Engines 27 to 29 cannot allocate an overlay network with an IPv6 subnet.
  - A share that hangs at boot delays Docker if a standalone container mounts it.
