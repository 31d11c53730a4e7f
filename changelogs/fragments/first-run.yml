---
minor_changes:
  - services - the tasks of a new service with a ``healthcheck`` count as soon as they are healthy, unless it sets ``update_config.monitor``.
  - site - a first run prints fewer tasks that have nothing to do.
  - stack - a deploy that changes only stacks applies the plan that it has shown, and saves one module run.
bugfixes:
  - doctor - tasks that two restarts of Docker have ended are no longer reported as tasks that end again and again.
