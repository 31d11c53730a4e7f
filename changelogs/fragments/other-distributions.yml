---
bugfixes:
  - engine - with ``engine_source=auto``, a new host follows its swarm. Ubuntu's docker.io could not exchange encrypted traffic with other Engines.
    ``site`` and the role ``cluster`` refuse a join that would split an encrypted network. Docker 28.2.2 counts as such a version, too.
  - engine - RHEL 10 gets the modules of its running kernel also beside those of a newer one, and for the variants x86_64_v2 and 64k.
  - firewall - the guard no longer drops the encrypted traffic of a node that corrects its source address with SNAT.
  - firewall - the warnings about nftables.service follow its unit and its included files, so they also appear on RHEL.
  - host - the file that keeps forwarding on gets its SELinux label.
  - reboot - hundreds of jobs no longer slow down the search for running ones.
minor_changes:
  - The plan and ``doctor`` name allowed clients in the subnet of the ingress network or of docker_gwbridge (F204),
    and hosts that ignore memory limits.
