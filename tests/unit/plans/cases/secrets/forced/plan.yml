---
steps:
  - action: create
    description: 'create secret db-3 to replace db-2: force is true'
    call: POST /secrets/create
    body:
      Name: db-3
      Labels:
        io.meshwork.swarm.owned: 'true'
        io.meshwork.swarm.name: db
        io.meshwork.swarm.digest: scrypt$14$8$1$AAAAAAAAAAAAAAAAAAAAAA==$dybrSyA0EWgipCe7zuNyRgLxFM+yz9cnrWKx1j7lH6s=
      Data: bmV3IHBhc3N3b3Jk
  - action: update
    description: 'update service api: secret db-2 -> db-3'
    call: POST /services/apiid/update
    successors:
      db2id: db-3
    impact: replaces 2 tasks in a rolling update
  - action: wait
    description: wait until service api runs with secret db-3
    call: wait until the updates have ended
    awaits: updated:api
gone: []
after:
  db:
    object: db-3
    old_objects:
      - db-2
