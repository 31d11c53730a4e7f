---
minor_changes:
  - host, preflight - on a host that is a container, the run names only what the outer host lacks, with the command.
  - engine, preflight - a data folder of Docker or containerd on overlayfs gets a message with the volumes that the host needs.
bugfixes:
  - host - on a host that is a container, ``host_sysctls`` no longer changes a kernel parameter that the outer host shares.
