# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The installation of the guard, and what it repairs. tests/integration/test_guard.py has the real events."""

from __future__ import annotations

import copy
import subprocess
import sys
from contextlib import nullcontext
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall import apply_guard_encryption, guard
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply import FirewallWork
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply_guard import Schedule, repair
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply_guard_encryption import Encryption, Networks
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply_guard_setup import program_files
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.read_lost_rules import StoredRules
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.read_overlays import Network, Overlay
from ansible_collections.meshwork.swarm.plugins.module_utils._kernel import netfilter, netlink

PUBLISHED = [{"port": "8080-8089", "protocol": "tcp", "sources": ["198.51.100.0/24", "peers"]}]
OF_DOCKER = {4: (Path(__file__).parents[1] / "doctor/recorded/engine-29.7/node1.iptables").read_text()}
BACK, PLAIN = (Overlay(f"1-{name}", name, frozenset({4099}), False) for name in ("aaa", "bbb"))


def planned(host: Any, options: dict[str, Any], **changes: Any) -> Any:
    work = FirewallWork({**options, "published": PUBLISHED, **changes}, host)
    plan = work.plan(work.read())
    assert plan.problems == () and work.plan(plan.after).steps == ()
    return plan


def apply(host: Any, options: dict[str, Any], **changes: Any) -> None:
    for step in planned(host, options, **changes).steps:
        host.do(step.call)


def flush(host: Any) -> None:
    host.tables = {family: type(tables)() for family, tables in host.tables.items()}


def repaired(host: Any) -> list[str]:
    lines = list(repair(host, Encryption(host, can_mark=True)))
    assert StoredRules(host).repairs() == []
    return lines


@pytest.fixture
def guarded(host: Any, options: dict[str, Any]) -> Any:
    apply(host, options, keep_rules=True)
    host.paths.add(guard.RUNNING)
    return host


def test_an_upgrade_installs_the_guard_and_changes_no_rule(host: Any, options: dict[str, Any]) -> None:
    apply(host, options)
    (step,) = planned(host, options, keep_rules=True, confirm_within=60).steps
    assert step.description.startswith("install meshwork-swarm-guard") and not step.impact


def test_a_guard_stays_until_it_is_turned_off(guarded: Any, options: dict[str, Any]) -> None:
    assert planned(guarded, options, keep_rules=True).steps == planned(guarded, options).steps == ()
    for change in ({"keep_rules": False}, {"keep_rules": True, "state": "absent"}):
        assert planned(guarded, options, **change).steps[0].description == "stop and remove meshwork-swarm-guard"
    guarded.paths.remove(guard.RUNNING)
    assert planned(guarded, options, keep_rules=True).steps[0].description.startswith("start ")


def test_a_host_without_nf_tables_or_systemd_gets_a_warning(guarded: Any, new_host: Any, options: dict[str, Any]) -> None:
    guarded.paths.add(guard.NO_MARKS)
    assert planned(guarded, options, keep_rules=True).warnings == (guard.NO_MARKS_WARNING,)
    other = new_host()
    other.paths.remove("/run/systemd/system")
    assert planned(other, options, keep_rules=True, persistent=False).warnings == (guard.NO_SYSTEMD_WARNING,)


@pytest.mark.parametrize(
    ("text", "warnings"),
    [
        ("#!/usr/sbin/nft -f\n\nflush ruleset\n", 1),
        ("# flush ruleset\n", 0),
        ("table inet filter { chain input { type filter hook input priority 0; policy drop; } }", 1),
        ("table inet filter { chain input { type filter hook input priority 0; } } # drop", 0),
    ],
)
def test_a_configuration_that_flushes_or_blocks_later_gets_a_warning(host: Any, options: dict[str, Any], text: str, warnings: int) -> None:
    host.programs.add("nft")
    host.paths.add("/etc/systemd/system/sysinit.target.wants/nftables.service")
    host.files["/etc/nftables.conf"] = text
    assert len(planned(host, options).warnings) == warnings


def test_the_copy_of_the_program_needs_only_the_standard_library(tmp_path: Path) -> None:
    for path, text in program_files().items():
        file = tmp_path / Path(path).relative_to(guard.FOLDER)
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
    subprocess.run([sys.executable, "-BES", "-c", "import meshwork_guard._firewall.apply_guard"], cwd=tmp_path, check=True, timeout=60)


def test_the_rules_return_before_those_of_a_script(guarded: Any, options: dict[str, Any]) -> None:
    flush(guarded)
    guarded.sets.clear()
    guarded.tables[4].chains["INPUT"] = ["-p tcp --dport 22 -j ACCEPT", "-j DROP"]
    assert "restored the rules of the swarm in iptables (IPv6)" in repaired(guarded)
    assert guarded.tables[4].chains["INPUT"][1:] == ["-p tcp --dport 22 -j ACCEPT", "-j DROP"]
    assert planned(guarded, options).steps == ()


def test_what_an_administrator_has_added_stays(guarded: Any) -> None:
    guarded.sets["meshwork-swarm-4"][1].append("10.9.0.99")
    guarded.tables[4].chains["INPUT"].insert(0, "-j DROP")
    guarded.tables[4].chains["MESHWORK-SWARM"].insert(0, "-s 10.9.0.98 -j ACCEPT")
    assert repaired(guarded) == []
    flush(guarded)
    assert repaired(guarded) and "10.9.0.99" in guarded.sets["meshwork-swarm-4"][1]


def test_saved_rules_of_an_earlier_run_do_not_admit_a_removed_client(guarded: Any, options: dict[str, Any]) -> None:
    saved = copy.deepcopy(guarded.tables)
    apply(guarded, options, published=[{**PUBLISHED[0], "sources": ["peers"]}])
    guarded.tables = saved
    assert repaired(guarded) and "198.51.100" not in guarded.tables[4].save()


def test_removed_rules_do_not_return(host: Any, options: dict[str, Any]) -> None:
    apply(host, options)
    apply(host, options, state="absent")
    assert repaired(host) == []


def test_the_ports_stay_closed_while_firewalld_has_no_rules(host: Any, options: dict[str, Any], monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(netlink, "nftables_chains", list)
    firewalld = host.start_firewalld()
    apply(host, options)
    assert repaired(host) and firewalld.reloads == 1
    rules = host.tables[4].mangle["MESHWORK-GUARD"]
    assert {rule.split()[5] for rule in rules if rule.endswith("DROP")} == {"2377", "4789", "7946", "8080:8089"}
    assert {rule.split()[1] for rule in rules if rule.endswith("RETURN") and "2377" in rule} == {"10.9.0.11/32", "10.9.0.12/32"}
    apply(host, options, state="absent")
    assert repaired(host) and "MESHWORK-GUARD" not in host.tables[4].mangle


@pytest.mark.parametrize(
    ("fingerprints", "checks"),
    [("aaaaaaa", [1]), ("aabcdeeee", [1, 6]), ("aabcdefghijklm", [1, 7, 13])],
    ids=["idle", "a script", "never quiet"],
)
def test_a_check_waits_for_a_script_but_not_forever(fingerprints: str, checks: list[int]) -> None:
    schedule, made = Schedule(), []
    for tick, fingerprint in enumerate(fingerprints):
        if schedule.is_due(fingerprint, tick / 2):
            schedule.checked(True, tick / 2)
            made.append(tick)
    assert made == checks


@pytest.mark.parametrize("can_mark", [True, False], ids=["nf_tables", "no nf_tables"])
def test_only_an_encrypted_network_in_use_gets_rules(host: Any, monkeypatch: pytest.MonkeyPatch, can_mark: bool) -> None:
    overlays, tables, written = [BACK], [], []
    monkeypatch.setattr(apply_guard_encryption, "read_overlays", overlays.copy)
    monkeypatch.setattr(apply_guard_encryption, "has_namespace", lambda name: name == overlays[0].namespace)
    monkeypatch.setattr(apply_guard_encryption, "in_namespace", nullcontext)
    monkeypatch.setattr(netfilter, "mark_bridged", lambda *rule: tables.append(rule))
    host.output = lambda command: written.extend(line for line in command.stdin.splitlines() if line.startswith("-"))
    encryption = Encryption(host, can_mark)
    encryption.networks.known = [Network("aaa1", "back", True), Network("bbb1", "plain", False)]
    list(encryption.mark())
    assert list(encryption.restore(OF_DOCKER)) == []
    assert list(encryption.restore({4: ""}))
    assert sorted(written) == sorted(f"-I{line[2:]}" for line in OF_DOCKER[4].splitlines() if "bpf" in line)

    overlays[0] = PLAIN
    assert list(encryption.mark()) == [] and len(tables) == can_mark
    assert list(encryption.restore(OF_DOCKER)) and [line[:2] for line in written[2:]] == ["-D", "-D"]
    assert list(encryption.restore({4: ""})) == []


def test_the_guard_does_not_wake_a_stopped_docker(host: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(apply_guard_encryption, "read_networks", lambda: [Network("aaa1", "back", True)])
    networks = Networks(host)
    networks.learn([BACK])
    assert (host.commands, networks.known) == (["systemctl is-active docker.service"], [])
