---
problems:
  - 'services[0] (shop_web): the service exists and belongs to stack shop, not to blog. Use another name.'
  - 'service shop_web: it would no longer see its files in volume data at /data. Restore this mount. To leave the files behind, add
    the service label meshwork.swarm.abandon=data. No file is deleted.'
