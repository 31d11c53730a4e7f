---
minor_changes:
  - >-
    site - neighboring phases share a module run, so a first run needs four on a worker and six on the manager. The Engine, the kernel and
    the firewall are one task, and an error names its phase.
bugfixes:
  - site - the plan refuses ``swarm_signing_ca_key`` without its certificate.
