---
minor_changes:
  - adopt - only values that can be credentials go to the vault. Commands, labels and configs that seem to have a password are listed for review.
  - adopt - leaves out and names the networks and volumes of ``docker compose``, ended containers, and CSI volumes. It omits the defaults of
    ``daemon.json``.
  - edge - takes a certificate ``NAME.crt`` with its key in ``NAME.key``.
  - report - shows all running standalone containers with their ports, completed jobs and one-shot services, and commands as code.
bugfixes:
  - adopt - keeps a digest from the Compose file of a stack, and the gateway of macvlan, ipvlan and config-only networks.
  - containers - a failed recreation starts the containers again that were stopped for its port or address.
  - containers - after an interrupted recreation, the previous container stays until the new one is healthy, and starts again if it is not.
  - containers - the plan warns if a changed mount leaves the data of an anonymous volume behind.
  - containers - values that Docker stores in another form converge, such as ``working_dir`` with a trailing slash and an empty ``command``.
  - containers - a recreated container keeps ``:z``, ``:Z``, the options of a tmpfs, all fixed MAC addresses, and a removed entrypoint. One in the
    network of another container can be recreated.
  - secrets - a secret that this collection has not created is rotated if the content of its entry differs.
  - volumes - ``state=absent`` refuses a volume that a service mounts, also if the service has no running task on the node.
