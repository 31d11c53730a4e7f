---
problems:
  - 'services[0] (shop_web): the service exists and belongs to stack shop, not to blog. Use another name.'
  - 'service shop_web: after this change, it does not see the files that it has in volume data at /data. The files stay where they are.
    If that is intended, add the service label meshwork.swarm.abandon=data.'
