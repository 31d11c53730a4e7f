---
security_fixes:
  - >-
    services, stacks - a limit from ``include_vars`` or ``set_fact`` replaced the own limits of the nodes outside of the play, so a new port
    could open to any client there. It is now added to them.
bugfixes:
  - >-
    networks - with ``networks_exclusive``, ``tasks_from: removed`` deleted each unused network that its own list lacks. It now removes only
    absent entries, and the networks that an earlier exclusive call has left to it.
  - cluster, networks, site - blocked ESP on a drained node is a warning, and no longer stops a join or a new encrypted network.
  - maintenance - a port that did not answer on the node before no longer keeps it drained, unless ``maintenance_require_traffic`` is set.
  - site - a plan of 1.9.0 with a step of the role ``engine`` is valid again.
  - >-
    maintenance, reboot, upgrade, remove_node - a task in a crash loop, a container that was not healthy yet, and rules that already closed
    the published ports no longer fail the run. A Docker that is still starting is not restarted.
  - restore_volume, undo_restore - a service that was down, and is still starting on the new data at the timeout, keeps this data.
