---
problems:
  - 'networks[0] (new).subnets: enable_ipv6 is true, but there is no IPv6 subnet. Add one, such as fd00:20::/64.'
