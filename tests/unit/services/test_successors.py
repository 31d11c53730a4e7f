# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Before a task stops, the plan knows that the next one can start."""

from typing import Any

import pytest
from fakes.engine import FakeEngine
from fakes.module import Runner
from fakes.refusal import Refusal

from .test_data_rule import NEW_ENV, START_FIRST, Swarm, on

WEB = {"name": "web", "image": "shop/web:1"}
NEXT = WEB | {"image": "shop/web:2"}


@pytest.fixture
def swarm(run_module: Runner) -> Swarm:
    return Swarm(run_module)


def describe(swarm: Swarm, hostname: str, **description: Any) -> None:
    swarm.engine.managed().nodes[swarm.node(hostname)]["Description"].update(description)


@pytest.mark.parametrize(
    ("entry", "reservations", "expected"),
    [
        (WEB, {"memory": "16G"}, "reservations.memory is 16384 MiB, but node3 has 3072"),
        (WEB, {"cpus": 2.5}, "reservations.cpus is 2.5 CPUs, but node3 has 2"),
        (WEB | on("node1"), {"memory": "2G"}, "node1 has 1024"),
        (WEB | {"mode": "global"}, {"memory": "2G"}, "cannot start on node1:"),
        (WEB, {"memory": "3G", "cpus": 2}, ""),
        (WEB | {"replicas": 0}, {"memory": "16G"}, ""),
    ],
)
def test_reservation(swarm: Swarm, entry: dict[str, Any], reservations: dict[str, Any], expected: str) -> None:
    for number in (1, 2, 3):
        describe(swarm, f"node{number}", Resources={"MemoryBytes": number << 30, "NanoCPUs": 2 * 10**9})
    swarm.create(entry)
    outcome = swarm.deploy(entry | {"reservations": reservations})
    assert outcome.startswith("refused" if expected else "silent") and expected in outcome, outcome


def volume(name: str, **options: Any) -> dict[str, Any]:
    return {"mounts": [{"source": name, "target": "/data", "read_only": True, **options}]}


@pytest.mark.parametrize("exists", [False, True])
@pytest.mark.parametrize(
    ("change", "kind"),
    [
        *((volume(name), "refused") for name in ("d", "_data", "my data", "shop/data", "shop/{{.Task.Slot}}")),
        (volume("d", volume_options={"driver": "local"}), "refused"),
        (volume("d") | {"mode": "replicated", "replicas": 0}, "refused"),
        *((volume(name), "silent") for name in ("", "db", "d{{.Task.Slot}}", "{{ .Service.Name }}")),
        (volume("server/share", volume_options={"driver": "nfs"}), "silent"),
    ],
)
def test_name_of_a_volume(swarm: Swarm, exists: bool, change: dict[str, Any], kind: str) -> None:
    if exists:
        swarm.create(WEB)
    outcome = swarm.deploy(WEB | change)
    assert outcome.startswith(kind), outcome
    assert ("cannot create a local volume" in outcome) == (kind != "silent")


def test_a_plugin_can_have_a_volume_with_any_name(swarm: Swarm) -> None:
    describe(swarm, "node2", Engine={"EngineVersion": "20.10.24", "Plugins": [{"Type": "Volume", "Name": "nfs"}]})
    assert swarm.deploy(WEB | volume("server/share")).startswith("warned")
    assert swarm.deploy(WEB | volume("server/share") | NEW_ENV) == "silent"


def test_the_plugins_of_a_new_swarm_are_not_known(run_module: Runner) -> None:
    result = run_module("services", FakeEngine(), {"services": [WEB | volume("server/share")]}, check=True)
    assert not result["failed"], result["msg"]
    assert "cannot create a local volume" in " ".join(run_module.warnings)


@pytest.mark.parametrize(
    ("old", "new", "kind"),
    [
        (["amd64"], ["arm64", "unknown"], "refused"),
        ([], ["arm64"], "refused"),
        (["amd64"], ["amd64", "arm64"], "silent"),
        (["amd64"], ["386"], "silent"),
        (["amd64"], [], "silent"),
        pytest.param(["arm64"], ["arm64"], "silent", id="emulated"),
    ],
)
def test_architecture(swarm: Swarm, old: list[str], new: list[str], kind: str) -> None:
    swarm.engine.distribution.architectures = {"shop/web:1": old, "shop/web:2": new}
    swarm.create(WEB | {"check_image": False})
    assert swarm.deploy(NEXT).startswith(kind)


def test_architecture_of_some_nodes(swarm: Swarm) -> None:
    describe(swarm, "node3", Platform={"Architecture": "aarch64", "OS": "linux"})
    swarm.engine.distribution.architectures = {"shop/web:1": ["amd64"]}
    outcome = swarm.deploy(WEB)
    assert outcome.startswith("refused") and "cannot start on node3." in outcome
    assert swarm.deploy(WEB | on("node3")).startswith("refused")
    assert swarm.deploy(WEB | NEW_ENV | {"placement": {"constraints": ["node.platform.arch != aarch64"]}}) == "silent"


@pytest.mark.parametrize("error", [Refusal(429, "slow down"), Refusal(500, "toomanyrequests: You have reached your pull rate limit")])
@pytest.mark.parametrize(
    ("change", "kind"),
    [(NEXT, "refused"), (NEXT | START_FIRST, "warned"), (NEXT | {"check_image": False}, "silent"), (WEB | NEW_ENV, "silent")],
)
def test_rate_limit(swarm: Swarm, error: Refusal, change: dict[str, Any], kind: str) -> None:
    swarm.engine.distribution.builds["shop/web:1"] = "one"
    swarm.create(WEB | on("node2"))
    swarm.engine.distribution.error = error
    outcome = swarm.deploy(change)
    assert outcome.startswith(kind) and ("rate limit of docker.io" in outcome) == (kind != "silent"), outcome
