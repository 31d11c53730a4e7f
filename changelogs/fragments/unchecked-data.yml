---
minor_changes:
  - restore_volume, undo_restore, move_volume - a run that keeps the data of an interrupted restore says that no check has confirmed this data.
