---
error: 'cluster.default_addr_pool: [10.50.0.1/16] is not valid. Use a subnet without host bits, such as 10.50.0.0/16.'
