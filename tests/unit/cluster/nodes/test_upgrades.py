# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbooks reboot and upgrade: their batches, the work of each host, and the versions that they refuse."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.commands import Finished
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.leftovers import plan_restart
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.model import held
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.offer import Offer, read_offer, simulation, upgrade
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.upgrade import Software, describe, plan_upgrade
from ansible_collections.meshwork.swarm.plugins.plugin_utils._members.engine_versions import broken_encryption
from ansible_collections.meshwork.swarm.plugins.plugin_utils._members.rolling_restart import EngineHost, plan_restarts
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.maintenance_role.turns import group
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.upgrade_role.tasks import batch_size

APT = """The following packages have been kept back:
  held-a held-b
Inst docker.io [26.1.5+dfsg1-9] (28.5.2+dfsg4-5 Debian:unstable [amd64]) []
Inst libc6:i386 (2.42-1 Debian:unstable [i386])
Conf docker.io (28.5.2+dfsg4-5 Debian:unstable [amd64])
Conf unpacked (1.0 Debian:unstable [all])
"""
DNF = """Upgrading:
 docker-ce          x86_64   3:29.1.3-1.el9   docker-ce-stable   22 M
   replacing docker-ce x86_64 3:28.5.1-1.el9  docker-ce-stable   20 M
Removing:
 kernel             x86_64   5.14.0-1.el9     @baseos             0
"""


def batches(size: int, managers: str = "active") -> list[str]:
    """Three managers, of which m leads, and four workers."""
    common = {"state": "ready", "reachability": "reachable"}
    nodes: list[dict[str, Any]] = [{**common, "id": at, "role": "manager", "availability": managers, "leader": at == "m"} for at in "mno"]
    nodes += [{**common, "id": at, "role": "worker", "availability": "active", "leader": False} for at in "wxyz"]
    hosts = [EngineHost(node["id"], "active", node["id"], node["role"] == "manager", "the reboot") for node in nodes]
    return ["".join(each.host for each in batch) for batch in group(plan_restarts(hosts, nodes).restarts, nodes, size)]


def test_workers_go_in_batches_and_the_leader_goes_last() -> None:
    assert batches(1) == [*"wxyznom"]
    assert batches(3) == ["wxy", "z", "n", "o", "m"]
    assert batches(9) == ["wxyz", "n", "o", "m"]


def test_a_node_remains_for_the_tasks_of_a_batch() -> None:
    assert batches(9, managers="drain") == ["wxy", "z", "n", "o", "m"]


@pytest.mark.parametrize(("value", "size"), [(1, 1), ("4", 4), ("25%", 2), ("1%", 1), ("100%", 10)])
def test_a_batch_is_a_number_or_a_share(value: object, size: int) -> None:
    assert batch_size("reboot_batch_size", value, 10) == size


@pytest.mark.parametrize("value", [0, -1, "0%", "101%", "half", 1.5, True, [1]])
def test_another_batch_size_is_refused(value: object) -> None:
    with pytest.raises(SwarmError, match=r"reboot_batch_size: .* Use a value such as"):
        batch_size("reboot_batch_size", value, 10)


@pytest.mark.parametrize(
    ("current", "new", "refused"),
    [
        ("26.1.5+dfsg1 26.1.5+dfsg1", "28.5.2 28.5.2", False),
        ("28.5.2 28.5.2", "29.2.1 29.2.1", False),
        ("28.5.2 28.5.2", "29.2.0 29.2.0", True),
        ("25.0.12 25.0.12", "25.0.13", True),
        ("29.1.3 29.1.3", "29.2.1 29.2.1", True),
        ("29.0.0 29.0.0", "29.1.3 29.1.3", False),
        ("29.1.3 28.5.2", "29.2.1", False),
        ("28.5.2", "29.1.3", False),
    ],
)
def test_an_upgrade_that_breaks_encrypted_networks_is_refused(current: str, new: str, refused: bool) -> None:
    nodes = [{"id": name, "hostname": name, "engine_version": version} for name, version in zip("ab", current.split(), strict=False)]
    assert bool(broken_encryption(nodes, dict(zip("ab", new.split(), strict=False)))) == refused


def test_the_simulations_of_apt_and_dnf_are_read() -> None:
    apt, dnf = read_offer("apt", Finished(0, APT, "")), read_offer("dnf", Finished(1, DNF, "Operation aborted."))
    assert (set(apt.packages), apt.kept, apt.engine_version) == ({"docker.io", "libc6", "unpacked"}, ("held-a", "held-b"), "28.5.2")
    assert (set(dnf.packages), dnf.error, dnf.engine_version) == ({"docker-ce"}, "", "29.1.3")
    assert read_offer("dnf", Finished(1, "", "Error: Unable to find a match")).error == "Error: Unable to find a match"


def test_a_pinned_engine_keeps_its_version_and_a_simulation_installs_nothing() -> None:
    others, engine = upgrade("dnf", None, {"docker-ce": "docker-ce-28.5.1"})
    assert "--exclude=docker-ce" in others.argv and engine.argv[-1] == "docker-ce-28.5.1"
    assert "--assumeyes" not in simulation(others).argv
    (apt,) = upgrade("apt", None, {"docker.io": "docker.io=26.*"})
    assert simulation(apt).argv[-2:] == ("docker.io=26.*", "--simulate")


@pytest.mark.parametrize(
    ("policy", "found", "work"),
    [
        ("needed", Software(), ""),
        ("needed", Software(Offer({"tzdata": "1"})), "upgrade 1 package (tzdata), reboot if they need it"),
        ("needed", Software(reboot_reason="the kernel 6.13"), "reboot for the kernel 6.13"),
        ("never", Software(reboot_reason="the kernel 6.13"), ""),
        ("needed", Software(outdated=("docker.service",)), "restart Docker, which runs an older version than the installed one"),
        ("always", Software(boot_id="1"), "reboot"),
        ("always", Software(boot_id="1", recorded="1"), "reboot"),
        ("always", Software(boot_id="2", recorded="1"), ""),
    ],
)
def test_a_host_gets_only_the_work_that_remains(policy: str, found: Software, work: str) -> None:
    assert describe(policy, found) == work


def test_a_host_on_which_docker_would_not_start_is_not_rebooted() -> None:
    (problem,) = plan_upgrade("always", (), Software(starts_at_boot=False)).problems
    assert "would not start after a reboot" in str(problem)


def test_leftovers_are_only_reported_if_docker_must_not_restart() -> None:
    kept = held("", [{"Id": "1", "Name": "front", "Scope": "swarm"}], [])
    assert plan_restart(kept, "membership")[0]
    steps, (problem,) = plan_restart(kept, "membership", allowed=False)
    assert steps == () and "With engine_restart: never" in str(problem)
