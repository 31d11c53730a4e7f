# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The networks that the preflight compares with the hosts: those of the inventory, and those that the swarm has."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.preflight.peers import expected, read_peers
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.preflight_role.tasks import check_hosts, judge_preflight
from fakes.site import report, run_of


def problems(check: str, overlays: dict[str, Any] | None, mtu: int = 1500, **variables: Any) -> list[str]:
    """The problems of a check for a new worker. Its manager has these `overlays`, or is new, too. No ESP packet arrives."""
    manager = report(1) if overlays is None else {**report(1, "manager"), "overlays": overlays}
    options = judge_preflight(run_of({"m1": {"live_manager_info": manager}, "w1": {"live_manager_info": report(2)}}, common=variables))
    first, second = read_peers(options["peers"])
    registered = {}
    for own, other in ((first, second), (second, first)):
        facts = {
            "sent": {other.name: {"mtu": mtu}},
            "arrived": {other.address: dict.fromkeys(expected(other, own, 4789, encrypted=False), mtu)},
            "addresses": {"routes": [], "addresses": [own.address], "nameservers": [], "mtus": {"wg0": mtu}, "networks": []},
        }
        rest = {"features": {}, "engine": "", "firewalld": False, "machine": own.name, "hostname": own.name, "clock_offset": 0, "disks": []}
        registered[own.name] = {"preflight_host": {"facts": {**facts, **rest}}}
    return [problem.text for result in check_hosts(options, registered) if result.name == check for problem in result.problems]


@pytest.mark.parametrize(
    ("in_swarm", "in_inventory", "needed"), [(["back"], None, True), ([], "yes", True), ([], "false", False), ([], None, False)]
)
def test_esp_is_needed_if_any_network_is_encrypted(in_swarm: list[str], in_inventory: str | None, needed: bool) -> None:
    networks = [{"name": "front", "encrypted": in_inventory}] if in_inventory else []
    found = problems("PortReachable", {"encrypted": in_swarm}, swarm_networks=networks)
    assert found == ["esp between w1 and m1: packets are lost"] * needed


@pytest.mark.parametrize(("overlays", "warned"), [(None, False), ({"_ingress_mtu": 1370}, False), ({"_ingress_mtu": 1450}, True)])
def test_only_an_mtu_that_stays_too_large_is_reported(overlays: dict[str, Any] | None, warned: bool) -> None:
    found = problems("PathMTU", overlays, 1420, swarm_networks=[{"name": "back"}])
    assert found == ["network ingress sends packets of 1500 bytes, but m1 can send only 1420 bytes to w1"] * warned
