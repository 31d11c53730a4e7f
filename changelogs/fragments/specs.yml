breaking_changes:
  - >-
    A service gets the digest of its tag when a run creates or replaces its tasks, so ``docker service ls`` and ``cluster_info`` show ``IMAGE@sha256:...``.
    A restart, a reboot, or an update of another option no longer starts a newer build of the tag. To follow tags in ``site`` and in the roles, write
    ``swarm_images: {digests: true}``. If workers cannot reach the registry and you load their images, write ``check_image: false`` in the entry.
  - >-
    The playbooks ``stack`` and ``service`` deploy a tag that has moved to another build, except for a service with local data. To keep a build, write
    ``image: NAME:TAG@sha256:...``.
  - >-
    A run refuses an image that its registry does not have, unless the manager has it or a task has run with it. If only workers have the image, write
    ``check_image: false`` in the entry. A new service is also refused if some of its nodes have another architecture than its image. Add the constraint
    that the message names.
