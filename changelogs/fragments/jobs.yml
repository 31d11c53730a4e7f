---
bugfixes:
  - >-
    A run that replaced the task of a database without ``pinned`` could start it empty on another node, and a job could run on an
    empty copy of the volume of a pinned service. The run now pins both to the node with the data.
  - >-
    jobs - the ``HEALTHCHECK`` of the image no longer stops a job, and before Engine 29.6, its reservations no longer make Docker
    stop other services. ``reboot``, ``upgrade``, restores and moves wait for a running job.
  - >-
    jobs - a schedule works on hosts in GMT, pauses with ``replicas`` 0, and does not block the replacement of a network.
    A job that cannot start sends its failure notice, and a redirect no longer loses a notice silently.
  - restore_volume - after an interruption, the next run compares the checks with those from before the restore.
