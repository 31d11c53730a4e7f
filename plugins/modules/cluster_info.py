#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `cluster_info`. Its code is in module_utils/_operations/swarm."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_info
short_description: Read the swarm membership of a host, and the swarm itself
version_added: 1.0.0
description:
  - Returns whether the host is in a swarm, and its state there. A live manager is a manager that is unlocked, and whose swarm has a leader.
  - On a live manager, it also returns the parts of the swarm in O(gather), in the form of the options of the modules that manage them.
    Other hosts do not return these parts.
  - You can give such an entry back to its module. Credentials, such as the values of C(env), are returned as V((hidden\)). In an option,
    this placeholder keeps the current value.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.reading
options:
  gather:
    description:
      - What to read in addition to the membership.
      - V(join_tokens) and V(unlock_key) are secrets. Read them only in a task with C(no_log).
      - Every host returns V(addresses), V(interfaces), V(local_networks) and V(overlays). Only live managers return the other values.
      - V(secrets), V(configs) and V(stacks) were added in version 1.7.0.
      - V(_endpoints), V(_data), V(_owners), V(_ports) and V(_releases) are internal.
    type: list
    elements: str
    choices:
      - swarm
      - nodes
      - networks
      - services
      - tasks
      - attachments
      - secrets
      - configs
      - stacks
      - join_tokens
      - unlock_key
      - addresses
      - interfaces
      - local_networks
      - overlays
      - _endpoints
      - _data
      - _owners
      - _ports
      - _releases
    default: []
  reference_clock:
    description:
      - The current time of another clock in seconds since 1970, such as V({{ now(\).timestamp(\) }}) for the controller.
      - If it is set, RV(host.clock_offset) is the difference between the clock of the host and this clock. So the clocks of several hosts
        can be compared.
    type: float
  offline:
    description:
      - Whether to read the files of the Engine if the Engine does not answer, or if the Docker SDK is missing. With V(false), the module
        fails in these cases.
      - If the module reads the files, RV(membership.state) is V(unknown) on a host in a swarm, and V(inactive) on other hosts. The module
        returns no part of O(gather).
    type: bool
    default: false
notes:
  - If a manager has no leader, but reaches a majority of the managers, the module waits up to 60 seconds for the election of a leader.
"""

EXAMPLES = r"""
- name: Find the live managers
  meshwork.swarm.cluster_info:
  register: info

- name: Read the swarm without its secrets
  meshwork.swarm.cluster_info:
    gather: [swarm, nodes, networks, services, tasks, secrets, configs, stacks]
  register: info

- name: Add one variable to the service web, and keep the others
  meshwork.swarm.services:
    services:
      - name: web
        env: "{{ (info.services | selectattr('name', 'eq', 'web') | first).env | default({}) | combine({'DEBUG': '1'}) }}"
"""

RETURN = r"""
membership:
  description: The membership of this host.
  returned: always
  type: dict
  contains:
    state:
      description: V(inactive), V(pending), V(active), V(error) or V(locked), as Docker reports it. V(unknown) with O(offline).
      type: str
    role:
      description: V(manager) or V(worker). Empty outside a swarm.
      type: str
    live_manager:
      description: Whether the swarm can be managed on this host.
      type: bool
    node_id:
      description: The ID of the node.
      type: str
    node_addr:
      description: The address that the node advertises to the other nodes.
      type: str
    listen_addr:
      description: The address on which a manager listens. Empty if C(docker-state.json) cannot be read.
      type: str
    data_path_addr:
      description: The address for container traffic. Empty if C(docker-state.json) cannot be read.
      type: str
    data_path_port:
      description: The UDP port of the overlay networks. V(0) on hosts other than managers, which do not know it.
      type: int
    cluster_id:
      description: The ID of the swarm. Only managers know it.
      type: str
    error:
      description: The error that Docker reports.
      type: str
    managers:
      description: The addresses of the managers that this host knows.
      type: list
      elements: str
    answering_managers:
      description:
        - If this manager has no leader, the addresses of the managers that accept connections from it, including its own. Otherwise null.
      type: list
      elements: str
    restart_needed:
      description:
        - Whether Docker cannot start tasks on new networks of the swarm on this worker, because it has restarted its connection to the
          swarm after an error. Only a restart of Docker helps.
      type: bool
addresses:
  description: The addresses of the host that a swarm-wide network must not overlap, and the MTUs of its interfaces.
  returned: if gathered
  type: dict
  contains:
    routes:
      description: The destinations (C(subnet)) of the main routing table and of the tables that rules look up, with C(interface).
      type: list
      elements: dict
    addresses:
      description: The addresses of the host.
      type: list
      elements: str
    nameservers:
      description: The DNS servers of the host.
      type: list
      elements: str
    mtus:
      description: The MTU of each interface.
      type: dict
    networks:
      description: The bridge networks of Docker on the host, with C(name), C(subnets) and C(interface).
      type: list
      elements: dict
interfaces:
  description: The addresses of each interface.
  returned: if gathered
  type: dict
local_networks:
  description: The networks that exist only on this host, including config-only networks.
  returned: if gathered
  type: list
  elements: dict
overlays:
  description: What the Engine of this host knows about the overlay networks of the swarm.
  returned: if gathered
  type: dict
  contains:
    peers:
      description: The addresses from which the nodes send to each other, including this host. Empty outside a swarm.
      type: list
      elements: str
    encrypted:
      description: The names of the encrypted networks. A worker knows only the networks of its tasks.
      type: list
      elements: str
host:
  description: Facts of this host that are important for its swarm.
  returned: always
  type: dict
  contains:
    clock:
      description: The time of the host, in seconds since 1970.
      type: float
    clock_offset:
      description:
        - How many seconds the clock of the host is ahead of O(reference_clock). This includes the time to start the module. Null without
          O(reference_clock).
      type: float
    address_here:
      description:
        - Whether an interface of the host has the address RV(membership.node_addr). Null outside a swarm, and if O(docker_host) is another
          host.
      type: bool
    address_interface:
      description: The interface that has this address as its first IPv4 address. Otherwise empty.
      type: str
    manager_addr:
      description: The address at which the swarm lists this manager. Empty on a worker.
      type: str
    manager_addr_here:
      description:
        - Whether an interface of the host has the address RV(host.manager_addr). If the state of a manager was restored on another machine,
          it still has the old address. Null on a worker.
      type: bool
    certificate:
      description:
        - The certificate of the node, with C(node_id), C(role), C(swarm_id), C(not_before) and C(not_after) (seconds since 1970). Null
          without a certificate, and if the user cannot read it.
      type: dict
    routing_mesh:
      description:
        - Whether the node has its ingress sandbox. Without it, ports that are published in ingress mode do not answer on this node.
        - Null outside a swarm, on a manager whose swarm has no ingress network or no leader, and if O(docker_host) is another host. On
          workers, it is also V(false) if the swarm has no ingress network.
      type: bool
swarm:
  description: The settings of the swarm.
  returned: if gathered, on a live manager
  type: dict
nodes:
  description: The nodes of the swarm. C(os) is V(linux) or V(windows).
  returned: if gathered, on a live manager
  type: list
  elements: dict
networks:
  description:
    - The swarm-wide networks, with their VNIs. C(ingress) is true for the ingress network.
    - C(capacity) has the number of all addresses (C(size)), of used ones (C(used)) and of free ones (C(free)). Gateways, virtual IPs of
      services, tasks, standalone containers and nodes use addresses.
  returned: if gathered, on a live manager
  type: list
  elements: dict
services:
  description:
    - The services, with their C(stack), their virtual IPs and ports, and the number of C(running) and C(desired) tasks.
    - C(completed) is the number of tasks that have done their work, in a job or a one-shot service.
    - C(stable) is true if a service runs all its tasks, and no update is paused. Jobs are never stable.
  returned: if gathered, on a live manager
  type: list
  elements: dict
tasks:
  description: The running tasks of services, with their addresses on each network.
  returned: if gathered, on a live manager
  type: list
  elements: dict
attachments:
  description:
    - The standalone containers on swarm-wide networks, on all nodes, with C(container_id), C(node_id), C(network) and C(address).
  returned: if gathered, on a live manager
  type: list
  elements: dict
secrets:
  description: The secrets without their content. C(object) is the name of the newest object in Docker, and C(old_objects) has the others.
  returned: if gathered, on a live manager
  type: list
  elements: dict
  version_added: 1.7.0
configs:
  description: The configs, with the same keys as RV(secrets).
  returned: if gathered, on a live manager
  type: list
  elements: dict
  version_added: 1.7.0
stacks:
  description: The stacks, each with its C(name) and the names of its C(services), C(networks), C(secrets) and C(configs).
  returned: if gathered, on a live manager
  type: list
  elements: dict
  version_added: 1.7.0
join_tokens:
  description: The join tokens by role. Secret. In check mode, a host that is in no swarm yet returns empty tokens.
  returned: if gathered, on a live manager
  type: dict
unlock_key:
  description: The key that unlocks managers after a restart. Empty if autolock is off. Secret.
  returned: if gathered, on a live manager
  type: str
"""


from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule, run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.swarm.read_for_task import read_for_task
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.swarm.read_info import info_options


def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec=info_options(), supports_check_mode=True)
    run_reading(module, read_for_task)


if __name__ == "__main__":
    main()
