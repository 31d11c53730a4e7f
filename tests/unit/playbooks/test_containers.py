# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The playbook site with standalone containers."""

import pytest

from . import conftest
from .conftest import CHANGED, Node, Play

MOVE = {"action": "connect", "source": "front", "target": "0-parallel-to-front", "containers": ["4f5ac0ffee01"], "cluster_info": {}}


def test_the_hosts_move_their_containers_and_the_run_ends_if_they_do_not(play: Play, monkeypatch: pytest.MonkeyPatch) -> None:
    answers = conftest.answers
    monkeypatch.setattr(conftest, "answers", lambda *arguments: {**answers(*arguments), "networks": {"_move": MOVE}})
    plans = {"*": {"*": {}}, "m1": {"networks": CHANGED}}
    done = play("site", {"m1": Node("manager"), "w1": Node()}, plans=plans, swarm_networks=[{"name": "front", "replace": "rolling"}])
    assert [module for _host, module in done.changes] == ["networks", "attachments", "attachments", "networks"], done.output
    assert done.of("attachments")["w1"]["_move"] == MOVE and done.of("networks")["m1"]["_container_nodes"] == ["id-m1", "id-w1"]
    assert done.returncode == 2 and "the hosts did not connect these containers: 4f5ac0ffee01" in done.text


@pytest.mark.parametrize("stack", [{}, {"failed": True, "msg": "The stack has failed."}], ids=["deployed", "failed"])
def test_the_ports_of_containers_are_judged_once_after_the_stacks(play: Play, stack: dict) -> None:
    later = {"_unjudged": ["client"], "_served": ["port 8901/tcp of container client"]}
    containers = [{"name": name, "image": "nginx:1.27"} for name in ("client", "other")]
    worker = Node(variables={"swarm_containers": containers}, results={"containers": {"_later": later}})
    nodes = {"m1": Node("manager", results={"stacks": stack}), "w1": worker}
    done = play("site", nodes, "--tags", "containers,stacks", swarm_stacks=[{"name": "late", "state": "absent"}])
    first, _stacks, last = calls = [call for call in done.calls if call.module in ("containers", "stacks")]
    assert [call.module for call in calls] == ["containers", "stacks", "containers"] and bool(done.returncode) == bool(stack), done.output
    assert first.options["_defers_ports"] and "_defers_ports" not in last.options
    assert [entry["name"] for entry in last.options["containers"]] == ["client"] and last.options["_served"] == later["_served"]
