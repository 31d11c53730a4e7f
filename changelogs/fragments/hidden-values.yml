---
security_fixes:
  - >-
    Values from the vault were visible in the line ``[ERROR]``, in the progress, in the plan of a rollback, and in a diff if they came from ``hostvars``
    of another host. If others can read the logs of such runs, change these values.
