---
bugfixes:
  - The caches of packed modules and of their bytecode work with ansible-core 2.22.
  - The cache of packed modules no longer fails each module if the file system of ``~/.ansible`` refuses its lock.
