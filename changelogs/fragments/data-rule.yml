---
minor_changes:
  - services, stacks - the plan reads the ``VOLUME`` lines and the variables of an image that the manager has. It warns about a database beside its
    volume, and refuses to replace its running task.
  - services, stacks - the plan refuses a new major version of PostgreSQL, an image with another data folder, and a renamed stack that leaves its
    database behind. ``docs/data.md`` has the steps for the upgrade and the new name.
  - services, stacks - the plan refuses an update whose reservation fits no node, whose image has the architecture of no node, or whose image a rate
    limit withholds.
  - services, stacks - warnings about data with the same cause are one warning, and those about databases come first.
  - doctor - finds a database on an anonymous volume (F150).
bugfixes:
  - services, stacks - ``pinned`` keeps new services that share a volume on one node. Existing pins stay, and the plan warns if they are apart.
  - services, stacks - a sidecar that mounts the volume of a database no longer counts as a database.
  - site - the labels ``meshwork.swarm.disposable`` and ``meshwork.swarm.shared`` end the warning about a task that can leave its volume.
