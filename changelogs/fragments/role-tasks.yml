---
minor_changes:
  - >-
    The roles ``engine``, ``host``, ``firewall``, ``cluster``, ``networks`` and ``services`` together run 45 tasks instead of 83
    if nothing changes. They include rare work only if a host needs it.
