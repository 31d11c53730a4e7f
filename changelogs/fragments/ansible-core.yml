---
bugfixes:
  - The caches of packed modules and of their bytecode work with ansible-core 2.22.
  - The cache of packed modules no longer fails each module if the file system of ``~/.ansible`` refuses its lock.
security_fixes:
  - With ``-vvv``, the connection plugin ssh no longer prints the raw results of plans, stacks and checks.
minor_changes:
  - >-
    Each run first probes the private interfaces of ansible-core that its safeguards need, such as the masking of vault values.
    If a later ansible-core has changed one, the run stops with one message.
  - The caches no longer depend on a list of versions of ansible-core. They turn themselves off if an interface is missing.
