---
steps:
  - action: update
    description: 'update service web: secret db -> db-2'
    call: POST /services/webid/update
    successors:
      db1id: db-2
    impact: replaces 2 tasks in a rolling update
  - action: wait
    description: wait until service web runs with secret db-2
    call: wait until the updates have ended
    awaits: updated:web
