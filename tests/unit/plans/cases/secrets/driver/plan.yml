---
steps:
  - action: create
    description: 'create secret db-2 to replace db: driver.options (path changed)'
    call: POST /secrets/create
    body:
      Name: db-2
      Labels:
        io.meshwork.swarm.owned: 'true'
        io.meshwork.swarm.name: db
      Driver:
        Name: vault
        Options:
          path: a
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
    driver:
      name: vault
      options:
        path: a
    object: db-2
    old_objects:
      - db
