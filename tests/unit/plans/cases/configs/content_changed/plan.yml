---
steps:
  - action: create
    description: 'create config site-2 to replace site: new content'
    call: POST /configs/create
    body:
      Name: site-2
      Labels:
        io.meshwork.swarm.owned: 'true'
        io.meshwork.swarm.name: site
      Data: cG9ydCA4MQ==
  - action: update
    description: 'update service web: config site -> site-2'
    call: POST /services/webid/update
    successors:
      s1id: site-2
    impact: replaces 2 tasks in a rolling update
  - action: wait
    description: wait until service web runs with config site-2
    call: wait until the updates have ended
    awaits: updated:web
gone: []
after:
  site:
    object: site-2
    old_objects:
      - site
