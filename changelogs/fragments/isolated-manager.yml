---
bugfixes:
  - site - the last lines name an only manager that is outside of the gossip after a restart of its Docker, and advise ``mend``.
