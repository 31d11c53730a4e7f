---
minor_changes:
  - services - ``exclusive_team``, in the role ``services_exclusive_team``, limits ``exclusive`` to one team. In a role, ``exclusive`` keeps the
    services and networks of the other roles of the run.
  - Several application roles can bring their entries as dependencies, in their defaults, as role parameters and under ``when``. Compose files
    are also found in the calling role and beside the playbook.
bugfixes:
  - The roles services, stacks, networks and ingress did nothing in a play without a manager. They now use a live manager.
  - The roles now compare the ports of the services that they update, install the timers of jobs,
    warn about misspelled variables, and print what they remove. With ``site_approved_plan`` or
    ``site_fail_on_changes``, they no longer change anything.
