---
minor_changes:
  - ingress role - Published TCP and UDP ports keep answering while the role replaces the ingress network. A temporary container on each node forwards
    them, and needs no registry. Where this is not possible, the plan gives the reason and the length of the gap. ``ingress_bypass=false`` turns it off.
  - host role and module - ``host_prune_days`` (``prune_days``) installs a daily timer that removes unused images and build cache by age. It never removes
    volumes, or tagged images that were built on the host or copied to it.
  - site - The plan warns once if container logs have no size limit.
bugfixes:
  - ingress and host roles - ``ingress_network`` and ``host_gwbridge`` accept the short forms of the inventory, such as ``subnet``, when the role is
    imported alone.
