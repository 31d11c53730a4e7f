#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `networks`. Its code is in module_utils/_networks/definitions, and its options are in model.py there."""

from __future__ import annotations

DOCUMENTATION = r"""
module: networks
short_description: Create, remove and recreate the networks of a Docker Swarm or of one host
version_added: 1.0.0
description:
  - Creates missing networks, and removes networks with the state V(absent). Run it on a manager for the networks of a swarm, or on the host
    itself for its local networks, see O(scope).
  - Docker cannot change an existing network. If a network differs, the module lists all differences and changes nothing, unless
    O(networks[].replace) allows it to recreate the network.
  - Options that are not set are not managed. Values that Docker adds, such as gateways and VNIs, are not differences.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.changing
  - meshwork.swarm.engine.host_addresses
options:
  scope:
    description:
      - V(swarm) manages the networks of the swarm. The module must run on a manager, and does not change local networks.
      - V(local) manages the networks of this host, which need not be in a swarm. Networks of the swarm are not changed. Config-only
        networks, which swarm-wide macvlan and ipvlan networks need, are local.
    type: str
    choices: [swarm, local]
    default: swarm
  networks:
    description:
      - The networks to manage.
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description:
          - The name of the network.
        type: str
        required: true
      state:
        description:
          - Whether the network exists. The module does not remove a network that services or containers use, or a config-only network that
            other networks use.
        type: str
        choices: [present, absent]
        default: present
      driver:
        description:
          - The network driver, which can be a plugin. The default for a new network is V(overlay), or V(bridge) with O(scope=local).
          - For a swarm-wide network with the driver V(bridge), V(macvlan) or V(ipvlan), each node creates its own network with this name.
        type: str
      scope:
        description:
          - You can omit this option. If you set it, it must have the same value as the top-level option O(scope).
        type: str
        choices: [swarm, local]
      config_only:
        description:
          - Whether this network only holds the addresses and driver options for other networks. Requires O(scope=local).
        type: bool
      config_from:
        description:
          - The config-only network from which this network takes its settings. O(networks[].driver) must be V(bridge), V(macvlan) or
            V(ipvlan). Each node needs a config-only network with this name, and with its own address range.
          - Docker allows no addresses, driver options or labels together with this option. So such a swarm-wide network lacks the label of
            this collection, and O(exclusive) does not remove it.
        type: str
      subnets:
        description:
          - The subnets of the network, in any order. If set, the network has exactly these subnets. For one subnet, you can use the short
            form C(subnet) directly in the entry of the network, also with C(gateway) and C(ip_range). See the first example.
          - A container on an overlay network with several subnets has an address in one of them, and can reach the others.
          - On a network with several subnets, the virtual IP of a service does not answer on a node whose load balancer has an address in
            another subnet. Use one larger subnet, or the endpoint mode V(dnsrr).
          - Docker 27 and newer cannot allocate an overlay network with an IPv6 subnet, so the module refuses to create one there.
        type: list
        elements: dict
        suboptions:
          subnet:
            description: A subnet in CIDR notation, such as V(10.20.1.0/24). On an overlay network V(/29) or larger.
            type: str
            required: true
          gateway:
            description: The address of the gateway. By default, Docker chooses it.
            type: str
          ip_range:
            description: The part of the subnet from which Docker assigns addresses to containers.
            type: str
          aux_addresses:
            description:
              - Addresses of the subnet that other devices use, each under a name of your choice. Docker does not assign them to containers.
                If set, the subnet has exactly these entries.
              - Requires O(scope=local), because Docker ignores them on networks of a swarm.
            type: dict
      ipam_driver:
        description:
          - The IPAM driver, which assigns addresses. The default for a new network is V(default).
        type: str
      ipam_opts:
        description:
          - Options of the IPAM driver. If set, the network has exactly these options.
        type: dict
      enable_ipv4:
        description:
          - Whether containers get IPv4 addresses. Requires API 1.48 (Docker 28.0).
        type: bool
      enable_ipv6:
        description:
          - Whether containers get IPv6 addresses. A network with an IPv6 subnet in O(networks[].subnets) requires this option.
          - Before Docker 27, an overlay network with this option requires an IPv6 subnet. Later versions use only IPv4 between nodes.
        type: bool
      attachable:
        description:
          - Whether standalone containers can connect to the network.
        type: bool
      internal:
        description:
          - Whether the network is isolated from external networks.
        type: bool
      encrypted:
        description:
          - Whether traffic between nodes is encrypted with IPsec. V(false) disables encryption. Docker's driver option C(encrypted) enables
            it with any value.
        type: bool
      mtu:
        description:
          - The MTU of the containers on the network.
          - On an overlay network, the packets between the nodes are 50 bytes larger, or 76 bytes with encryption. So with an MTU of 1500
            between the nodes, use at most 1450 or 1424. If the nodes use IPv6 between each other, use at most 1430 or 1404.
          - With IPv6 between the nodes, Engine 29.10 gives the containers 20 bytes less than this value.
          - If it is not set and Docker's default is too large for O(underlay), a new overlay network gets the largest MTU that fits.
        type: int
      vnis:
        description:
          - The VXLAN network identifier (VNI) of each subnet of an overlay network, in the order of O(networks[].subnets). Set it if other
            devices must know it. By default, Docker chooses it. If it is not set, a recreated network keeps its VNIs. The exception is
            O(networks[].replace=rolling) with VNIs from 4096 to 4999, which Docker probably chose, and then chooses again.
        type: list
        elements: int
      driver_opts:
        description:
          - Other options of the driver, such as C(parent) and C(macvlan_mode) of V(macvlan). If set, the network has exactly these options.
          - With C(parent=eth1.10), Docker creates the interface for VLAN 10 on C(eth1).
        type: dict
      labels:
        description:
          - Labels of the network. If set, the network has exactly these labels.
        type: dict
      replace:
        description:
          - Whether the module can recreate an overlay network or a local network that differs. Options that are not set keep their values.
          - V(never), the default, changes nothing and lists the differences.
          - V(unused) recreates the network if no service and no container uses it.
          - V(rolling) moves the services to a temporary network, the parallel network, and back, with four rolling updates for each
            service. The services can reach each other all the time, and all their other settings stay the same. The next run continues an
            interrupted replacement.
          - To lose no requests, services need a health check, and must continue to answer for some seconds after SIGTERM.
          - The module refuses V(rolling) if a paused node runs tasks of a global service on the network, because Docker does not update
            them.
        type: str
        choices: [never, unused, rolling]
      replace_order:
        description:
          - With O(networks[].replace=rolling), the order in which the services move. List clients before the services that they call. The
            unlisted services move afterwards, beginning with those that publish ports.
          - This is only necessary for programs that query the DNS server directly and ignore C(/etc/hosts).
        type: list
        elements: str
      parallel_subnet:
        description:
          - With O(networks[].replace=rolling), the subnet of the parallel network, such as V(10.20.250.0/24). By default, the module uses
            a free subnet from the default address pools that does not overlap O(used_subnets).
        type: str
      allowed_teams:
        description:
          - The teams whose services, stacks and containers may use the network. If this option or O(networks[].allowed_stacks) is set, the
            roles refuse all others, and the role P(meshwork.swarm.doctor#role) reports them. An empty list allows no team.
          - The roles read both lists from the inventory. This module checks only their form, and does not store them in the swarm.
        type: list
        elements: str
        version_added: 1.2.0
      allowed_stacks:
        description: The stacks whose services may use the network. See O(networks[].allowed_teams).
        type: list
        elements: str
        version_added: 1.2.0
  allow_interruption:
    description:
      - Allow O(networks[].replace=rolling) for a network that has too few free addresses for rolling updates. All services then leave it
        at once, and their tasks cannot reach each other on it until all have moved.
      - Without it, the module fails before its first change, and shows how many replicas would fit.
    type: bool
    version_added: 1.9.0
  exclusive:
    description:
      - Remove all other networks of this O(scope) that this collection created.
      - If no entry has the state V(present), the module fails and removes nothing, because a misspelled variable also gives an empty list.
        To remove all networks, list each one with C(state=absent).
    type: bool
    default: false
  services_updated_earlier:
    description:
      - Services that an earlier task of the same play updates or removes, so that they no longer use networks with C(state=absent). In
        check mode, these changes do not exist yet. Without check mode, this option has no effect.
    type: list
    elements: str
    default: []
  planned_services:
    description:
      - Services that a later task of the same play changes, each with the list of its networks after that. The list of a removed service is
        empty.
      - The module does not remove networks that these services still use. Run it again after that task.
    type: dict
    default: {}
"""

EXAMPLES = r"""
- name: Create a network for the frontend, and an encrypted one for the backend
  meshwork.swarm.networks:
    networks:
      - name: front
        subnets:
          - subnet: 10.20.1.0/24
            gateway: 10.20.1.1
        attachable: true
      - name: back
        subnet: 10.20.2.0/24  # the short form of subnets
        encrypted: true
        attachable: true

- name: On each host, define the address range for its macvlan containers
  meshwork.swarm.networks:
    scope: local
    networks:
      - name: lan-config
        config_only: true
        subnets:
          - subnet: 192.0.2.0/24
            gateway: 192.0.2.1
            ip_range: "{{ range_of_this_host }}"
        driver_opts:
          parent: eth1

- name: On a manager, create the macvlan network
  meshwork.swarm.networks:
    networks:
      - name: lan
        driver: macvlan
        config_from: lan-config
        attachable: true

- name: Encrypt a network while services use it
  meshwork.swarm.networks:
    networks:
      - name: front
        encrypted: true
        replace: rolling
    wait_timeout: 300
"""

RETURN = r"""
networks:
  description: The networks in the list with their options. In check mode, as they would be after the run.
  returned: always
  type: list
  elements: dict
steps:
  description: The applied steps, or in check mode the planned ones, with the keys of RV(meshwork.swarm.services#module:steps).
  returned: always
  type: list
  elements: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import run
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.network_replacement.apply import NetworksWork
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.network_replacement.read_options import options


def main() -> None:
    """Run the module."""
    run(AnsibleModule(argument_spec=options(), supports_check_mode=True), NetworksWork)


if __name__ == "__main__":
    main()
