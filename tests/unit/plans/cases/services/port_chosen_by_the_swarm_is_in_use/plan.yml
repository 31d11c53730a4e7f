---
problems:
  - 'port 30004/tcp: services other and web publish the same port. Use different ports. If web is an old name, remove it with `state:
    absent`.'
