---
minor_changes:
  - Runs are faster. The controller keeps the packed modules in ``~/.ansible/meshwork.swarm``, and each host keeps their bytecode in
    ``/run/meshwork-swarm-bytecode``. The environment variable ``MESHWORK_SWARM_CACHE=false`` turns all caches off.
bugfixes:
  - After a full disk on the controller, each run could fail with ``marshal data too short``. The folder ``~/.ansible/meshwork.swarm/bytecode``
    also grew with each path of the collection. It is no longer used, and you can delete it.
