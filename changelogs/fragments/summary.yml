---
release_summary: >-
  Run ``site`` once after the upgrade. Files in Ansible Vault are decrypted, and a server behind NAT needs no setting. The new playbooks
  ``status``, ``restart`` and ``rollback`` and jobs with a schedule serve the ordinary day, and a deploy takes two module runs.
  ``docs/upgrading.md`` lists what behaves differently.
