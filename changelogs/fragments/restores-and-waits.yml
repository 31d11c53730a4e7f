---
bugfixes:
  - >-
    restore_volume, undo_restore - the run ended with 0 if the checks of the service failed both before and after it. Now it fails, and keeps the new
    data and the replaced data.
  - >-
    services, stacks - if another client changed or removed a service during the wait, the run waited until its timeout, and then reported the new
    release or overwrote the change. Now it fails at once, names the change, and leaves it in place.
  - >-
    services, stacks - the removal of a service failed if Docker kept one of its tasks that never started. That is now a warning.
  - >-
    Waits for tasks name them with their nodes and states.
