---
minor_changes:
  - Runs are faster. The controller keeps the packed modules in ``~/.ansible/meshwork.swarm``, and each host keeps their bytecode in
    ``/run/meshwork-swarm-bytecode``. The environment variable ``MESHWORK_SWARM_CACHE=false`` turns both off.
