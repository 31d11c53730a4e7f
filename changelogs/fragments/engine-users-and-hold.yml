---
minor_changes:
  - engine - ``engine_users`` adds users to the group ``docker``.
  - >-
    engine - ``engine_hold`` holds the packages of Docker against unattended upgrades. ``upgrade`` and ``engine_version`` still change them, and hold
    them again.
