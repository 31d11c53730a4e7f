---
security_fixes:
  - firewall - on Engine 29.10, the guard found no overlay network, so encrypted networks sent cleartext after a flush of the firewall. It now finds them
    wherever Docker mounts them. If it has no table for an encrypted network, its journal, ``site``, ``verify`` and ``doctor`` (F210) name the network.
  - firewall, mend - after a flush, programs on a host with Engine 29.8.2 or 25.0.19 could send into encrypted networks again (CVE-2026-92542).
bugfixes:
  - verify, doctor, mend, trace - a healthy swarm on Engine 29.10 passes, and a namespace that was not found causes no restart of Docker.
  - firewall - a port of the routing mesh that another program uses is named, and causes no restart of Docker.
  - site, mend - a restart of Docker that did not help is not repeated.
