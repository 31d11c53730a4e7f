# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The playbook site in a CI system."""

import json
from pathlib import Path

from .conftest import CHANGED, Node, Play

SITE = {"m1": Node("manager")}
PLANS = {"*": {"*": {}, "host": CHANGED}}


def test_only_the_plan_of_a_failed_check_for_drift_is_applied(play: Play, tmp_path: Path) -> None:
    files = {"site_plan_path": "plan.json", "site_plan_markdown_path": "plan.md"}
    drift = play("site", SITE, "--check", plans=PLANS, site_fail_on_changes="true", **files)
    assert (drift.returncode, "Drift: the plan has changes" in drift.text) == (2, True), drift.output
    assert json.loads((tmp_path / "plan.json").read_text()) == {
        "format_version": 1,
        "status": "changes",
        "outcome": "not_applied",
        "changes": [{"role": "host", "where": ["m1"], "action": "update", "description": "apply what the inventory defines"}],
        "roles": ["host"],
        **{name: [] for name in ("problems", "faults", "warnings", "unplanned", "unlisted")},
    }
    assert "! m1: apply what the inventory defines" in (tmp_path / "plan.md").read_text()
    stale = play("site", SITE, plans={"*": {**PLANS["*"], "firewall": CHANGED}}, site_approved_plan="plan.json")
    assert (stale.returncode, stale.changes, "only in the new plan" in stale.text) == (2, [], True), stale.output
    assert play("site", SITE, plans=PLANS, site_approved_plan="plan.json").changes == [("m1", "host")]


def test_a_script_can_tell_an_applied_plan_from_one_that_was_not(play: Play, tmp_path: Path) -> None:
    def ended(manager: Node, *arguments: str) -> tuple[int, str, str, list[str]]:
        hosts = {"m1": Node("manager", up=False), "m2": manager, "m3": Node("manager")}
        services = [{"name": "web", "image": "web:1"}]
        done = play("site", hosts, "--tags", "services", *arguments, site_plan_path="plan.json", swarm_services=services)
        plan = json.loads((tmp_path / "plan.json").read_text())
        return done.returncode, plan["status"], plan["outcome"], plan["unplanned"]

    assert ended(Node("manager")) == (4, "unreachable", "applied", ["m1"])
    assert ended(Node("manager", refusing="services"))[1:] == ("error", "incomplete", ["m1"])
