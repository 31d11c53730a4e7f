---
bugfixes:
  - >-
    The Molecule scenario compared a stack only with itself. It now reads the Compose files, also compares the networks and the endpoint mode of
    services and ``attachable``, and skips no declared network or port. To get this, copy its folder ``tests`` again. Older copies keep working.
