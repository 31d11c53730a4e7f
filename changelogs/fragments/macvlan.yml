---
minor_changes:
  - >-
    networks role - C(replace=rolling) corrects a config-only network that services use. Their tasks stop for the change, and the plan says so.
  - >-
    networks role - the same single address as C(ip_range) on each host is accepted for one task with C(stop-first), with a warning about partitions.
  - >-
    networks role - the plan names two config-only networks with the same gateway. It refuses services that need both on one node.
bugfixes:
  - >-
    networks role - one run removes a service, its macvlan network and the config-only network. The plan passed, and the run failed. A network also
    waits for the stacks, containers and unlisted services that the same run removes.
  - >-
    networks role - C(networks_exclusive) kept a network with C(config_from) silently. It now removes it with its absent config-only network, and
    warns otherwise.
  - >-
    networks role - a missing parent interface or a shared range is one problem for all hosts, and Docker's own interfaces are not offered as parents.
  - >-
    validate - a YAML error in C(group_vars) or C(host_vars) has its file and line. Files of variables with an ending that Ansible skips are listed.
  - >-
    stacks - the examples in C(inventories/models) find their Compose files from any folder.
