---
problems:
  - 'networks[0] (back): subnets is 10.20.1.0/24 (gateway=10.20.1.1), not 10.20.9.0/24; encrypted is true, not false; labels is a=b,
    not a=c. Docker cannot change an existing network. Restore the old value, or set `replace: rolling` to recreate it with rolling
    updates of service web.'
