# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role prune, with the real modules."""

from typing import Any

from plays.scenarios import TREE, Stage, play_scenario
from plays.test_harmless_plays import play, pytestmark, role  # noqa: F401

WEB = {"name": "web", "image": "web:1"}


def prune_after_a_move(stage: Stage) -> list[Any]:
    before = {
        "swarm_networks": [{"name": name} for name in ("front", "back", "jobs")],
        "swarm_services": [{**WEB, "networks": ["back"]}, {"name": "old", "image": "old:1", "networks": ["jobs"]}],
    }
    after = {
        "swarm_networks": [{"name": "front"}, {"name": "back", "state": "absent"}],
        "swarm_services": [{**WEB, "networks": ["front"]}],
        "swarm_exclusive": True,
        "swarm_prune_follows": True,
    }
    found = []
    with stage.hosts(workers=()):
        stage.prepare("site", before, "--tags", "cluster,networks,services", "--skip-tags", "firewall")
        engine = stage.swarm.engines["node1"]
        for arguments in (["--check"], []):
            ended = stage.play(play(role("networks"), role("services"), role("prune")), after, *arguments)
            names = {network["Name"] for network in engine.get("/networks")} | {each["Spec"]["Name"] for each in engine.get("/services")}
            found.append((ended, names & {"front", "back", "jobs", "web", "old"}))
    return found


def test_the_last_role_removes_services_and_then_their_networks() -> None:
    (checked, unchanged), (applied, left) = play_scenario(TREE, prune_after_a_move)

    assert (checked.returncode, len(unchanged)) == (0, 5), checked.output
    assert (applied.returncode, left) == (0, {"front", "web"}), applied.output
    for removed in ("service old", "overlay network back", "overlay network jobs"):
        assert f"would remove {removed}" in checked.output, checked.output
        assert f"node1: remove {removed}" in applied.output, applied.output
