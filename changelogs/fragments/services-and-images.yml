---
minor_changes:
  - services - the options ``limits.swap`` and ``limits.memory_swappiness`` set the swap of tasks on Engine 29. ``limits.pids`` accepts ``-1``.
  - services - the wait ends early if the tasks can never run, and a timeout shows the state and the node of each waiting task.
  - services - with ``-v``, ``logs`` or the variable ``swarm_task_logs``, the module shows the last log lines of a task that exits.
  - role edge - ``edge_certificates`` takes the directories of certbot. If HAProxy refuses a configuration, the role shows its reason.
bugfixes:
  - >-
    services, stacks - a new registry password is a change, which replaces no running task. Existing services get a record of their credentials with their
    next update, or at once with ``resend`` in the entry of the registry.
  - services - options of a tmpfs with which Docker starts no task are refused. ``noexec`` works with every Engine.
  - services - a file mode without quotes and leading zero, such as ``400``, is refused. It gave the file the mode 0620.
  - images - ``prune`` keeps builds that were never pushed if containerd stores the images, and builds whose tag ends with a commit ID.
  - images - a copied image for another architecture than the node fails before a service changes. The check of the disk space includes containerd.
  - images - with ``digests``, a registry that is down gives a warning, and services keep their digest.
  - secrets, configs - a content above the limit of Docker is refused before it is read or decoded.
