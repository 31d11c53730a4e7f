breaking_changes:
  - >-
    A stack whose files use a variable without a value or a default is refused with "the variable NAME is not set", also by ``validate``.
    Set the variable, or write ``env: {NAME: ""}`` in the stack's entry for an empty value. ``${PREFIX}db:/data`` for a volume of the file still passes.
    A value such as ``pa$word`` in an env file is refused if the stack uses it. Put it in single quotes.
  - >-
    A stack is refused if Docker would ignore a part of its files, or read it as something else. Examples are ``:readonly``, ``encrypt`` or
    ``encrypted: false`` in ``driver_opts``, ``TAG: 1.10`` without quotes, quotes in ``env_file: FILE``, a file ``*.j2`` without ``x-template``,
    ``shm_size``, ``pid``, ``ipc``, ``cpuset``, ``ipv4_address`` and ``restart: "no"``. Correct the file, or add the name from the refusal to
    the stack's entry, as in ``ignore: [shm_size, services.web.volumes]``.
  - >-
    The playbook ``stack`` refuses a variable of the environment that ``env`` of the stack overrides, as in ``TAG=2 ansible-playbook``. Write
    ``keep_env: [TAG]`` to use the environment, or ``ignore: [TAG]`` to use ``env``.
  - >-
    A relative name in ``files`` of a stack is refused if both the current directory and the role or playbook have such a file. Write its full path.
minor_changes:
  - >-
    Compose files give no warnings. ``build``, ``container_name``, ``links``, an unused secret without a file, and a value of ``keep_env`` that
    differs from ``env`` pass in silence.
