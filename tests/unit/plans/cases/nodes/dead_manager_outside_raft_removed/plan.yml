---
steps:
  - action: remove
    description: remove node node2 (4g5lpt1ajdmvh5cvtbx2gc8sr)
    call: DELETE /nodes/4g5lpt1ajdmvh5cvtbx2gc8sr
gone:
  - node2
after: {}
