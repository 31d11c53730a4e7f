# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the inventory sets on hosts and nodes goes with its line, and the archive of the swarm is never in cleartext on the controller."""

import json
from typing import Any

import pytest

from plays.hosts import Swarm
from plays.scenarios import TREE, Stage, play_scenario
from plays.workload_engine import WorkloadEngine

pytestmark = [pytest.mark.playbook, pytest.mark.programs("unshare", "nsenter", "ip", "nft", "iptables-nft", "ipset")]
SWARM = {"swarm_settings": {"default_addr_pool": ["10.200.0.0/16"]}, "swarm_allow_interruption": True}
TAGS = ("--tags", "engine,nodes")


def delete_lines(stage: Stage) -> dict[str, Any]:
    Swarm.engine_type = WorkloadEngine
    with stage.hosts(workers=()):
        file = stage.swarm.folder / "node1/etc/docker/daemon.json"
        stage.prepare("site", {**SWARM, "swarm_labels": {"disk": "ssd"}, "engine_daemon": {"max-concurrent-downloads": 5}})
        (node,) = stage.swarm.engines["node1"].managed().nodes.values()
        node["Spec"]["Labels"]["theirs"] = "1"
        file.write_text(json.dumps({**json.loads(file.read_text()), "iptables": False}))
        emptied = {**SWARM, "swarm_labels": {}, "engine_daemon": {}}
        seen: dict[str, Any] = {"deleted": stage.play("site", emptied, *TAGS), "settings": json.loads(file.read_text())}
        (node,) = stage.swarm.engines["node1"].managed().nodes.values()
        seen["labels"] = node["Spec"]["Labels"]
        seen["role"] = stage.play([{"hosts": "swarm", "gather_facts": False, "roles": ["meshwork.swarm.engine"]}], SWARM)
        seen["mended"] = stage.play("site", {**SWARM, "engine_daemon": {"iptables": None}}, *TAGS)
        return {**seen, "again": stage.play("site", SWARM, *TAGS)}


def test_our_lines_go_and_a_setting_that_breaks_the_swarm_fails_until_it_is_gone() -> None:
    seen = play_scenario(TREE, delete_lines)
    assert seen["labels"] == {"theirs": "1"}
    assert seen["settings"] == {"log-opts": {"max-size": "20m", "max-file": "5"}, "iptables": False}
    for ended in (seen["deleted"], seen["role"]):
        assert ended.returncode != 0 and "iptables: null" in " ".join(ended.output.split()), ended.output[-1500:]
    assert seen["mended"].returncode == 0, seen["mended"].output[-1500:]
    assert seen["again"].returncode == 0 and "Nothing to do" in seen["again"].output, seen["again"].output[-1500:]


def back_up_and_restore(stage: Stage) -> tuple[bytes, list[Any]]:
    Swarm.engine_type = WorkloadEngine
    with stage.hosts(workers=()):
        stage.prepare("site", SWARM)
        stage.write("password", "test")
        variables, vault = {**SWARM, "backup_folder": str(stage.project / "archives")}, ("--vault-password-file", "password")
        stage.prepare("backup", variables, *vault)
        (archive,) = stage.project.glob("archives/*.tar.gz")
        leave = {"meshwork.swarm.membership": {"state": "left", "force": True}}
        stage.prepare([{"hosts": "swarm", "gather_facts": False, "tasks": [leave]}], SWARM)
        stage.prepare("restore", SWARM, "-e", f"restore_node=node1 restore_archive={archive}", "--check", *vault)
        return archive.read_bytes(), list(stage.swarm.folder.glob("node1/root/*.tar.gz*"))


@pytest.mark.daily
def test_restore_accepts_the_archive_in_the_vault() -> None:
    archive, on_host = play_scenario(TREE, back_up_and_restore)
    assert archive.startswith(b"$ANSIBLE_VAULT;") and not on_host
