---
problems:
  - 'networks[0] (back): subnets is [{''subnet'': ''10.20.1.0/24'', ''gateway'': ''10.20.1.1''}], not [{''subnet'': ''10.20.9.0/24''}];
    encrypted is True, not False; labels is {''a'': ''b''}, not {''a'': ''c''}. Docker cannot change an existing network. Restore the
    old value, or set `replace: rolling` to recreate it with rolling updates of service web.'
