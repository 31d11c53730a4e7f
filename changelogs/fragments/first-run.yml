---
minor_changes:
  - >-
    site - neighboring phases share a module run, so a first run needs four on a worker and six on the manager. The Engine, the kernel and
    the firewall are one task, and an error names its phase.
bugfixes:
  - site - a host can join in the run that replaces the ingress network, so a first run that ended before this step can be repeated.
  - site - the plan refuses ``swarm_signing_ca_key`` without its certificate.
