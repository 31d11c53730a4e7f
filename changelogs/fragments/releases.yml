---
minor_changes:
  - services, stacks - a service that repeats its command with ``restart_policy.delay`` counts as deployed between two runs.
  - services, stacks - the plan warns about ``start-first`` without a health check, and a timeout names its variable.
  - stacks - add the option ``supersede_updates``. The variable ``services_supersede_updates`` also applies to stacks.
bugfixes:
  - services, stacks - the retry of a failed or canceled release succeeded without a check. It now checks the release and applies ``on_failure``.
  - services, stacks - a changed release replaces an update that makes no progress, and a rollback returns to the last working version.
    This also holds for the update of another client.
  - services, stacks - a release that leaves a global service without a node fails, and can be rolled back.
  - services, stacks - a rollback that fails no longer prevents the rollbacks of other failed services.
