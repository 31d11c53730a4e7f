---
breaking_changes:
  - >-
    The names of all internal modules begin with an underscore. A task that calls ``diagnosis``, ``evidence``, ``host_plan``, ``image_references``,
    ``images``, ``open_ports``, ``preflight``, ``preflight_host``, ``probe``, ``repair``, ``site_plan``, ``trace`` or ``trace_probe`` as a module
    fails with "couldn't resolve module". Call the role instead, such as ``meshwork.swarm.images``, ``doctor``, ``preflight`` or ``verify``.
