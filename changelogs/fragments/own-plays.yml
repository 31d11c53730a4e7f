---
bugfixes:
  - >-
    services, networks - ``exclusive`` took the only call of the role for another one. It then kept what a skipped ``include_vars`` lists, or removed
    nothing if the play had a prompt, a ``vars_files`` name with a fact, or a ``group_by``.
  - >-
    services, networks - ``exclusive`` also keeps the entries of a call with ``tasks_from=role``.
  - >-
    host - a run can start at the task for kernel modules and sysctls again.
  - >-
    host, engine - later tasks can read ``host_gwbridge_result`` and ``engine_waiting`` again, also if the role had no work.
  - >-
    A run whose only extra variables were an empty vault file failed with a demand for the vault password.
security_fixes:
  - >-
    containers, stacks - with ``tasks_from=role``, only the first host got the limit of a new port, and the port was open on the others.
