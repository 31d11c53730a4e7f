---
problems:
  - 'ports 8003-8005/tcp: services other and web publish the same ports. Use different ports. If web is an old name, remove it with
    `state: absent`.'
