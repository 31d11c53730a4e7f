---
bugfixes:
  - firewall, doctor - a rule in DOCKER-USER that allows only a range of addresses or an ipset is named, too.
    The role no longer says that any client can reach such a port.
