---
minor_changes:
  - >-
    stack, service, restart, rollback - a deploy reads the manager before it plans, at any verbosity. That takes one more module run.
bugfixes:
  - >-
    site - if ``--limit`` left out the manager, the plan did not show the labels that the run removes from a node.
