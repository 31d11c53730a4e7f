---
minor_changes:
  - >-
    inventory - the short forms of Compose and the docker CLI work for ``networks``, ``publish``, ``mounts``, ``secrets``, ``configs``,
    ``env``, labels, ``command``, the ``test`` of a health check, ``subnet`` and ``swarm_labels``. The schema for editors knows them.
  - inventory - for an option of Compose or community.docker, such as ``ports`` or ``secret_name``, the message names the option to use.
  - inventory - a template of Docker without ``!unsafe`` is reported at its line, with the fix.
bugfixes:
  - >-
    inventory - options that are text get what you typed, not what YAML makes of it (``1.10``, ``NO``, ``yes``, ``0755``, ``22:22``).
    The next run updates the services, labels and secrets that had got a changed value, and the plan shows it. To keep such a value,
    write it as it was deployed. Ordinary integers, ``true`` and ``false`` do not change.
  - >-
    inventory - ``mode: 400`` of a secret or a config is the mode 0400, with a warning. It was 0620.
  - inventory - misspelled variables of the roles, and variables in another letter case, are problems. They were ignored.
  - inventory - very deep or very large values get a message in place of a traceback.
