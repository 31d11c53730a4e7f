---
breaking_changes:
  - >-
    A stack whose files use a variable without a value or a default is refused with "the variable NAME is not set", also by ``validate``. Set the
    variable, or write ``env: {NAME: ""}`` in the stack's entry for an empty value. ``${PREFIX}db:/data`` for a volume of the file still passes. A
    value such as ``pa$word`` in an env file is refused if the stack uses it. Put it in single quotes.
  - >-
    A stack is refused if Docker would ignore a part of its files, or read it as something else. Examples are ``:readonly``, ``encrypt`` or
    ``encrypted: false`` in ``driver_opts``, ``TAG: 1.10`` without quotes, quotes in ``env_file: FILE``, a file ``*.j2`` without ``x-template``,
    ``shm_size``, ``pid``, ``ipc``, ``cpuset``, ``ipv4_address`` and ``restart: "no"``. Correct the file, or add the name from the refusal to the
    stack's entry, as in ``ignore: [shm_size, services.web.volumes]``.
  - >-
    The playbook ``stack`` refuses a variable of the environment that ``env`` of the stack overrides, as in ``TAG=2 ansible-playbook``. Write
    ``keep_env: [TAG]`` to use the environment, or ``ignore: [TAG]`` to use ``env``.
  - >-
    A relative name in ``files`` of a stack is refused if both the current directory and the role or playbook have such a file. Write its full path.
  - >-
    A value of an entry is refused if YAML or Ansible has changed its text. That is a boolean in ``args`` or in another text, a variable with ``yes``
    or ``no`` inside of a text, and a decimal fraction or a date from a template. In the task of a module, it is also a number such as ``1.10``, and a
    list or a mapping in place of a text. Put the value in quotes, or add ``| string`` or ``| to_json`` to its template.
  - >-
    ``args`` as one string with spaces is refused, unless it begins with an option such as ``--port 80``. Write ``args: ["echo a"]`` to keep one
    argument.
  - >-
    ``validate`` fails for two hosts with the same address, a misspelled network driver, encryption with two interfaces, and an entry that defines a
    service of a stack again. Correct the line that the message names.
  - >-
    An overlay network with a driver option such as ``encrypt`` or ``secure`` is refused, since Docker ignores it and sends cleartext. Delete the
    option. To encrypt the network, write ``encrypted: true`` and ``replace: rolling``.
  - >-
    An env file or a template that is not in UTF-8, also only in a comment, fails with "is not text in UTF-8". So does a Compose file in UTF-32, in
    UTF-16 without a byte order mark, or with Ctrl-Z at its end. Save the file as UTF-8.
bugfixes:
  - >-
    The time for a range of published ports grows only with its length. ``validate`` checks 10,000 ports in a few seconds.
  - >-
    Aliases that multiply and very deep nesting in a variable get a quick refusal with the limit and the file.
  - >-
    A message about a variable from ``-e`` does not name the file of the inventory that also defines this variable.
  - >-
    A message of ``validate`` has the right index of its entry after an entry that is not valid.
minor_changes:
  - >-
    Compose files give no warnings. ``build``, ``container_name``, ``links``, an unused secret without a file, and a value of ``keep_env`` that
    differs from ``env`` pass in silence.
