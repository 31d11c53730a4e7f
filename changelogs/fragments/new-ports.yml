---
minor_changes:
  - >-
    A playbook or role that creates or changes a service or a container asks its published TCP ports afterwards. The last lines name each port that
    does not answer, with its cause and its fix. With the new variable ``swarm_require_answer``, such a port fails the run, and ``on_failure``
    applies.
bugfixes:
  - >-
    The warning about a port that is dead before a run no longer suggests the label ``meshwork.swarm.untested-ports``, which only hides it.
