#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_probe`. Its code is in module_utils/_networks/connectivity."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _probe
short_description: "Internal: Test a running swarm with real traffic from this node"
description:
  - Sends test traffic from the network namespaces of this node's tasks, and from the node itself. At the same time, it captures the packets
    between the nodes.
  - The README of the role P(meshwork.swarm.verify#role) lists the tests. With IPVS, the connection table shows which task got a connection.
  - Before Engine 29.8, the routing mesh does not serve IPv6 clients, so a node with an IPv6 address tests its own ports at the IPv4
    address of C(docker_gwbridge).
  - The module changes nothing and starts no container. The images of your services need no tools for the tests.
  - If a test fails, the module does not fail. It returns a result with RV(results[].ok=false), so that one run shows all problems. The role
    P(meshwork.swarm.verify#role) fails and lists them.
options:
  facts:
    description:
      - The return value of M(meshwork.swarm.cluster_info) on a manager, with C(swarm), C(nodes), C(networks), C(services) and C(tasks) in
        its option O(meshwork.swarm.cluster_info#module:gather).
    type: dict
    required: true
  tcp_ports:
    description:
      - Additional TCP ports on which tasks listen, as lists by the name of the service. Without them, the module cannot test the VIP of a
        service that publishes no port.
    type: dict
    default: {}
  limited_ports:
    description:
      - Published ports that the firewall of a node closes for other nodes. The module tests them on this host only.
    type: list
    elements: int
    default: []
  retry_for:
    description:
      - For how many seconds failed tests are repeated. The other nodes know a new task only after a moment.
    type: int
    default: 10
  deadline:
    description:
      - After how many seconds the module stops its tests. Unfinished tests count as failed.
    type: int
    default: 60
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.reading
notes:
  - The module must run as root, to enter network namespaces and to capture packets.
  - Each node sends at most 200 DNS queries, 200 small and 200 large pings, 10 connections to each of 100 VIPs, and 300 connections to
    published ports. In larger clusters, the nodes share the tests.
  - On a published port, a successful TCP handshake is not enough, because the Engine itself listens on each port in ingress mode. So the
    module closes its side of the connection, and the service must answer or close the other side.
  - Windows nodes get no pings and no connections to their ports. They are reported as skipped.
  - Ports of other protocols than TCP are reported as skipped.
author:
  - The meshwork.swarm contributors (@meshwork)
"""

EXAMPLES = r"""
- name: Read the state of the cluster from a manager
  meshwork.swarm.cluster_info:
    gather: [swarm, nodes, networks, services, tasks]
  delegate_to: manager1
  run_once: true
  register: cluster

- name: Test the cluster with traffic from every node
  meshwork.swarm._probe:
    facts: "{{ cluster }}"
    # api publishes no port, but its tasks listen on 8080
    tcp_ports:
      api: [8080]
  become: true
  register: probe

- name: Fail if a test failed
  ansible.builtin.assert:
    that: probe.results | selectattr('ok', 'false') | list | length == 0
    fail_msg: "{{ probe.results | selectattr('ok', 'false') | map(attribute='detail') | list }}"
"""

RETURN = r"""
node:
  description: The node on which the module ran.
  returned: success
  type: dict
  contains:
    id:
      description: Its node ID. Empty if the host is not in a swarm.
      type: str
    hostname:
      description: Its hostname.
      type: str
  sample: {id: 4dbcvjh0wx4i1mvpzalacsvww, hostname: node1}
results:
  description: One entry for each test.
  returned: success
  type: list
  elements: dict
  contains:
    test:
      description: The kind of test, such as C(vip). See the description of the module.
      type: str
      sample: vip
    subject:
      description: The tested name, service, port, node or network.
      type: str
      sample: web on frontend
    from:
      description: Where the traffic started.
      type: str
      sample: api.2 on node3
    to:
      description: The destination of the traffic.
      type: str
      sample: 10.20.1.2:8080
    ok:
      description: Whether the test passed. Also V(true) if it was skipped.
      type: bool
    skipped:
      description: Whether the test was not possible. RV(results[].detail) has the reason.
      type: bool
    detail:
      description: What the test found. For a failure, the message with its cause and fix.
      type: str
      sample: 10.20.1.7 x2, 10.20.1.8 x2
    packets:
      description:
        - For C(encryption), the number of captured packets. Otherwise empty.
      type: dict
      sample: {esp_sent: 18, esp_received: 18, vxlan_sent: 0, vxlan_received: 0}
"""


from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule, run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.context import DiagnosisContext
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.client import argument_spec, connect
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.send import probe_from_outside, probe_node


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            **argument_spec(),
            "facts": {"type": "dict", "required": True},
            "tcp_ports": {"type": "dict", "default": {}},
            "limited_ports": {"type": "list", "elements": "int", "default": []},
            "retry_for": {"type": "int", "default": 10},
            "deadline": {"type": "int", "default": 60},
        },
        supports_check_mode=True,
    )
    params = module.params
    is_outside = DiagnosisContext.of(params).outside
    run_reading(module, lambda _module: probe_from_outside(params) if is_outside else probe_node(connect(params), params))


if __name__ == "__main__":
    main()
