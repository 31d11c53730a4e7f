---
minor_changes:
  - stacks - read Compose files and env files in UTF-16, and the variable ``COMPOSE_PROFILES``.
  - stacks - refuse files above the limits in ``docs/stacks.md`` with a clear message. Below them, the time is linear.
  - stacks - warn about ``restart`` with the value ``no``, and about ``encrypted`` with the value ``false``, which encrypts a network in Docker.
  - stacks - warn if quotes, a comment or spaces in an ``env_file`` become a part of a value.
bugfixes:
  - stacks - read ``.env`` as ``docker compose`` does, so a value can begin with ``#``. An ``env_file`` with ``export A=1`` sets the variable ``A``.
  - stacks - numbers without quotes in ``environment``, labels and options get the text that Docker gives them, with a warning if it differs from the file.
  - stacks - a value without quotes in ``env``, such as ``1.10`` or ``NO``, stays as it is written.
  - stacks - the ``mode`` 400 of a secret, config or tmpfs is 0400 and no longer 0620, with a warning.
  - stacks - write images as ``docker stack deploy`` does, such as ``nginx:latest``. Existing services keep their spelling and their tasks.
  - stacks - replace ``~`` with the home folder in all paths, and refuse a misspelled ``restart``.
  - stacks - leave out the options of a ``tmpfs`` with which Docker rejects every task, such as ``uid``, with a warning.
  - stacks - a later file replaces the target of a published port, and its ``env_file`` overrides an earlier ``environment``, as with ``docker stack deploy``.
  - >-
    stacks - accept an anchor that is defined again, a folder named ``.env``, a cycle in ``depends_on`` without conditions, the limit -1,
    empty values of options, and a missing file of a secret that no active service uses.
  - stacks - report deep nesting and invalid ``generic_resources`` or capabilities with a message instead of a traceback.
  - stacks - no deprecation warnings with ansible-core 2.22, which also no longer masks the server and user names of ``registries``.
