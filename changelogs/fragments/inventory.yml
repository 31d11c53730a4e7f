---
bugfixes:
  - >-
    inventory - Variables that Ansible leaves out or overrides, such as those of another environment or of a dated copy, no longer
    stop a run, keep an object or cause a warning. The exceptions are a misspelled group of the swarm and a link without a target.
  - >-
    inventory - An unread file stops a run only if it is certainly a part of the swarm's inventory. In doubt, the run warns,
    ``exclusive`` removes nothing, and all port limits stay. ``inventory_ignore_patterns`` also applies to named sources and links.
  - inventory - An empty folder as a source, and a source whose plugin is not enabled, stop a run.
  - secrets, configs, stacks - A new content that is one encrypted value of SOPS, or a locked file of git-crypt, is refused.
  - services, stacks - A new value in ``env`` that SOPS still encrypts is refused.
  - validate - Like ``site``, it refuses an open port whose limit can be in a misspelled file or behind a link without a target.
  - validate - ``${NAME:+value}`` is accepted if an encrypted ``.env`` can set the variable.
