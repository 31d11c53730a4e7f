# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A removed node loses its access, although it stays in the gossip. No member does."""

from dataclasses import replace
from typing import Any

import pytest
from ansible.template import trust_as_template
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.rules.model import Layer
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.rules.plan import Observed, with_current
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.firewall_role.tasks import rule_options
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.firewall_role.unlisted_nodes import stray_warnings, unlisted_nodes
from fakes.site import report, run_of

MEMBERS, STRAY = ["10.0.0.1", "10.0.0.2"], "10.0.0.3"
MANAGER = {"id": "n1", "address": "10.0.0.1", "hostname": "m1", "role": "manager", "state": "ready"}
WORKER = {"id": "n2", "address": "10.0.0.2", "hostname": "w1", "role": "worker", "state": "ready"}
OTHER = {**WORKER, "id": "n9", "address": "10.0.0.9", "hostname": "other"}


def swarm(nodes: Any = (), heard: Any = (STRAY,), data_path: Any = (), worker: Any = None, live: bool = True, **variables: Any) -> Any:
    """m1 and w1, with further `nodes` in the list of m1, and further addresses in its gossip."""
    overlays = {"peers": [*MEMBERS, *heard, *data_path], "_only_data_path": list(data_path), "encrypted": []}
    manager = {**report(1, "manager", live_manager=live), "nodes": [MANAGER, WORKER, *nodes] if live else [], "overlays": overlays}
    hosts = {"m1": {"live_manager_info": manager}, "w1": {"live_manager_info": report(2, "worker") if worker is None else worker}}
    return run_of(hosts, common=variables)


@pytest.mark.parametrize(
    "case",
    [
        {},
        {"data_path": ["10.1.0.3"]},
        {"heard": [], "worker": report(2, "worker", managers=["10.0.0.1:2377", f"{STRAY}:2377"])},
        {"worker": {}},
        {"firewall_peers": []},
    ],
    ids=["gossip", "data path", "old list of managers", "a host is not read", "own peers"],
)
def test_a_removed_node_is_no_peer(case: Any) -> None:
    run = swarm(**case)
    assert (rule_options(run)["peers"], rule_options(run)["exclusive"], list(stray_warnings(run))) == (MEMBERS, True, [])


@pytest.mark.parametrize(
    ("node", "heard"),
    [(OTHER, ["10.0.0.9"]), ({**OTHER, "os": "windows"}, ["10.0.0.9"]), ({**OTHER, "state": "down"}, [])],
    ids=["in the gossip", "Windows", "down"],
)
def test_another_unlisted_node_does_not_keep_a_removed_one(node: Any, heard: list[str]) -> None:
    assert rule_options(swarm([node], [STRAY, *heard]))["peers"] == [*MEMBERS, "10.0.0.9"]


@pytest.mark.parametrize(
    "case",
    [
        {"nodes": [OTHER]},
        {"nodes": [{**OTHER, "state": "unknown"}]},
        {"nodes": [{**OTHER, "address": "10.0.0.2"}]},
        {"nodes": [OTHER], "heard": ["10.0.0.9"], "data_path": [STRAY]},
    ],
    ids=["other source", "after an election", "behind the NAT of a member", "data path"],
)
def test_an_address_that_can_belong_to_an_unlisted_node_stays_with_a_warning(case: Any) -> None:
    run = swarm(**case)
    (warning,) = stray_warnings(run)
    assert STRAY in rule_options(run)["peers"]
    assert warning.startswith(f"{STRAY}: ") and "can belong to other." in warning


@pytest.mark.parametrize(
    "case",
    [
        {"worker": report(2, "worker", node_addr=STRAY)},
        {"worker": report(2, "worker", data_path_addr=STRAY)},
        {"worker": {**report(2, "worker"), "interfaces": {"eth1": [STRAY]}}},
        {"nodes": [{**OTHER, "role": "manager", "_manager_address": STRAY}]},
    ],
    ids=["advertised", "data path", "interface", "manager"],
)
def test_a_known_second_address_of_a_member_stays(case: Any) -> None:
    run = swarm(**case, firewall_peers=[])
    assert STRAY in rule_options(run)["peers"] and not list(stray_warnings(run))


@pytest.mark.parametrize(
    ("removed", "variables", "is_peer"),
    [((), {}, True), ((STRAY,), {}, False), ((STRAY,), {"firewall_peers": [STRAY]}, True)],
    ids=["unknown", "removed", "requested"],
)
def test_without_a_live_manager_the_gossip_brings_no_removed_peer_back(removed: Any, variables: Any, is_peer: bool) -> None:
    layers = {4: Layer(peers=tuple(MEMBERS), removed=removed)}
    options = with_current(rule_options(swarm(live=False, **variables)), Observed("iptables", runtime=layers, permanent=layers))
    assert set(options["peers"]) == {*MEMBERS, *[STRAY] * is_peer}


@pytest.mark.parametrize(
    ("variables", "managers"),
    [({}, MEMBERS[:1]), ({"nodes_role": "manager"}, MEMBERS), ({"nodes_managers_group": "swarm"}, MEMBERS)],
    ids=["worker", "nodes_role", "group of the role nodes"],
)
def test_the_outgoing_rules_know_each_host_that_becomes_a_manager(variables: Any, managers: list[str]) -> None:
    assert rule_options(swarm(**variables))["_site"]["uses"]["managers"] == managers


def test_a_role_that_is_still_undefined_stops_no_comparison() -> None:
    run = swarm(nodes_role=trust_as_template("{{ not_defined_yet }}"))
    assert run.hosts.uses["managers"] == MEMBERS[:1]


@pytest.mark.parametrize(
    ("nodes", "stays"),
    [
        ([{**OTHER, "state": "down"}], True),
        ([OTHER], True),
        ([], False),
        ([{**WORKER, "id": "old", "address": "10.0.0.7", "state": "down"}], False),
    ],
    ids=["down", "just switched off", "removed", "stale"],
)
def test_the_second_address_of_a_silent_node_stays_until_its_removal(nodes: Any, stays: bool) -> None:
    layers = {4: Layer(peers=(*MEMBERS, "10.0.0.9", "10.1.0.9"))}
    options = with_current(rule_options(swarm(nodes, heard=[])), Observed("iptables", runtime=layers, permanent=layers))
    assert ("10.1.0.9" in options["peers"]) == stays


@pytest.mark.parametrize(("heard", "encrypted", "fails"), [("10.1.0.9", True, True), ("10.1.0.9", False, False), ("10.0.0.9", True, False)])
def test_site_fails_for_an_unlisted_node_that_encrypts_with_another_address(heard: str, encrypted: bool, fails: bool) -> None:
    run = swarm([OTHER], [heard], swarm_networks=[{"name": "back", "encrypted": encrypted}])
    assert ["cleartext" in fault for fault in unlisted_nodes(replace(run, planning=True)).faults] == [True] * fails
