# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the role mend does with a finding. The tasks are real, the modules only log their options."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.model import Membership, show_membership

Play = Callable[..., tuple[list[str], str]]
MEND = [{"ansible.builtin.include_role": {"name": "meshwork.swarm.mend"}}]
REPAIR = {"commands": [["ip", "link", "set", "eth9", "up"]], "undo": [["ip", "link", "set", "eth9", "down"]]}
HOST = {"clock": 1.0, "clock_offset": 0.0, "address_here": True, "address_interface": "", "manager_addr": "", "manager_addr_here": None}
NODE = {"id": "a1", "hostname": "one", "address": "10.0.0.1", "role": "manager", "state": "ready", "reachability": "reachable"}
MANAGER = Membership("active", "a1", "10.0.0.1", "c1", True, hostname="one", managers=(("a1", "10.0.0.1:2377"),))


@pytest.fixture(autouse=True)
def stable_tasks(tmp_path: Path) -> None:
    """The wait for the tasks ends at once."""
    modules = tmp_path / "ansible_collections" / "meshwork" / "swarm" / "plugins" / "modules"
    modules.mkdir(parents=True, exist_ok=True)


def answers(identity: str, may_interrupt: bool = True) -> dict[str, Any]:
    """Each diagnosis has the same finding, so the repair does not help."""
    finding = {"id": identity, "host": "one", "subject": "eth9", "fix": "Set eth9 up", "repair": REPAIR, "may_interrupt": may_interrupt}
    return {
        "findings": [finding],
        "confirmed": True,
        "send": False,
        "membership": show_membership(MANAGER),
        "host": {**HOST, "certificate": None},
        "nodes": [{**NODE, "availability": "active", "leader": True, "labels": {}}],
        "member": True,
        "saved_availability": "",
        "saved_node_id": "",
        **dict.fromkeys(("networks", "services", "tasks", "results"), ()),
    }


def test_a_repair_that_does_not_help_is_reverted(play: Play) -> None:
    done, output = play(MEND, answers("F63"), cluster_managers_group="swarm")
    repairs = [line for line in done if line.startswith("_repair ")]
    assert len(repairs) == 2, output
    assert '"eth9", "up"' in repairs[0]
    assert '"eth9", "down"' in repairs[1]
    assert "F63 one: eth9: Set eth9 up" in " ".join(output.split())
    assert "failed=1" in output


def test_a_repair_that_failed_is_not_reverted_twice(play: Play) -> None:
    """The module has reverted it. A rule that is inserted twice would stay after the next repair."""
    failure = "F63 one: eth9: `ip link set eth9 up` failed (status 1): no output"
    done, output = play(MEND, {**answers("F63"), "failures": [failure]}, cluster_managers_group="swarm")
    assert len([line for line in done if line.startswith("_repair ")]) == 1, output
    assert failure in " ".join(output.split())


def test_docker_restarts_only_if_it_can_help_and_is_allowed(play: Play, tmp_path: Path) -> None:
    """F105 is about state that dockerd creates when it starts, F63 is not."""
    options = {"cluster_managers_group": "swarm", "mend_allow_interruption": True}
    restarts = {
        (identity, method): "restart the Engine" in play(MEND, answers(identity), **options, mend_restart=method)[1]
        for identity, method in (("F105", "direct"), ("F105", "never"), ("F63", "direct"))
    }
    assert restarts == {("F105", "direct"): True, ("F105", "never"): False, ("F63", "direct"): False}
    assert (tmp_path / "unrepaired").read_text().splitlines() == ["mend", *['mend faults=["F105: eth9"]'] * 2]


def test_docker_does_not_restart_if_no_test_fails_on_its_node(play: Play) -> None:
    answer = answers("F21", may_interrupt=False)
    answer["findings"][0]["repair"] = {"commands": [], "undo": []}
    options = {"cluster_managers_group": "swarm", "mend_allow_interruption": True, "mend_restart": "direct"}
    done, output = play(MEND, answer, **options)
    assert "restart the Engine" not in output
    assert any(line.startswith("_probe") for line in done), output
    lost = {"test": "vip", "subject": "web", "from": "one", "to": "", "ok": False, "skipped": False, "detail": "no answer"}
    assert "restart the Engine" in play(MEND, {**answer, "results": [lost]}, **options)[1]


def test_a_restart_counts_as_tried_also_if_the_node_does_not_return(play: Play, tmp_path: Path) -> None:
    options = {"cluster_managers_group": "swarm", "mend_allow_interruption": True, "mend_restart": "direct"}
    output = play(MEND, {**answers("F105"), "lacks_mesh": True, "problems": ["the node is down"]}, **options)[1]
    assert "failed=1" in output
    assert (tmp_path / "unrepaired").read_text().splitlines() == ["mend", 'mend faults=["F105: eth9"]']


def test_check_mode_only_shows_the_plan(play: Play) -> None:
    done, output = play(MEND, answers("F105"), check=True, cluster_managers_group="swarm")
    # the first call of diagnosis looks for checks
    assert done == ["_evidence", "_diagnosis", "_diagnosis"]
    assert "F105 one: eth9: run 1 command" in output
    assert "failed=0" in output
