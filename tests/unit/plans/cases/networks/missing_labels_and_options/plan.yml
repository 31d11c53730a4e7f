---
problems:
  - 'networks[0] (full): subnets is 10.72.1.0/24 (gateway=10.72.1.1) and fd00:72::/64 (gateway=fd00:72::1), not fd00:72::/64; ipam_opts
    is shape=(hidden), not empty; driver_opts is com.example.a=(hidden), not empty; labels is tier=1 team=blue, not tier=1. Docker cannot
    change an existing network. Restore the old value, or set `replace: unused` to recreate it.'
