# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""No playbook and no role acts on a part of the inventory. The table of ways has the deploys."""

import json
from pathlib import Path

import pytest
from fakes.playing import CHECKOUT

from .conftest import Node, Play

HOSTS = {"m1": Node("manager")}
REASON = "Ansible cannot parse this inventory file"
ROLES = ("cluster", "edge", "engine", "firewall", "floating", "host", "images", "nodes", "removal", "volume_backups", "volumes")


@pytest.fixture(autouse=True)
def broken_file(tmp_path: Path) -> None:
    (tmp_path / "teams").mkdir()
    (tmp_path / "teams/shop.yml").write_text("swarm: {vars: {apps: [{name: shop, image: app}]}")


def test_each_playbook_asks_for_the_check() -> None:
    assert [path.name for path in CHECKOUT.glob("playbooks/*.yml") if f"playbook='{path.stem}'" not in path.read_text()] == []


@pytest.mark.parametrize("playbook", ["edge", "validate"])
def test_a_playbook_stops_before_its_first_task(play: Play, playbook: str) -> None:
    done = play(playbook, HOSTS, "-i", "teams")
    assert (done.returncode, done.calls) == (2, [])
    assert REASON in done.text


def test_a_script_that_fails_only_once_stops_the_run(play: Play, tmp_path: Path) -> None:
    script = tmp_path / "cloud.sh"
    script.write_text("#!/bin/sh\nmkdir ran && exit 1\necho '{}'")
    script.chmod(0o755)
    done = play("site", HOSTS, "-i", str(script))
    assert (done.returncode, done.calls) == (2, [])
    assert "ran this file as an inventory script" in done.text


def test_a_diagnosis_continues_with_a_warning(play: Play) -> None:
    done = play("status", HOSTS, "-i", "teams")
    assert done.calls
    assert REASON in done.text


def test_a_role_runs_no_module(play: Play, tmp_path: Path) -> None:
    rescue = [{"debug": {"msg": "stopped"}}]
    tasks = [{"block": [{"include_role": {"name": f"meshwork.swarm.{role}"}}], "rescue": rescue} for role in ROLES]
    (tmp_path / "own.yml").write_text(json.dumps([{"hosts": "m1", "gather_facts": False, "tasks": tasks}]))
    done = play(str(tmp_path / "own.yml"), HOSTS, "-i", "teams", removal_node="w1")
    assert done.calls == []
    assert [role for role in ROLES if f"The role {role} has changed nothing." not in done.text] == []
