# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""When a run tests ESP, and what it concludes from the test of a parallel network."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.networks_role import network_test
from fakes.site import report, run_of

NODES = [{"id": f"n{number}", "address": f"10.0.0.{number}", "hostname": "", "role": "worker", "state": "ready"} for number in (1, 2)]


def hosts(**swarm: Any) -> dict[str, dict[str, Any]]:
    manager = {**report(1, "manager", live_manager=True), "nodes": NODES, **swarm}
    return {"m1": {"live_manager_info": manager}, "w1": {"live_manager_info": report(2, "worker")}}


@pytest.mark.parametrize(
    ("encrypted", "options", "expected"),
    [
        ([], {}, ["ingress", "back"]),
        (["ingress", "back"], {}, []),
        ([], {"tags": ["services"]}, []),
        ([], {"roles": ["live_manager", "networks"], "tags": ["mine"]}, ["back"]),
    ],
)
def test_esp_is_tested_only_by_the_run_that_encrypts(encrypted: list[str], options: dict[str, Any], expected: list[str]) -> None:
    variables = {"swarm_ingress": {"encrypted": True}, "swarm_networks": [{"name": "back", "encrypted": True}, {"name": "front"}]}
    assert run_of(hosts(overlays={"encrypted": encrypted}), common=variables, **options).hosts.newly_encrypted == expected


def test_only_new_udp_ports_get_a_task() -> None:
    services = [{"name": "log", "image": "log:1", "publish": ["514:514/udp", "515:515/udp", "80:80"]}]
    assert run_of(hosts(_published={"514/udp": "ingress"}), common={"swarm_services": services}).hosts.new_udp_ports == [515]


@pytest.mark.parametrize(("lost", "check", "fix"), [("silent", "PortReachable", "ESP"), ("only_small", "PathMTU", "lower `mtu`")])
def test_lost_pings_stop_a_replacement(lost: str, check: str, fix: str) -> None:
    tested = hosts()
    for name, own in tested.items():
        own.update(__networks_started={"address": f"address of {name}", "container": name}, __networks_pinged={"silent": []})
    tested["m1"]["__networks_pinged"][lost] = ["address of w1"]
    common = {"networks_result": {"_test": {"network": "parallel", "nodes": ["n1", "n2"]}}}
    (failure,) = network_test.judge_network_test(run_of(tested, common=common))["failures"]
    assert "from m1 to w1" in failure and fix in failure
    ignored = network_test.judge_network_test(run_of(tested, common={**common, "preflight_ignore": [check]}))
    assert ignored == {"failures": [], "warnings": [], "proved": {"parallel": ["m1", "w1"]}}
