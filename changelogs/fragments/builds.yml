---
breaking_changes:
  - >-
    The playbooks ``stack`` and ``service``, and ``force``, deploy the newest build of a tag to each service but a recognized database. Local data no
    longer holds a build back.
    To keep the build of another service, write its digest in ``image``.
  - >-
    The playbooks ``stack`` and ``service`` fail if they deploy nothing and the registry does not say whether a tag has moved.
    Add a private registry to ``swarm_registries``. Images that only the nodes have are not affected.
  - >-
    A value of ``keep_env`` lasts until the value in the inventory changes. This applies from the first release that version 3.0.0 deploys.
    Each run lists the values that it keeps.
minor_changes:
  - services - ``image`` in the result has the digest that the run has chosen, as it had only in the next run.
  - The playbook ``status`` shows the tags that have moved, and the builds that their registry has deleted.
  - A database that keeps its build is a line of the result, and no warning.
  - The services of a stack that run several builds of one tag are no longer refused.
bugfixes:
  - An update that would stop a task for an image of a registry that Docker does not trust is refused. Run ``site --tags engine`` first.
  - >-
    An update, a scale-up, a restart, a rollback, a new secret or config and the replacement of a network are refused if the registry has deleted the
    build and a suitable node has never run it.
    A drain that moves such a task needs ``swarm_allow_interruption``.
  - >-
    ``site``, the roles and ``restart`` no longer keep a build that has failed. They use the last one that worked. ``site`` and the roles use the
    newest one if none has.
  - Messages about ``keep_env`` show a value only if it is part of an image or a number of replicas.
