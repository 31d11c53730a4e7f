---
problems:
  - 'networks[0] (back): the default address pools have no free subnet for the parallel network. Set `parallel_subnet` to a subnet outside
    of the pools.'
