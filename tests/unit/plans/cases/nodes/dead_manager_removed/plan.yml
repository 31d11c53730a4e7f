---
steps:
  - action: demote
    description: demote node node2
    call: POST /nodes/4g5lpt1ajdmvh5cvtbx2gc8sr/update
    query:
      version: 11
    body:
      Labels: {}
      Role: worker
      Availability: active
    awaits: released:4g5lpt1ajdmvh5cvtbx2gc8sr
  - action: remove
    description: remove node node2 (4g5lpt1ajdmvh5cvtbx2gc8sr)
    call: DELETE /nodes/4g5lpt1ajdmvh5cvtbx2gc8sr
gone:
  - node2
after: {}
