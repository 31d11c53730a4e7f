---
bugfixes:
  - site - the last lines of a failed run name the host of each step, and leave out what the run has restored.
  - services, stacks - with ``ip`` in ``engine_daemon``, a new port in the routing mesh needs an entry in ``swarm_published``, since ``ip`` does not bind it.
  - doctor - it names ``ip`` of ``daemon.json`` as the cause if a port in host mode does not answer other hosts.
  - edge - the role and ``validate`` refuse a line break in a variable. ``edge_extra_config`` is the one variable for whole lines.
  - engine - a change of ``default-stop-timeout`` reloads Docker, and does not restart it.
