# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The doctor and trace on healthy swarms of newer Engines, with a published port and an encrypted network.

Each folder in `recorded` is from a lab with inventories/lab: the result of the module `evidence` on each node, and the output of
`iptables-save; ipset save` there. The module judges the rules on the node, so the tests judge them again with today's code.
"""

from typing import cast

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.commands import Command
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import Host
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence import read
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_firewall import read_firewall
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.published_ports import parse_rules
from ansible_collections.meshwork.swarm.plugins.plugin_utils._packet_trace.trace import trace
from fakes.evidence import RECORDED, Hosts, recorded

from .findings import diagnose

pytestmark = pytest.mark.parametrize("engine", sorted(path.name for path in RECORDED.glob("engine-*")))


class Saved:
    """A host with saved rules."""

    def __init__(self, text: str) -> None:
        self.text = text

    def has(self, program: str) -> bool:
        return program in ("iptables-save", "ipset")

    def output(self, command: Command) -> str:
        return self.text


def swarm(engine: str, without: str = "\n") -> Hosts:
    """The evidence. node2 has lost the rules that contain a text."""
    hosts = recorded(engine)
    for name, evidence in hosts.items():
        lines = (RECORDED / engine / f"{name}.iptables").read_text().splitlines()
        rules = Saved("\n".join(line for line in lines if name != "node2" or without not in line))
        own, peers = evidence["membership"]["node_addr"], evidence["esp"]["to"]
        needs = read._swarm(evidence, evidence["kernel"], evidence["namespaces"], own, peers)
        evidence["firewall"] = read_firewall(cast(Host, rules), needs, has_iptables=True)
    return hosts


def test_a_healthy_swarm_has_no_finding(engine: str) -> None:
    hosts = swarm(engine)
    assert all(each["engine"]["version"].startswith(engine.split("-")[1]) for each in hosts.values())
    assert all(each["firewall"]["published"]["8080/tcp"]["to"] for each in hosts.values())
    assert any(each["firewall"]["encryption"] and each["kernel"]["ipsec"]["states"] for each in hosts.values())
    assert diagnose(hosts) == ()


@pytest.mark.parametrize(("source", "to"), [("client", "8080"), ("client", "9100"), ("web.1", "api:8080"), ("web.1", "node2:8080")])
def test_each_packet_arrives(engine: str, source: str, to: str) -> None:
    assert {path.arrives for path in trace(swarm(engine), source, to)} == {True}


def test_a_lost_rule_of_the_routing_mesh_is_found(engine: str) -> None:
    assert [(each.id, each.host) for each in diagnose(swarm(engine, without="--dport 8080 -j DNAT"))] == [("F61", "node2")]


@pytest.mark.parametrize(("without", "missing"), [("\n", ()), ("--dport 8080 -j DNAT", ("8080/tcp",))])
def test_the_module_firewall_knows_the_rules_of_the_routing_mesh(engine: str, without: str, missing: tuple[str, ...]) -> None:
    saved = "\n".join(line for line in (RECORDED / engine / "node1.iptables").read_text().splitlines() if without not in line)
    found = parse_rules(saved, mesh="*mangle\n-A PREROUTING -p tcp -m tcp --dport 8080 -j MARK --set-xmark 0x100/0xffffffff")
    assert (found.missing, (8080, "tcp") in found.published) == (missing, not missing)
