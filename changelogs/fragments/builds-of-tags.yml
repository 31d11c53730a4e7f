bugfixes:
  - >-
    ``site``, the roles and ``restart`` keep the build that a service has, also after a failed deploy. They could return one service
    of a stack to an earlier build, and leave the others on the new one. To return, use ``rollback`` or ``on_failure``.
  - >-
    ``restart`` keeps the digest of a service whose first start has failed. It deployed the newest build of the tag.
