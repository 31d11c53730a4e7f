# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A large simulated site: the time to plan all hosts, nodes, networks and services grows linearly with their number.

The tests use a tenth of the size. `pytest tests/unit/site/plan/test_scale.py --full-size` uses 1,000 hosts, 1,000 networks and 5,000
services.
"""

from dataclasses import replace
from functools import partial
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.item import Item, parse_items
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Plan, planned
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.table import write
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.model import NODE
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.plan import RequestedNodes, joining_node, plan_nodes
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.plan import plan_host
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.definitions.model import NETWORK, Networks, RequestedNetworks
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.definitions.traits import Traits
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.network_replacement.plan import plan_networks
from ansible_collections.meshwork.swarm.plugins.module_utils._services.planner.model import RequestedServices, Services
from ansible_collections.meshwork.swarm.plugins.module_utils._services.planner.plan import plan_services
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.model import SERVICE
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.combined import SitePlan, plan_site
from ansible_collections.meshwork.swarm.plugins.plugin_utils._review.table import render
from fakes.growth import assert_growth

from ...hosts.settings.test_plan import BARE, desired

HOSTS = 1000
SERVICES_PER_HOST = 5


def shown(plan: Plan[Any]) -> dict[str, Any]:
    """A plan as the module host_plan returns it."""
    return {**planned([]), "steps": [step.shown() for step in plan.steps], "problems": list(map(str, plan.problems))}


def requested_networks(count: int) -> tuple[Item, ...]:
    networks = [{"name": f"n{number}", "subnets": [{"subnet": f"10.{number // 250}.{number % 250}.0/24"}]} for number in range(count)]
    return parse_items(NETWORK, networks, "networks")


def requested_services(count: int, networks: int) -> tuple[Item, ...]:
    services = [
        {
            "name": f"s{number}",
            "image": "nginx:1.27",
            "replicas": 2,
            "networks": [{"name": f"n{number % networks}"}],
            "publish": [{"target_port": 80, "published_port": 10000 + number}],
            "placement": {"constraints": ["node.labels.zone == a"]},
        }
        for number in range(count)
    ]
    return parse_items(SERVICE, services, "services")


def plan_all(hosts: int, networks: int, services: int) -> SitePlan:
    """Plan a new site, and then the same site with other labels and images."""
    entries = [{"id": f"h{number}", "name": f"h{number}", "labels": {"zone": "a"}} for number in range(hosts)]
    nodes = plan_nodes(RequestedNodes(parse_items(NODE, entries, "nodes", key="id")), tuple(map(joining_node, entries)))
    documents = [replace(node, document=write(NODE, node.values, node.document)) for node in nodes.after]
    network = plan_networks(RequestedNetworks(requested_networks(networks)), Networks())
    requested = requested_services(services, networks)
    traits = {"ingress": Traits("overlay", ingress=True)}
    found = Services(networks=frozenset(item.name for item in network.after.items), nodes=tuple(documents), traits=traits)
    created = plan_services(RequestedServices(requested), found)
    newer = tuple(replace(item, values={**item.values, "image": "nginx:1.28"}) for item in requested)
    updated = plan_services(RequestedServices(newer), created.after)
    plans = {f"h{number}": {"host": shown(plan_host(desired(nodes=hosts), BARE))} for number in range(hosts)}
    plans["h0"].update(nodes=shown(nodes), networks=shown(network), services=shown(created), secrets=shown(updated))
    return plan_site(plans)


def plan_and_render(hosts: int) -> None:
    """Plan a site with one network and five services for each host."""
    networks = hosts
    services = SERVICES_PER_HOST * hosts
    plan = plan_all(hosts, networks, services)
    assert plan.problems == ()
    assert len(render(plan)) > hosts + networks + 2 * services


def test_the_time_to_plan_a_site_is_linear(request: pytest.FixtureRequest) -> None:
    hosts = HOSTS if request.config.getoption("--full-size") else HOSTS // 10
    assert_growth(lambda size: partial(plan_and_render, size), hosts)
