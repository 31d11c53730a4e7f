bugfixes:
  - restore_volume, undo_restore - the run ended with 0 if the checks of the service failed both before and after it. Now it fails, and keeps
    the new data and the replaced data.
