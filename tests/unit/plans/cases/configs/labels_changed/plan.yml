---
steps:
  - action: update
    description: 'update config site: labels (a added)'
    call: POST /configs/s1id/update
    query:
      version: 14
    body:
      Name: site
      Labels:
        a: b
        io.meshwork.swarm.owned: 'true'
        io.meshwork.swarm.name: site
gone: []
after:
  site:
    labels:
      a: b
    object: site
