---
steps:
  - action: demote
    description: demote node node3
    call: POST /nodes/9wvlsv0cv4cxaf4zzbm1ux8wd/update
    query:
      version: 11
    body:
      Labels: {}
      Role: worker
      Availability: active
    awaits: demoted:9wvlsv0cv4cxaf4zzbm1ux8wd
  - action: demote
    description: demote node node2
    call: POST /nodes/4g5lpt1ajdmvh5cvtbx2gc8sr/update
    query:
      version: 11
    body:
      Labels: {}
      Role: worker
      Availability: active
    awaits: demoted:4g5lpt1ajdmvh5cvtbx2gc8sr
warnings:
  - 'One manager remains. After its next restart, the workers may not find it: they call only the managers that they knew at their own
    start. Before that, restart Docker on one worker, for example with the playbook reboot and --limit.'
gone: []
after:
  node2:
    role: worker
    availability: active
  node3:
    role: worker
    availability: active
