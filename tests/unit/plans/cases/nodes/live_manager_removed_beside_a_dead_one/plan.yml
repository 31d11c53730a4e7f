---
problems:
  - 'node node3: its demotion would lose the majority: 1 of 2 managers reachable, a majority is 2. Start node2, or promote another node
    first. Remove a manager that is gone for good with the playbook remove_node (removal_node=4g5lpt1ajdmvh5cvtbx2gc8sr).'
