---
bugfixes:
  - Stacks - A run is refused if it lacks a variable that the last deploy took from its environment, and would replace its value with a
    default or with the value in ``.env``.
  - Stacks - A run is refused if it lacks ``.env`` or an optional ``env_file`` from which the last deploy took a value.
  - Stacks - ``keep_env`` keeps a value of ``-e`` also if the inventory's own value has changed in the same run.
