# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which macvlan networks a run refuses."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._results.common import LIVE_MANAGER_INFO
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.networks_role.parents import judge_parents
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.networks_role.tasks import judge_local_networks
from fakes.site import report, run_of

PETS = {"name": "pets", "driver": "macvlan", "subnet": "10.97.20.0/24", "gateway": "10.97.20.1", "driver_opts": {"parent": "eth1.20"}}


@pytest.mark.parametrize(("second", "is_refused"), [("10.97.20.5", False), ("10.97.20.4", True), ("", True)])
def test_hosts_share_a_subnet_if_each_container_has_its_own_address(second: str, is_refused: bool) -> None:
    def host(number: int, address: str) -> dict[str, Any]:
        network = {"name": "pets", "ipv4_address": address} if address else "pets"
        info = {**report(number, "worker"), "local_networks": [], "interfaces": {"eth1": []}}
        return {"live_manager_info": info, "swarm_containers": [{"name": "pets", "image": "pets:1", "networks": [network]}]}

    run = run_of({"m1": host(1, "10.97.20.4"), "w1": host(2, second)}, common={"swarm_local_networks": [PETS]})
    found = judge_local_networks(run, LIVE_MANAGER_INFO)
    assert (["ranges of network pets overlap" in text for text in found["problems"]], found["warnings"]) == ([True] * is_refused, [])


@pytest.mark.parametrize(
    ("options", "steps", "counts"),
    [({}, [{"action": "create", "item": "network lan"}], (1, 0)), ({}, [], (0, 1)), ({"internal": True}, [], (0, 0))],
    ids=["new", "existing", "on purpose"],
)
def test_a_new_network_without_a_parent_is_refused(options: Any, steps: Any, counts: tuple[int, int]) -> None:
    plan = {"plans": {"networks": {"steps": steps}}}
    variables = {
        "swarm_networks": [{"name": "lan", "driver": "macvlan", **options}],
        "site_host_plan": plan,
    }
    run = run_of({"m1": {"live_manager_info": report(1, "manager")}}, common=variables)
    assert tuple(map(len, judge_parents(run, "m1"))) == counts


def test_a_manager_without_tasks_needs_no_parent() -> None:
    config = {"name": "config", "config_only": True}
    hosts = {"m1": {"swarm_local_networks": [config]}, "w1": {"swarm_local_networks": [{**config, "driver_opts": {"parent": "eth1"}}]}}
    run = run_of(hosts, common={"swarm_networks": [{"name": "lan", "driver": "macvlan", "config_from": "config"}]})
    assert judge_parents(run, "m1")[0] == []
