---
steps:
  - action: create
    description: 'create secret db-2 to replace db: version from ''1'' to ''2'''
    call: POST /secrets/create
    body:
      Name: db-2
      Labels:
        io.meshwork.swarm.version: '2'
        io.meshwork.swarm.owned: 'true'
        io.meshwork.swarm.name: db
      Data: bmV3IHBhc3N3b3Jk
  - action: update
    description: 'update service api: secret db -> db-2'
    call: POST /services/apiid/update
    successors:
      db1id: db-2
    impact: replaces 2 tasks in a rolling update
  - action: wait
    description: wait until service api runs with secret db-2
    call: wait until the updates have ended
    awaits: updated:api
gone: []
after:
  db:
    version: '2'
    object: db-2
    old_objects:
      - db
