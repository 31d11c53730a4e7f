---
bugfixes:
  - restore_volume - restoring the output of a command into the same data keeps the origins of its volumes, so that another backup of this service
    continues its snapshots, and ``doctor`` does not take a moved volume for a new one.
