# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Docker's rules for encrypted networks count by their effect: in the guard, in the module and in the doctor."""

from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import reconcile
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.work import Outcome
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_firewall import Swarm, read_firewall
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall import read_published_ports
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply import FirewallWork
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.encryption.docker_encryption import RuleKey
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.encryption.encryption_order import Tunnel, plan_corrections

RECORDED = (Path(__file__).parents[2] / "diagnosis/doctor/recorded/engine-29.7/node1.iptables").read_text()
DOCKER, DROP = (line.split(" ", 2)[2] for line in RECORDED.splitlines() if "bpf" in line)
SECOND = DOCKER.replace(" 4099,", " 4100,")
TUNNELS = [Tunnel("10.9.0.11", "10.9.0.12", "eth0"), Tunnel("10.9.0.11", "10.9.1.12", "eth0")]
SET = "-j MARK --set-xmark 0x2/0xffffffff"
MARK = f"-d 10.9.1.0/24 {SET}"
RESTORE, SAVE = (f"-j CONNMARK --{verb}-mark --nfmask 0xffffffff --ctmask 0xffffffff" for verb in ("restore", "save"))
MARKED = "-m mark ! --mark 0x0 -j ACCEPT"
UNKNOWN = f"-m set --match-set office dst {SET}"


def corrected(host: Any, lost: Any = None) -> None:
    for correction in plan_corrections(host.tables[4].save(), 4, TUNNELS, lost or {}):
        host.tables[4].restore(correction.lines, {})
    assert list(plan_corrections(host.tables[4].save(), 4, TUNNELS, {})) == []


@pytest.mark.parametrize(
    ("before", "after"),
    [
        ([DOCKER, MARK], [MARK, DOCKER]),
        ([DOCKER, SECOND, MARK, "-j ACCEPT"], [MARK, DOCKER, SECOND, "-j ACCEPT"]),
        ([DOCKER, DOCKER, MARK], [MARK, DOCKER]),
        ([DOCKER, f"-o eth0 {SET}"], [f"-o eth0 {SET}", DOCKER]),
        ([DOCKER, "-j shaping"], ["-j shaping", DOCKER]),
        ([DOCKER, UNKNOWN], [UNKNOWN, DOCKER]),
        ([DOCKER, RESTORE], [RESTORE, DOCKER]),
        ([MARK, "-d 10.9.0.0/16 -j RETURN", DOCKER], [MARK, DOCKER, "-d 10.9.0.0/16 -j RETURN"]),
        ([RESTORE, MARKED, MARK, SAVE, DOCKER], [RESTORE, DOCKER, MARKED, MARK, SAVE]),
    ],
    ids=["later mark", "final accept", "twice", "interface", "own chain", "ipset", "connmark", "earlier return", "two uplinks"],
)
def test_an_overruled_marking_rule_moves(host: Any, before: list[str], after: list[str]) -> None:
    host.tables[4].mangle |= {"OUTPUT": before, "shaping": [MARK]}
    corrected(host)
    assert host.tables[4].mangle["OUTPUT"] == after


@pytest.mark.parametrize(
    "harmless",
    [
        f"-d 192.0.2.0/24 {SET}",
        f"-p tcp {SET}",
        f"-o eth1 {SET}",
        f"-m mark --mark 0x0 {SET}",
        f"-m owner --uid-owner 1000 {SET}",
        "-j MARK --set-xmark 0x0/0xff000000",
        "-j CONNMARK --set-xmark 0x2/0xffffffff",
        "-j ACCEPT",
    ],
)
def test_a_later_rule_without_an_effect_moves_nothing(host: Any, harmless: str) -> None:
    host.tables[4].mangle["OUTPUT"] = [DOCKER, harmless]
    assert list(plan_corrections(host.tables[4].save(), 4, TUNNELS, {})) == []


def test_the_marking_rule_moves_before_a_goto_from_which_no_packet_returns(host: Any) -> None:
    host.tables[4].mangle |= {"OUTPUT": ["-p udp -g own", DOCKER], "own": ["-j LOG"]}
    corrected(host)
    assert host.tables[4].mangle["OUTPUT"] == [DOCKER, "-p udp -g own"]


def test_a_lost_rule_returns_after_the_mark_of_a_script(host: Any) -> None:
    host.tables[4].mangle["OUTPUT"] = [MARK]
    corrected(host, {RuleKey(4099, "mangle", 4): f"OUTPUT {DOCKER}"})
    assert host.tables[4].mangle["OUTPUT"] == [MARK, DOCKER]


@pytest.mark.parametrize(
    ("earlier", "moves"),
    [
        ("-p udp -j ACCEPT", True),
        ("-j own", True),
        ("-i lo -j ACCEPT", False),
        ("-p tcp -j own", False),
        ("-s 192.0.2.1/32 -j DROP", False),
    ],
)
def test_the_rule_against_cleartext_comes_before_each_one_that_accepts_it(host: Any, earlier: str, moves: bool) -> None:
    host.tables[4].chains |= {"INPUT": [earlier, DROP], "own": ["-s 10.9.0.0/16 -j ACCEPT"]}
    corrected(host)
    assert host.tables[4].chains["INPUT"] == ([DROP, earlier] if moves else [earlier, DROP])


@pytest.fixture
def node(host: Any, options: dict[str, Any], monkeypatch: pytest.MonkeyPatch) -> Any:
    monkeypatch.setattr(read_published_ports, "read_tunnels", lambda _family: TUNNELS)
    reconcile(FirewallWork(options, host), False, Outcome())
    return host


def test_the_module_moves_the_rule_without_a_restart_of_docker(node: Any, options: dict[str, Any]) -> None:
    node.tables[4].mangle["OUTPUT"] = [DOCKER, MARK]
    work = FirewallWork(options, node)
    (step,) = work.plan(work.read()).steps
    assert step.description.endswith(f"the rule of Docker that encrypts its packets, because `-t mangle -A OUTPUT {MARK}` overruled it")
    outcome = Outcome()
    reconcile(FirewallWork(options, node), False, outcome)
    assert node.tables[4].mangle["OUTPUT"] == [MARK, DOCKER]
    assert outcome.returned["missing_docker_rules"] == []


def test_the_module_fails_if_no_position_helps(node: Any, options: dict[str, Any]) -> None:
    node.tables[4].mangle |= {"OUTPUT": ["-j own", DOCKER], "own": [MARK, "-j ACCEPT"]}
    work = FirewallWork(options, node)
    plan = work.plan(work.read())
    assert plan.steps == ()
    assert str(plan.faults[0]).startswith(
        f"the network with VNI 4099: it can send cleartext without the tables of the guard: `-t mangle -A own {MARK}` overrules"
    )


@pytest.mark.parametrize(
    ("rules", "expected"),
    [
        ([MARK, DOCKER], {"marked": True}),
        ([], {"marked": False, "overruled": "", "number": 0}),
        ([DOCKER, MARK], {"marked": False, "overruled": f"-A OUTPUT {MARK}", "number": 0}),
        ([MARK, "-j ACCEPT", DOCKER], {"marked": False, "overruled": f"-A OUTPUT {MARK}", "number": 2}),
    ],
)
def test_the_evidence_has_the_rule_that_overrules(host: Any, rules: list[str], expected: dict[str, Any]) -> None:
    host.tables[4].mangle["OUTPUT"] = rules
    swarm = Swarm("10.9.0.11", "eth0", ["10.9.0.12", "10.9.1.12"], 4789, manager=True, encrypted=[4099])
    assert read_firewall(host, swarm, has_iptables=True)["encryption"] == {"4099": {**expected, "guarded": False}}


MAY_ACCEPT = "-m set --match-set lan dst -j ACCEPT"


@pytest.mark.parametrize("earlier", [MAY_ACCEPT, "-m length --length 0:100 -j RETURN", "-m time --weekdays Mon -g empty", "-j own"])
def test_the_marking_rule_moves_before_one_that_may_end_the_way(host: Any, earlier: str) -> None:
    host.tables[4].mangle |= {"OUTPUT": [earlier, DOCKER], "own": [MAY_ACCEPT], "empty": []}
    corrected(host)
    assert host.tables[4].mangle["OUTPUT"] == [DOCKER, earlier]


@pytest.mark.parametrize(
    "rules",
    [
        [MAY_ACCEPT, UNKNOWN, DOCKER],
        [DOCKER, MAY_ACCEPT],
        [MARK, DOCKER.replace("-m udp", "-m future --option -m udp")],
        [
            DOCKER.replace("-m udp", "-m owner ! --socket-exists -m udp"),
            "-p udp -m udp --dport 4789 -m owner --socket-exists -m mark --mark 0xd0c4e3 -j MARK --set-xmark 0x0/0xffffffff",
        ],
    ],
    ids=["no better position", "a later accept", "an unknown match of Docker", "Engine 29.8.2"],
)
def test_a_healthy_host_has_no_correction_and_no_finding(host: Any, rules: list[str]) -> None:
    host.tables[4].mangle["OUTPUT"] = rules
    assert list(plan_corrections(host.tables[4].save(), 4, TUNNELS, {})) == []
    host.programs.discard("ipset")
    swarm = Swarm("10.9.0.11", "eth0", ["10.9.0.12"], 4789, manager=True, encrypted=[4099])
    assert read_firewall(host, swarm, has_iptables=True)["encryption"]["4099"]["marked"]


def test_the_marking_rule_moves_behind_any_number_of_possible_marks(host: Any) -> None:
    classes = [f"-m set --match-set class{mark} dst -j MARK --set-xmark {mark:#x}/0xffffffff" for mark in range(1, 100)]
    host.tables[4].mangle["OUTPUT"] = [*classes, DOCKER, UNKNOWN]
    corrected(host)
    assert host.tables[4].mangle["OUTPUT"] == [*classes, UNKNOWN, DOCKER]
