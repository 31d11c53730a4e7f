---
minor_changes:
  - cluster_info, site - reading and planning on a host do not import the Docker SDK, which makes these module runs shorter.
