---
problems:
  - 'networks[0] (full): vnis is 5000 and 5001, not 5001 and 5000. Docker cannot change an existing network. Restore the old value,
    or set `replace: unused` to recreate it.'
