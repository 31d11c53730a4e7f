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
    description: 'update service import: secret db -> db-2'
    call: POST /services/importid/update
    successors:
      db1id: db-2
    impact: runs the job again
gone: []
after:
  db:
    object: db-2
    old_objects:
      - db
