---
steps:
  - action: wait
    description: wait until the update of service api has ended
    call: wait until the updates have ended
    awaits: ended:api
