---
security_fixes:
  - The record of a deploy no longer has the earlier value of an option from the vault, such as a log tag, a mount or the image.
bugfixes:
  - >-
    A database without a pin stays on its node if a change that stops all its tasks fails or is killed, such as one of ``endpoint_mode``.
    It also stays if a failed update has added ``pinned`` or a constraint.
  - The retry of a run that was killed during the rollback of such a change returns to the last working release.
  - The plan refuses to stop all tasks of a replicated service while no suitable node is active.
  - The playbook ``rollback`` undoes only the last deploy, also if Docker still shows an earlier update as ``paused``.
  - The playbook ``rollback`` restores labels such as ``traefik.http.routers.keycloak.rule`` after a restart or a scale.
  - >-
    If Engine 29 rejects a task with ``context canceled``, the run continues a rollback, a rotation of a secret or config,
    and a replacement of a network or of the ingress network.
  - The module ``services`` no longer returns an automatic pin as the option ``pinned``, so a returned entry reports no change.
  - The plan warns about a job with a schedule that can run on a node where its own volume is empty.
