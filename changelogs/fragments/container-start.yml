---
bugfixes:
  - containers - the Engine fails at random to start a container that has an overlay network and a second network. The unit
    ``meshwork-swarm-containers.service`` repeats such a start at once, so the container is back minutes sooner after a boot. ``site`` rewrites the unit.
