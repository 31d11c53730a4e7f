---
problems:
  - 'networks[0] (wire-config): subnets is 10.97.1.0/24 (gateway=10.97.1.1 ip_range=10.97.1.64/27 aux_addresses.router=10.97.1.70),
    not 10.97.1.0/24 (ip_range=10.97.1.96/27). Docker cannot change an existing network. Restore the old value, or set `replace: unused`.
    If services use it, set `replace: rolling`, which stops them for the change.'
