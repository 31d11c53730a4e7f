---
release_summary: >-
  Users of 1.10.0 must check four things. If you ever ran ``readdress``, read the warnings of ``site --check``, since encrypted networks can be
  dead on a moved node. If you removed a node by force, run ``site``, since its host can still reach the swarm. Also run ``site`` if a play called
  ``networks`` with ``tasks_from=removed``, which could delete networks of the inventory, or loaded limits with ``include_vars``, which could open
  ports on other nodes. In this release, ``rollback_all`` keeps a new database, and the advice of ``doctor`` has a next step for unknown causes.
