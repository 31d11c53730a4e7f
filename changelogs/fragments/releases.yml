---
bugfixes:
  - rollback playbook - it undid an earlier deploy after a new external secret, a prune or an automatic rollback, and succeeded without a change
    after ``docker stack deploy``. It now returns to the release before the last deploy, finds it running, or fails without a change. Each stack
    and each updated lone service has one record for that, in a Docker config without secrets.
  - rollback playbook - it no longer gives a client the old password of its database.
  - stacks - ``keep_env`` no longer overrules a change of another client, keeps the value of a release that was rolled back, forgets a value
    that only a config uses, or runs an old migration in the deploy of another variable.
