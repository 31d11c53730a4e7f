---
major_changes:
  - >-
    The role ``site`` does in a play of your own what the playbook does, with one plan, the lock, the tags, the approved plan and the result.
    The playbook is a play with this role, so the names of its tasks begin with ``meshwork.swarm.site``.
bugfixes:
  - site - an import of the playbook with the tag ``never`` changes nothing unless a tag selects it.
