---
minor_changes:
  - >-
    The plan has a section "Faults" for what is wrong in the swarm and stops no work. The run applies all its steps, and then fails. The JSON of a
    plan lists them in ``faults``, and has the status ``faults`` if it has no change.
