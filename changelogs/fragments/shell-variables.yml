---
bugfixes:
  - Stacks - A run is refused if it lacks a variable that the last deploy took from its environment, and would replace its value with a
    default or with the value in ``.env``.
  - Stacks - A run is refused if it would lose a value of the last deploy because ``.env`` or an optional ``env_file`` is missing.
  - Stacks - ``keep_env`` keeps a value of ``-e`` also if the inventory's own value has changed in the same run.
