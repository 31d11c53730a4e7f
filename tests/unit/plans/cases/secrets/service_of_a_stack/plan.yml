---
steps:
  - action: create
    description: 'create secret db-2 to replace db: new content'
    call: POST /secrets/create
    body:
      Name: db-2
      Labels:
        io.meshwork.swarm.owned: 'true'
        io.meshwork.swarm.name: db
        io.meshwork.swarm.digest: scrypt$14$8$1$AAAAAAAAAAAAAAAAAAAAAA==$dybrSyA0EWgipCe7zuNyRgLxFM+yz9cnrWKx1j7lH6s=
      Data: bmV3IHBhc3N3b3Jk
  - action: update
    description: 'update service shop_api: secret db -> db-2'
    call: POST /services/shop_apiid/update
    successors:
      db1id: db-2
    impact: 'replaces 2 tasks in a rolling update; a `docker stack deploy` of stack shop needs `name: db-2` in its file'
  - action: wait
    description: wait until service shop_api runs with secret db-2
    call: wait until the updates have ended
    awaits: updated:shop_api
gone: []
after:
  db:
    object: db-2
    old_objects:
      - db
