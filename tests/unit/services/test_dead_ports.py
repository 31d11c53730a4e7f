# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The published ports that Docker accepts, although they never answer."""

import re
from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.definitions.traits import traits_of
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.dead_ports import dead_ports, why_unbound, without_bound

from .test_data_rule import swarm

__all__ = ["swarm"]

GUIDE = Path(__file__).resolve().parents[3] / "docs/networks/guide.md"
NETWORKS = [
    {"Id": f"id-{name}", "Name": name, "Driver": driver, "Internal": internal, "EnableIPv6": name.endswith("6")}
    for name, driver, internal in (
        ("front", "overlay", False),
        ("back", "overlay", True),
        ("lan", "macvlan", False),
        ("closed-lan", "macvlan", True),
        ("wire", "ipvlan", False),
        ("nat", "bridge", False),
        ("nat6", "bridge", False),
        ("wire6", "ipvlan", False),
        ("fabric", "acme/net:latest", False),
    )
]
NETWORKS = [{**network, "ConfigFrom": {"Network": "on-other-nodes"}} for network in NETWORKS]
NETWORKS += [
    {"Id": f"id-{name}", "Name": name, "Driver": "macvlan", "ConfigFrom": {"Network": config}}
    for name, config in (("island", ""), ("bare", "no-parent"), ("wan", "dual-stack"))
]
NETWORKS += [
    {"Id": "1", "Name": "no-parent", "Driver": "null", "ConfigOnly": True},
    {"Id": "2", "Name": "dual-stack", "Driver": "null", "ConfigOnly": True, "EnableIPv6": True, "Options": {"parent": "eth1"}},
]


def host(published, target=8080, protocol="tcp"):
    return {"PublishedPort": published, "TargetPort": target, "Protocol": protocol, "PublishMode": "host"}


MESH = {**host(9000), "PublishMode": "ingress"}


@pytest.mark.parametrize(
    ("networks", "ports", "dead", "reason"),
    [
        ([], [host(80), host(81)], [80], "only one port in host mode to each target port, here 81"),
        ([], [host(81), host(80)], [81], "here 80"),
        ([], [host(80), host(81, protocol="udp"), host(82, 8081), MESH], [], ""),
        (["host"], [host(80), host(8080)], [80], "on the network host"),
        (["id-back"], [host(80)], [80], "only internal networks (back)"),
        (["back"], [host(80), MESH], [], ""),
        (["back", "front"], [host(80)], [], ""),
        (["lan"], [host(80)], [80], "macvlan network lan"),
        (["front", "wire"], [host(80), MESH], [80], "ipvlan network wire"),
        (["front", "closed-lan"], [host(80)], [], ""),
        (["lan", "bridge"], [host(80)], [], ""),
        (["nat", "lan"], [host(80)], [80], "macvlan network lan"),
        (["nat6", "lan"], [host(80)], [], ""),
        (["nat", "wire6"], [host(80)], [80], "ipvlan network wire6"),
        (["back", "fabric"], [host(80)], [], ""),
        (["lan", "unknown"], [host(80)], [], ""),
        (["island"], [host(80)], [80], "macvlan network island"),
        (["island"], [host(80), MESH], [], ""),
        (["island", "front"], [host(80)], [], ""),
        (["bare", "nat"], [host(80)], [], ""),
        (["nat", "wan"], [host(80)], [80], "macvlan network wan"),
    ],
)
def test_a_port_in_host_mode_needs_a_bridge_as_its_gateway_and_its_own_target(networks, ports, dead, reason):
    spec = {"TaskTemplate": {"Networks": [{"Target": name} for name in networks]}, "EndpointSpec": {"Ports": ports}}
    found = dead_ports(spec, NETWORKS)
    assert [each.port.published for each in found] == dead
    assert all(reason in each.reason for each in found)


@pytest.mark.parametrize(("priorities", "is_dead"), [({}, True), ({"nat": 1}, False), ({"lan": -1}, False), ({"front": 9}, True)])
def test_the_priority_of_a_gateway_comes_before_its_name(priorities, is_dead):
    known = {network["Name"]: traits_of(network) for network in NETWORKS}
    assert bool(why_unbound(["front", "lan", "nat"], known, priorities=priorities)) == is_dead


@pytest.mark.parametrize(("state", "reported", "dead"), [("running", 80, []), ("running", 81, [80]), ("shutdown", 80, [80])])
def test_a_port_that_a_task_reports_is_not_dead(state, reported, dead):
    spec = {"TaskTemplate": {"Networks": [{"Target": "lan"}]}, "EndpointSpec": {"Ports": [host(80)]}}
    task = {"Status": {"State": state, "PortStatus": {"Ports": [host(reported)]}}}
    assert [each.port.published for each in without_bound(dead_ports(spec, NETWORKS), [task])] == dead


def rows_of_the_guide():
    section = GUIDE.read_text().partition("## Which ports work on which networks")[2].partition("\n## ")[0]
    rows = [[cell.strip() for cell in line.split("|")[1:-1]] for line in re.findall(r"^\|.*", section, re.MULTILINE)[2:]]
    assert len(rows) > 5
    return rows


@pytest.mark.parametrize(("kinds", "mesh", "host_mode", "standalone"), rows_of_the_guide())
def test_the_table_of_the_guide_is_what_the_planner_says(swarm, kinds, mesh, host_mode, standalone):
    names = kinds.split(" and ")
    options = {"overlay": {}, "internal": {"internal": True}}
    options.update({driver: {"driver": driver, "config_from": "config"} for driver in ("macvlan", "ipvlan")})
    config = {"name": "config", "config_only": True, "driver_opts": {"parent": "eth0"}}
    entries = [{"name": name, "attachable": True, **options[name]} for name in names if name in options]
    entry = {"image": "app:1", "networks": [{"name": name} for name in names]}

    def verdict(module, **more):
        swarm.engine = type(swarm.engine).with_three_nodes()
        assert swarm.run("networks", scope="local", networks=[config]) == "silent"
        assert swarm.run("networks", networks=entries) == "silent"
        planned = swarm.run_module(module, swarm.engine, {module: [{"name": "web", **entry, **more}]}, check=True)
        return "no" if planned["failed"] or "never answer" in str(swarm.run_module.warnings) else "yes"

    def of_service(mode, endpoint_mode):
        ports = ({"published_port": number, "target_port": 8080, "mode": mode} for number in (80, 8080))
        other, same = (verdict("services", publish=[port], endpoint_mode=endpoint_mode) for port in ports)
        return other if other == same else "as the target port"

    assert (of_service("ingress", "vip"), of_service("ingress", "dnsrr")) == (mesh, "no")
    assert (of_service("host", "vip"), of_service("host", "dnsrr")) == (host_mode, host_mode)
    assert verdict("containers", publish=[{"published_port": 80, "target_port": 8080}]) == standalone


def test_a_planned_network_that_is_not_attachable_is_called_so(swarm):
    entry = {"name": "box", "image": "app:1", "networks": [{"name": "back"}]}
    result = swarm.run_module("containers", swarm.engine, {"containers": [entry], "_network_traits": {"back": {}}}, check=True)
    assert "network back is not attachable" in result["msg"]
