---
minor_changes:
  - >-
    ``swarm_containers`` runs standalone containers on a host, with the role and the module ``containers``. A changed container is recreated
    and keeps its volumes. See ``docs/containers.md``.
  - >-
    ``swarm_volumes`` creates volumes with drivers and options, and the folders of bind mounts, with the role and the module ``volumes``.
  - >-
    site - the plan stops if a node has a volume with other options than a mount requests, or lacks the source of a bind mount. Before, Docker
    used the existing volume or rejected the task. The plan also warns if a service with a local volume can move to another node.
  - networks role - ``replace=rolling`` moves standalone containers to the new network, with their aliases and fixed addresses.
  - Four example inventories show overlay networks, standalone containers, service discovery and the routing mesh.
