# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a service keeps when its networks change. `replace: rolling` of the module networks relies on this."""

from collections.abc import Iterator, Mapping
from typing import Any

import pytest

from .subjects import IMAGE, Subject
from .test_networks import request

NAMES = ("contract-network", "contract-parallel")
LINE = "192.0.2.1 ldap io.example.alias"


def connect_to(swarm: Subject, *networks: str, **fields: Any) -> None:
    """Connect the service to exactly these networks, without any other change."""
    service = swarm.service("contract-mover")
    template = {**service["Spec"]["TaskTemplate"], "Networks": [{"Target": swarm.network(name)["Id"]} for name in networks]}
    spec = {**service["Spec"], "TaskTemplate": template, **fields}
    swarm.post(f"/services/{service['ID']}/update", spec, version=service["Version"]["Index"])


def addresses(swarm: Subject) -> Mapping[str, str]:
    """The service's virtual IPs by the name of the network."""
    names = {swarm.network(name)["Id"]: name for name in NAMES}
    return {names[each["NetworkID"]]: each["Addr"] for each in swarm.service("contract-mover")["Endpoint"].get("VirtualIPs") or ()}


@pytest.fixture(autouse=True)
def mover(swarm: Subject) -> Iterator[None]:
    """Two networks, and a service on the first one."""
    for name in NAMES:
        swarm.post("/networks/create", request(name))
        swarm.until(lambda name=name: swarm.network(name), lambda network: network["IPAM"]["Config"])  # type: ignore[misc]
    container = {"Image": IMAGE, "Hosts": [LINE]}
    spec = {
        "Name": "contract-mover",
        "Mode": {"Replicated": {"Replicas": 0}},
        "TaskTemplate": {"ContainerSpec": container, "Networks": [{"Target": "contract-network"}]},
        "EndpointSpec": {"Mode": "vip"},
    }
    service = swarm.post("/services/create", spec)
    swarm.until(lambda: addresses(swarm), bool)
    yield
    swarm.delete(f"/services/{service['ID']}")
    for name in NAMES:
        swarm.delete(f"/networks/{name}")
    swarm.until(swarm.names, set(NAMES).isdisjoint)


def test_a_virtual_ip_stays_while_the_service_is_on_its_network(swarm: Subject) -> None:
    first = swarm.until(lambda: addresses(swarm), lambda found: set(found) == {"contract-network"})
    connect_to(swarm, *NAMES)
    both = swarm.until(lambda: addresses(swarm), lambda found: set(found) == set(NAMES))
    assert both["contract-network"] == first["contract-network"]
    connect_to(swarm, "contract-parallel")
    last = swarm.until(lambda: addresses(swarm), lambda found: set(found) == {"contract-parallel"})
    assert last["contract-parallel"] == both["contract-parallel"]
    assert swarm.service("contract-mover")["Spec"]["TaskTemplate"]["ContainerSpec"]["Hosts"] == [LINE], "the alias is kept, too"


def test_a_dnsrr_service_has_no_virtual_ip(swarm: Subject) -> None:
    connect_to(swarm, "contract-parallel", EndpointSpec={"Mode": "dnsrr"})
    swarm.until(lambda: addresses(swarm), lambda found: not found)
