---
minor_changes:
  - >-
    The archive has a Molecule scenario to copy, in ``extensions/molecule/containers``. It tests your inventory or your role on containers,
    on any Linux runner with Docker.
bugfixes:
  - site playbook - the tags that Molecule skips, such as ``notest``, cause no warning.
