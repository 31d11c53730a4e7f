---
bugfixes:
  - Playbook ``rollback`` - After a release that changed the mounts of a service, Docker rejected each task of the earlier release.
