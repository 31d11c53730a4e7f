---
bugfixes:
  - The plan of a drain no longer gives a downtime of several minutes for a service that starts in seconds. This happened after a manager
    had restarted.
  - A drain could lose requests for up to 30 s on a node that had just returned, with Engines before 29.6. It now begins the moves of
    services one after the other, so that the node does not join two networks at once.
