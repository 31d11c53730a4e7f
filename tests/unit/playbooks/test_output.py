# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a user reads if the ansible.cfg of Get started hides the tasks."""

import re

import pytest

from .conftest import CHANGED, CHECKOUT, Node
from .test_comparison import WEB, successful_work  # noqa: F401 - a fixture

NODES = {"m1": Node("manager"), "w1": Node()}


@pytest.fixture(autouse=True)
def quiet(monkeypatch):
    for name, value in re.findall(r"^(display_\w+) = (\w+)$", (CHECKOUT / "docs/start/get-started.md").read_text(), re.MULTILINE):
        monkeypatch.setenv(f"ANSIBLE_{name.upper()}", value)


@pytest.mark.parametrize("command", ["site", "service -e service=web"])
def test_a_release_prints_at_most_12_lines(play, command):
    playbook, *arguments = command.split()
    nodes = {**NODES, "m1": Node("manager", results={"services": {"changed": True}})}
    done = play(playbook, nodes, *arguments, plans={"*": {"*": {}, "services": CHANGED}}, **WEB)
    printed, recap, _counts = done.output.partition("\nPLAY RECAP")
    assert (done.returncode, bool(recap), "changed: [m1]" in printed, "included:" in printed) == (0, True, True, False), done.output
    assert len(printed.splitlines()) <= 12, done.output


@pytest.mark.parametrize(
    ("command", "result"),
    [
        ("site --tags services", "Applied the plan for the swarm"),
        ("service -e service=web", "Applied the plan for service web"),
        ("scale -e scale_services=web=2", "Scaled web to 2."),
        ("rebalance", "Moved the tasks"),
        ("readdress", "No node was moved."),
        ("reboot -e reboot_node=w1", "Rebooted w1."),
        ("upgrade --check -e swarm_allow_interruption=true", "Nothing was changed, because of --check."),
        ("remove_node -e removal_node=w1", "Removed w1 from the swarm."),
        ("remove_node -e removal_node=w1", "The firewall rules and their guard stay on its host"),
        ("backup -e backup_node=m1 -e backup_encrypt=false -e swarm_allow_interruption=true", "contains the state of swarm swarm1"),
        ("reset", "These hosts are in no swarm: m1, w1."),
    ],
)
def test_a_playbook_ends_with_its_result(play, command, result):
    playbook, *arguments = command.split()
    done = play(playbook, NODES, *arguments, listing={"services": []}, reset_confirmation="remove the swarm", **WEB)
    assert done.returncode == 0, done.output
    assert result in done.output.rpartition("TASK [")[2].partition("\nResult: ")[2], done.output


@pytest.mark.daily
def test_recover_has_one_line_for_each_lost_host_and_a_result(play):
    lost = Node("manager", up=False)
    nodes = {"m1": lost, "m2": Node("manager", leader=False, answering=[]), "m3": lost}
    done = play("recover", nodes, recover_node="m2", recover_confirmation="force a new cluster", recover_leader_timeout=0)
    assert (done.returncode, done.changes) == (0, [("m2", "cluster")]), done.output
    assert done.output.count("Connection refused") == 2 and "fatal" not in done.output
    assert "Result: m2 is the only manager" in done.output and "Left out: m1, m3" in done.output
    assert "ansible-playbook -i hosts.json meshwork.swarm.site" in done.output


@pytest.mark.parametrize(("limit", "status"), [("all", 0), ("w1", 2)])
def test_the_removal_of_a_lost_host_succeeds_only_if_it_was_done(play, limit, status):
    done = play("remove_node", {**NODES, "w1": Node(up=False)}, "--limit", limit, removal_node="w1")
    assert (done.returncode, bool(done.of("nodes"))) == (status, not status), done.output
    assert done.output.count("Connection refused") == 1


def test_an_error_appears_once_and_the_result_names_its_host(play):
    done = play("site", {**NODES, "w1": Node(refusing="host")}, "--tags", "host")
    assert done.returncode == 2 and done.output.count("The host has refused.") == 1 and "Origin:" not in done.output, done.output
    assert "Result: Not complete: the run has failed on w1." in done.output


def test_a_huge_approved_plan_is_refused_with_a_message(play, tmp_path):
    with (tmp_path / "plan.json").open("wb") as file:
        file.truncate(3 * 2**30)
    done = play("site", {"m1": Node("manager")}, site_approved_plan="plan.json")
    assert "The file is larger than 100 MiB" in done.text and done.changes == [], done.output


def test_a_backup_server_in_the_inventory_is_not_the_manager_of_the_backup(play):
    done = play(
        "backup", {"m1": Node("manager", variables={"backup_node": "nas"})}, "--check", swarm_allow_interruption=True, backup_encrypt=False
    )
    assert done.returncode == 0 and "m1 (manager, active): stop Docker" in done.text, done.output


def test_a_backup_that_nothing_would_encrypt_is_refused_before_the_drain(play):
    done = play("backup", {"m1": Node("manager")}, swarm_allow_interruption=True)
    assert done.returncode != 0 and "`-e backup_encrypt=false`" in done.text and done.changes == [], done.output


@pytest.mark.parametrize(("warnings", "ending"), [([], []), (["One.", "Two."], ["Warnings: 2, see above."])])
def test_a_site_with_nothing_to_do_counts_its_warnings(play, warnings, ending):
    done = play("site", {"m1": Node("manager")}, plans={"*": {"*": {}, "host": {"warnings": warnings}}})
    last_lines = done.output.partition("Nothing to do")[2].partition("\n\n")[0].splitlines()
    assert last_lines[1:] == ending, done.output
