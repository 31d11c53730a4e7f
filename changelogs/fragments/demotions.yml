---
bugfixes:
  - site, recover - if a host resets during its demotion and the last manager loses its majority, ``site`` names that, and ``recover`` works.
  - nodes role - it closes 2377/tcp on a demoted host before it waits for the new certificate.
  - nodes - the warning about the last manager appears only if all other nodes have an Engine before 29.10.
