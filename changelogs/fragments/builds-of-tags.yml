---
bugfixes:
  - >-
    ``site``, the roles and ``restart`` keep the build that a service has, also after a failed deploy. They could return one service
    of a stack to an earlier build, and leave the others on the new one. To return, use ``rollback`` or ``on_failure``.
  - >-
    ``restart`` keeps the digest of a service whose first start has failed. It deployed the newest build of the tag.
  - >-
    ``stack`` and ``service`` deploy an image that was built again on the manager. They refuse it if other nodes would start their old copy.
  - >-
    ``stack`` and ``service`` refuse a change while the registry does not name the newest build. They fail in the same way for a service
    without a digest whose image comes from a registry. A return to the last release that worked still passes.
  - A run waits 65 seconds for a registry whose answer chooses the build, since the Engine can need 15 seconds for each mirror.
  - An image that Harbor blocks, or whose tag has expired on Quay, is refused before a task stops.
  - Only a running task proves that a node has an image, since ``docker system prune`` removes the images of ended tasks.
  - >-
    ``status`` asks Docker Hub only for the stacks or services that you name, since each request counts as a pull.
  - >-
    ``status`` shows a backup that has never run as a line that needs attention.
