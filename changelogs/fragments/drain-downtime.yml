---
bugfixes:
  - The plan of a drain no longer gives a downtime of several minutes for a service that starts in seconds. This happened after a manager
    had restarted.
