---
bugfixes:
  - containers - the Engine fails at random to start a container that has an overlay network and a second network. The unit
    ``meshwork-swarm-containers.service`` repeats such a start at once, not after 10 s. ``site`` rewrites the unit.
