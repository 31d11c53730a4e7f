# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The doctor compares the firewall with the inventory, and names cleartext."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.cluster import read_cluster
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.host_checks.checks_firewall import check_firewall, firewall_notes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.run import Run
from fakes.evidence import recorded
from fakes.site import site

from .findings import diagnose

LIMIT = {"port": 8080, "sources": ["198.51.100.0/25", "198.51.100.128/25", "peers"]}
HEALTHY = {"backends": ["nftables"], "published": [LIMIT], "blocks_others": True, "lost": False, "fallback": False}


@pytest.mark.parametrize(
    ("rules", "variables", "expected"),
    [
        ({}, {}, []),
        ({"unprotected": ["back"], "can_mark": True}, {}, ["F210"]),
        ({"unprotected": ["back"], "can_mark": False}, {}, []),
        ({"lost": True}, {}, ["F190"]),
        ({"fallback": True}, {}, ["F190"]),
        ({"published": []}, {}, ["F191"]),
        ({"blocks_others": False}, {}, ["F191"]),
        ({"blocks_others": False}, {"firewall_block_others": False}, []),
        ({"published": [{"port": 8080, "sources": ["198.51.100.0/24"]}]}, {}, []),
        ({"published": [{"port": 8080, "sources": ["198.51.0.0/16"]}]}, {}, ["F191"]),
        ({"backends": [], "published": []}, {"firewall_state": "absent"}, []),
        ({"backends": [], "published": [], "blocks_others": False}, {"swarm_published": []}, []),
    ],
)
def test_open_ports_are_a_finding(rules: dict[str, Any], variables: dict[str, Any], expected: list[str]) -> None:
    hosts = recorded()
    hosts["node1"]["own_rules"] = {**HEALTHY, **rules}
    inventory = site({"node1": {"swarm_published": [LIMIT], **variables}}, {"swarm": ["node1"], "swarm_managers": ["node1"]})
    assert [case.finding.id for case in check_firewall(read_cluster(hosts), Run(inventory, "node1", ["node1"], ["node1"]))] == expected


@pytest.mark.parametrize("guarded", [True, False])
def test_cleartext_is_named_only_when_it_is_sent(guarded: bool) -> None:
    hosts = recorded()
    ((vni, rules),) = hosts["node2"]["firewall"]["encryption"].items()
    rules["marked"] = False
    hosts["node2"]["own_rules"] = {**HEALTHY, "marked_vnis": [int(vni)] if guarded else [], "guard_stopped": not guarded}
    (finding,) = diagnose(hosts)
    assert ("cleartext" in finding.impact) is not guarded
    assert bool(list(firewall_notes(read_cluster(hosts)))) is not guarded


@pytest.mark.parametrize(
    ("number", "fix"), [(0, "iptables -A OUTPUT -t mangle"), (2, "iptables -I OUTPUT 2 "), (None, "Exclude UDP port 4789")]
)
def test_another_mark_causes_cleartext_despite_the_guard(number: int | None, fix: str) -> None:
    hosts = recorded()
    ((vni, rules),) = hosts["node2"]["firewall"]["encryption"].items()
    rules.update(marked=False, overruled="-A OUTPUT -j MARK --set-xmark 0x2/0xffffffff", number=number)
    hosts["node2"]["own_rules"] = {**HEALTHY, "marked_vnis": [int(vni)]}
    (finding,) = diagnose(hosts)
    assert finding.impact == "this node sends the packets of encrypted networks in cleartext"
    assert "--set-xmark 0x2/" in finding.cause
    assert fix in finding.fix
