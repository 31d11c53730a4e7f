---
bugfixes:
  - networks - ``replace=rolling`` keeps the update order ``stop-first`` of a service that writes to a volume or a folder of the host, so that
    two tasks never write to it at once. The plans of network and ingress replacements name services that can leave their local data behind.
