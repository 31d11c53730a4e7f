---
minor_changes:
  - >-
    stack, service, restart and rollback playbooks - a deploy that needs only its manager takes two module runs in place of six, and
    one without a change takes one. All waves of ``depends_on`` share a run, also in ``site``. The secrets and configs of the services
    are part of that run.
  - >-
    site playbook - the checks of the first services of a swarm are sent in the module run that creates them.
  - >-
    services, stacks - a terminal gets the first progress after a second, and then at most every 10 seconds, as a log does. Each update
    costs the manager CPU time.
