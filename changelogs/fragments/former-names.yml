---
minor_changes:
  - >-
    backup, readdress, recover, restore - their variable names of 1.x, such as ``restore_host``, are reported only as extra variables, like any
    other unknown name. In an inventory or a play, they are the user's own.
