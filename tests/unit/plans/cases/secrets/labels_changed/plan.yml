---
steps:
  - action: update
    description: 'update secret db: labels (team from ''api'' to ''web'')'
    call: POST /secrets/db1id/update
    query:
      version: 14
    body:
      Name: db
      Labels:
        com.docker.stack.namespace: shop
        team: web
        io.meshwork.swarm.owned: 'true'
        io.meshwork.swarm.name: db
        io.meshwork.swarm.digest: scrypt$14$8$1$c2FsdCBvZiBhbiBvYmplYw==$mKGk35QoWooROFQ/INQg4qfPv3BemHuW51c5wODTZ7E=
gone: []
after:
  db:
    labels:
      com.docker.stack.namespace: shop
      team: web
    object: db
