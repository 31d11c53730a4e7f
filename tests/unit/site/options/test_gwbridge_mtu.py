# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""docker_gwbridge on a host whose default route has an MTU below 1500."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import planned
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan import on_each_host as host_plans
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.host_role.tasks import configure_gwbridge
from fakes.site import report, run_of

DOCKERS = {"docker_gwbridge": 1500}


def server(mtus, role="", engine="29.7.2", tags=("all",), **variables):
    routes = [{"subnet": "10.1.0.0/24", "interface": "wg0"}, {"subnet": "0.0.0.0/0", "interface": "ens4"}]
    addresses = {"routes": routes, "mtus": {"ens4": 1460, "wg0": 1380, **mtus}, "addresses": []}
    info = {**report(1, role, engine_version=engine), "addresses": addresses}
    return run_of({"m1": {"live_manager_info": info, **variables}}, planning=True, tags=tags)


def faults(run):
    return host_plans.explained(run, host_plans.HostPlans(phases={"host": "host"}), {"host": planned([])})["host"]["faults"]


@pytest.mark.parametrize("run", [server({}), server({}, engine=""), server(DOCKERS)], ids=["new", "without Docker", "was in a swarm"])
def test_a_host_gets_the_mtu_of_its_default_route_before_it_joins(run):
    assert configure_gwbridge(run)["mtu"] == 1460
    assert faults(run) == []


def test_the_subnet_of_the_inventory_stays():
    options = configure_gwbridge(server({}, swarm_gwbridge={"subnet": "172.31.240.0/24"}))
    assert options["mtu"] == 1460
    assert options["subnets"] == [{"subnet": "172.31.240.0/24"}]


def test_the_mtu_of_the_inventory_stays():
    assert configure_gwbridge(server({}, swarm_gwbridge={"mtu": 1500}))["mtu"] == 1500
    assert faults(server(DOCKERS, "manager", swarm_gwbridge={"mtu": 1500})) == []


@pytest.mark.parametrize(
    "run",
    [server({"ens4": 1500}), server({"ens4": 9001}), server({"docker_gwbridge": 1460}, "manager"), server({}, engine="", tags=["host"])],
    ids=["1500", "jumbo frames", "the second run", "Docker is not installed in this run"],
)
def test_nothing_to_do(run):
    assert configure_gwbridge(run) is None
    assert faults(run) == []


@pytest.mark.parametrize(
    "run",
    [server(DOCKERS, "manager"), server(DOCKERS, "manager", host_gwbridge_replace="drained"), server({**DOCKERS, "veth1": 1500})],
    ids=["a member", "also if the role may drain it", "containers can be connected"],
)
def test_a_bridge_in_use_gets_a_fault_and_no_step(run):
    assert configure_gwbridge(run) is None
    (fault,) = faults(run)
    assert "docker_gwbridge has an MTU of 1500, but the default route has only 1460" in fault
    assert "Set `mtu: 1460` in `swarm_gwbridge`" in fault


@pytest.mark.parametrize(("role", "others"), [("manager", {}), ("", {"veth1": 1500})])
def test_that_is_also_true_if_its_interface_has_another_name(role, others):
    run = server({"br-0123456789ab": 1500, **others}, role)
    run.info["addresses"]["networks"] = [{"name": "docker_gwbridge", "interface": "br-0123456789ab", "subnets": []}]
    assert configure_gwbridge(run) is None
    assert "docker_gwbridge has an MTU of 1500" in faults(run)[0]
