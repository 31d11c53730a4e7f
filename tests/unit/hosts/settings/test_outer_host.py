# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module host on a host that is a container."""

from dataclasses import replace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.files import SYSCTL_FILE
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.model import FEATURES, Desired, FeatureError
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.observed import Observed
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.outer_host import OuterHost
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.plan import plan_host
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.read import full_neighbors
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.sysctl import canonical

FORWARDS = {"net/ipv4/ip_forward": "1"}
SWARM = Desired(present=True, encrypted=True, nodes=3)
CONTAINER = Observed(
    "6.8.0",
    features=dict.fromkeys(feature.name for feature in FEATURES),
    parameters={**FORWARDS, "net/bridge/bridge-nf-call-iptables": "1"},
    outer=OuterHost(read_only=frozenset({"net/core/rmem_max"})),
)
SHARED = ["vm.max_map_count", "fs.file-max", "user.max_inotify_watches", "net.core.rmem_max", "net.netfilter.nf_conntrack_max"]


def requesting(name: str, current: str | None) -> tuple[Desired, Observed]:
    key = canonical(name)
    parameters = {**CONTAINER.parameters, key: current} if current else CONTAINER.parameters
    return replace(SWARM, sysctls={key: "9"}), replace(CONTAINER, parameters=parameters)


def test_an_outer_host_that_lacks_nothing_is_not_named() -> None:
    plan = plan_host(SWARM, CONTAINER)
    assert (plan.problems, plan.warnings) == ((), ())
    assert "gc_thresh" not in plan.after.files[SYSCTL_FILE]


@pytest.mark.parametrize(("name", "current"), [*((name, "1") for name in SHARED), ("net.core.netdev_max_backlog", None)])
def test_a_shared_parameter_is_set_neither_now_nor_at_the_next_start(name: str, current: str | None) -> None:
    desired, found = requesting(name, current)
    plan = plan_host(desired, replace(found, files={SYSCTL_FILE: f"{name} = 9\n"}))
    assert plan.problems == ()
    assert plan.after.parameters == found.parameters
    assert name not in plan.after.files[SYSCTL_FILE]
    (warning,) = plan.warnings
    assert f"`sysctl -w {name}=9` on the outer host" in warning


@pytest.mark.parametrize("name", SHARED)
def test_a_shared_parameter_with_the_requested_value_is_not_named(name: str) -> None:
    plan = plan_host(*requesting(name, "9"))
    assert plan.warnings == ()
    assert name not in plan.after.files[SYSCTL_FILE]


@pytest.mark.parametrize("name", ["net.core.somaxconn", "kernel.shmmax", "fs.mqueue.msg_max"])
def test_a_parameter_of_the_container_is_set(name: str) -> None:
    plan = plan_host(*requesting(name, "1"))
    assert plan.after.parameters[canonical(name)] == "9"
    assert plan.warnings == ()


def test_a_mistyped_parameter_is_refused() -> None:
    (problem,) = plan_host(*requesting("vm.swapiness", None)).problems
    assert "no such parameter" in problem.reason


def test_all_missing_modules_are_one_problem() -> None:
    features = {**CONTAINER.features, "vxlan": FeatureError("Unknown device type")}
    (problem,) = plan_host(SWARM, replace(CONTAINER, features=features, parameters=FORWARDS)).problems
    assert "`modprobe --all vxlan br_netfilter` on the outer host" in problem.fix


def test_each_feature_has_its_modules() -> None:
    features = dict.fromkeys(CONTAINER.features, FeatureError("not supported"))
    assert len(plan_host(SWARM, replace(CONTAINER, features=features)).problems) == 1


def test_the_plan_shows_what_br_netfilter_does_to_the_outer_host() -> None:
    plan = plan_host(SWARM, replace(CONTAINER, parameters=FORWARDS, loadable=frozenset({"br_netfilter"})))
    assert plan.problems == ()
    assert "outer host" in plan.steps[0].impact


def test_an_outer_host_that_does_not_forward_is_named() -> None:
    (warning,) = plan_host(SWARM, replace(CONTAINER, outer=OuterHost(forwards=False))).warnings
    assert "`sysctl -w net.ipv4.ip_forward=1`" in warning


@pytest.mark.parametrize(("size", "overflows", "is_named"), [(1024, 0, False), (1024, 7, True), (65536, 7, False)])
def test_the_neighbor_table_is_named_from_its_overflow_until_it_is_larger(size: int, overflows: int, is_named: bool) -> None:
    table = f"inet arp_cache\n thresh1 128 thresh2 512 thresh3 {size} gc_int 30000\n forced_gc_runs 9 table_fulls {overflows}\n"
    plan = plan_host(SWARM, replace(CONTAINER, outer=OuterHost(full_neighbors=full_neighbors(table))))
    assert ("gc_thresh3=65536" in "".join(plan.warnings)) == is_named
