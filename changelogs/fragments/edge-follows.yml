---
minor_changes:
  - edge - the role lists its routes. ``verify`` and ``doctor`` ask each of them (F197, F198).
bugfixes:
  - edge - a route to a port in host mode follows a task that moves to another node.
  - edge - runs that change a port, a placement or the nodes update the backends of HAProxy. If they cannot, they name the routes that can fail.
