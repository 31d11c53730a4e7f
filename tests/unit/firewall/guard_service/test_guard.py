# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The installation of the guard, and what it repairs. tests/integration/test_guard.py has the real events."""

import copy
import fcntl
import os
import subprocess
import sys
from contextlib import nullcontext
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.commands import Command, Finished
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.kernel import netlink, nf_tables
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall import apply_guard
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply import FirewallWork, build
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply_guard import Schedule, repair
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply_guard_setup import program_files
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.backends.apply_iptables_boot import WANTED_LINK
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.docker_copy.read_copy import Memory
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.docker_copy.user_chain import UserCopy
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.guard_service import (
    apply_guard_encryption,
    apply_guard_overlay_table,
    read_networks,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.guard_service.apply_guard_docker import DockerGuard
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.guard_service.apply_guard_encryption import Encryption
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.guard_service.apply_guard_lock import open_lock, try_lock
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.guard_service.read_lost_rules import StoredRules
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.guard_service.read_networks import Network, Networks
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.guard_service.read_overlays import Overlay, OverlayWatch
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.read_backend import firewall_hints
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.rules import guard

PUBLISHED = [{"port": "8080-8089", "protocol": "tcp", "sources": ["198.51.100.0/24", "peers"]}]
OF_DOCKER = {4: (Path(__file__).parents[2] / "diagnosis/doctor/recorded/engine-29.7/node1.iptables").read_text()}
NETWORKS = {"aaa": Network("back", True, frozenset({4099})), "bbb": Network("plain", False, frozenset({4099}))}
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
    lines = list(repair(host, Encryption(host, can_mark=True), DockerGuard(host)))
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


def enabling(plan: Any) -> list[str]:
    """The commands that enable a unit, without its name."""
    commands = [action.argv for step in plan.steps for action in step.call.actions if isinstance(action, Command)]
    return [" ".join(words[1:-1]) for words in commands if words[:2] == ("systemctl", "enable")]


def test_the_first_rules_and_the_guard_share_one_reload_of_systemd(host: Any, options: dict[str, Any]) -> None:
    assert enabling(planned(host, options, keep_rules=True)) == ["enable --no-reload", "enable --now"]


def test_the_guard_reloads_systemd_if_no_later_step_does(host: Any, options: dict[str, Any]) -> None:
    assert enabling(planned(host, options, keep_rules=True, persistent=False)) == ["enable"]


@pytest.mark.parametrize("path", [guard.UNIT_FILE, guard.WANTED_LINK, guard.RUNNING])
def test_a_guard_that_systemd_can_have_loaded_is_reloaded_before_its_start(host: Any, options: dict[str, Any], path: str) -> None:
    host.paths.add(path)
    assert enabling(planned(host, options, keep_rules=True)) == ["enable", "enable --now"]


def test_a_guard_stays_until_it_is_turned_off(guarded: Any, options: dict[str, Any]) -> None:
    assert planned(guarded, options, keep_rules=True).steps == planned(guarded, options).steps == ()
    for change in ({"keep_rules": False}, {"keep_rules": True, "state": "absent"}):
        assert planned(guarded, options, **change).steps[0].description == "stop and remove meshwork-swarm-guard"
    guarded.paths.remove(guard.RUNNING)
    assert planned(guarded, options, keep_rules=True).steps[0].description.startswith("start ")


def test_a_host_that_cannot_guard_an_encrypted_network_fails(guarded: Any, new_host: Any, options: dict[str, Any]) -> None:
    guarded.paths.add(guard.NO_MARKS)
    assert planned(guarded, options, keep_rules=True).faults == (guard.CANNOT_MARK,)
    assert planned(guarded, options, keep_rules=False).faults == planned(guarded, options, keep_rules=True, encrypted=False).faults == ()
    other = new_host()
    other.paths.remove("/run/systemd/system")
    assert planned(other, options, keep_rules=True, persistent=False).faults == (guard.NO_SYSTEMD,)
    assert planned(other, options, keep_rules=True, persistent=False, encrypted=False).warnings == (guard.NO_SYSTEMD_WARNING,)


def test_such_a_host_refuses_the_first_encrypted_network(guarded: Any, options: dict[str, Any]) -> None:
    apply(guarded, options, encrypted=False)
    guarded.paths.add(guard.NO_MARKS)
    work = FirewallWork({**options, "keep_rules": True}, guarded)
    assert work.plan(work.read()).problems == (guard.CANNOT_MARK,)
    assert planned(guarded, options, keep_rules=False).problems == ()


@pytest.mark.parametrize(
    ("text", "hints"),
    [
        ("#!/usr/sbin/nft -f\n\nflush ruleset\n", 1),
        ("# flush ruleset\n", 0),
        ("table inet filter { chain input { type filter hook input priority 0; policy drop; } }", 1),
        ("table inet filter { chain input { type filter hook input priority 0; } } # drop", 0),
    ],
)
def test_a_configuration_that_flushes_or_blocks_later_gets_a_hint(host: Any, options: dict[str, Any], text: str, hints: int) -> None:
    host.programs.add("nft")
    host.paths.add("/etc/systemd/system/sysinit.target.wants/nftables.service")
    host.files["/etc/nftables.conf"] = text
    assert (len(firewall_hints(host)), planned(host, options).warnings) == (hints, ())


def test_a_configuration_that_flushes_needs_no_hint_beside_the_guard(guarded: Any) -> None:
    guarded.programs.add("nft")
    guarded.paths.add("/etc/systemd/system/sysinit.target.wants/nftables.service")
    guarded.files["/etc/nftables.conf"] = "flush ruleset\n"
    assert firewall_hints(guarded) == ()


REFUSED = "-A DOCKER-USER -m set ! --match-set office src -j DROP"
UNLOADABLE = Memory(user=UserCopy({"DOCKER-USER": [REFUSED]}, is_lost=True, refused=REFUSED, error="Set office doesn't exist."))


def test_the_run_and_the_doctor_show_the_rule_that_keeps_the_ports_closed(guarded: Any, options: dict[str, Any]) -> None:
    guarded.files[guard.DOCKER_COPY[4]] = UNLOADABLE.text()
    (problem,) = planned(guarded, options).faults
    assert "DOCKER-USER" in problem.item and REFUSED in problem.reason and "load your rules" in problem.fix
    assert firewall_hints(guarded) == (str(problem),)
    assert planned(guarded, options, keep_rules=False).faults == ()


@pytest.mark.parametrize("is_mended", [False, True])
def test_a_run_lets_the_guard_check_closed_ports_first(guarded, options, monkeypatch, is_mended) -> None:
    def check(look: Any, *_arguments: Any) -> Any:
        if is_mended:
            guarded.files[guard.DOCKER_COPY[4]] = Memory().text()
        return look()

    guarded.files[guard.DOCKER_COPY[4]] = UNLOADABLE.text()
    monkeypatch.setattr(sys.modules[build.__module__], "look_until", check)
    assert len(planned(guarded, options, keep_rules=True).faults) == (not is_mended)


@pytest.mark.parametrize("change", [{"keep_rules": False}, {"state": "absent"}])
@pytest.mark.parametrize("gone", [(), (guard.RUNNING,), (guard.RUNNING, guard.WANTED_LINK)], ids=["running", "paused", "disabled"])
@pytest.mark.parametrize("closed", [False, True])
def test_a_paused_guard_opens_its_closed_ports_before_it_goes(guarded, options, closed, gone, change) -> None:
    guarded.files[guard.DOCKER_COPY[4]] = (UNLOADABLE if closed else Memory()).text()
    guarded.paths.difference_update(gone)
    first = planned(guarded, options, **change).steps[0].call.actions[0]
    assert first.argv[1] == ("start" if closed and gone else "disable")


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
    assert (
        "restored the rules of the swarm in iptables (IPv4) from /etc/meshwork-swarm/firewall/rules.v4: "
        "chain MESHWORK-SWARM, which limits 2377,7946/tcp and 4789,7946/udp; "
        "the jump from INPUT to MESHWORK-SWARM, which admits the peers above a rule that drops everything"
    ) in repaired(guarded)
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
    [("aaaaaaa", [1]), ("aabcdeeee", [1, 6]), ("aabcdefghijklm", [1, 6, 11])],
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
    overlays, tables = [BACK], []
    monkeypatch.setattr(OverlayWatch, "read", lambda _watch: overlays.copy())
    monkeypatch.setattr(apply_guard_encryption, "read_tunnels", lambda _family: [])
    monkeypatch.setattr(apply_guard_encryption, "has_namespace", lambda name: name == overlays[0].namespace)
    monkeypatch.setattr(apply_guard_encryption, "in_namespace", nullcontext)
    monkeypatch.setattr(nf_tables, "write_table", tables.append)
    encryption = Encryption(host, can_mark)
    encryption.networks.of = lambda overlay: NETWORKS[overlay.identity]

    def changes(saved: str) -> list[str]:
        stored: Any = SimpleNamespace(saved={4: saved}, unread=set(), errors=[])
        return [step.call.actions[0].stdin.splitlines()[1] for step in encryption.repairs(stored)]

    marking, dropping = (line for line in OF_DOCKER[4].splitlines() if "bpf" in line)
    list(encryption.mark())
    assert changes(OF_DOCKER[4]) == []
    assert changes("") == [dropping.replace("-A INPUT", "-I INPUT 1"), marking]

    overlays[0] = PLAIN
    assert list(encryption.mark()) == []
    assert len(tables) == can_mark
    assert changes(OF_DOCKER[4]) == [f"-D{dropping[2:]}", f"-D{marking[2:]}"]
    assert changes("") == []


@pytest.mark.parametrize(
    ("overlay", "is_turned_off", "restored"),
    [(BACK, False, 2), (PLAIN, False, 0), (BACK, True, 0)],
    ids=["the same network", "a plain network has the VNI now", "the guard was turned off"],
)
def test_the_rules_of_docker_return_after_a_flush_during_a_pause(
    host: Any, monkeypatch: pytest.MonkeyPatch, overlay: Overlay, is_turned_off: bool, restored: int
) -> None:
    monkeypatch.setattr(OverlayWatch, "read", lambda _watch: [overlay])
    monkeypatch.setattr(apply_guard_encryption, "read_tunnels", lambda _family: [])
    monkeypatch.setattr(apply_guard_encryption, "has_namespace", lambda _name: True)
    before = Encryption(host, can_mark=False)
    before.remember(OF_DOCKER)
    if is_turned_off:
        list(before.release(OF_DOCKER))

    after = Encryption(host, can_mark=False)
    after.networks.of = lambda overlay: NETWORKS[overlay.identity]
    list(after.mark())
    flushed: Any = SimpleNamespace(saved={4: ""}, unread=set(), errors=[])
    assert len(after.repairs(flushed)) == restored


@pytest.mark.parametrize(("family", "restored"), [("ip", 0), ("", 2)], ids=["nftables", "iptables"])
def test_only_a_docker_with_iptables_gets_its_rules_back(host: Any, monkeypatch: pytest.MonkeyPatch, family: str, restored: int) -> None:
    monkeypatch.setattr(OverlayWatch, "read", lambda _watch: [BACK])
    monkeypatch.setattr(apply_guard_encryption, "read_tunnels", lambda _family: [])
    monkeypatch.setattr(apply_guard_encryption, "has_namespace", lambda _name: True)
    monkeypatch.setattr(apply_guard_overlay_table, "docker_pid", lambda _host: "7")
    monkeypatch.setattr(nf_tables, "family_with_rules", lambda _table: family)
    encryption = Encryption(host, can_mark=False)
    active: Any = SimpleNamespace(run=lambda _command: SimpleNamespace(output="active"), output=lambda _command: "")
    encryption._table = apply_guard_overlay_table.OverlayTable(active)
    encryption.remember(OF_DOCKER)
    encryption.networks.of = lambda overlay: NETWORKS[overlay.identity]
    assert [*encryption.mark(), *encryption.keep_table()] == []
    flushed: Any = SimpleNamespace(saved={4: ""}, unread=set(), errors=[])
    assert len(encryption.repairs(flushed)) == restored


@pytest.mark.parametrize(
    ("enabled", "saved", "stays"),
    [(False, OF_DOCKER[4], False), (False, "", True), (True, OF_DOCKER[4], True)],
    ids=["turned off", "turned off after a flush", "paused"],
)
def test_a_stop_of_the_guard_causes_no_cleartext(
    host: Any, monkeypatch: pytest.MonkeyPatch, enabled: bool, saved: str, stays: bool
) -> None:
    tables = {"meshwork_encryption"}
    monkeypatch.setattr(OverlayWatch, "read", lambda _watch: [BACK._replace(marked=True)])
    monkeypatch.setattr(apply_guard_encryption, "in_namespace", nullcontext)
    monkeypatch.setattr(nf_tables, "delete_table", lambda table: tables.remove(table.name))
    host.nat[4] = saved
    if enabled:
        host.paths.add(guard.WANTED_LINK)
    list(apply_guard.stop(host, Encryption(host, can_mark=True), DockerGuard(host)))
    assert bool(tables) == stays


@pytest.mark.parametrize("check_mode", [False, True])
def test_the_guard_repairs_nothing_during_a_change(
    host: Any, options: dict[str, Any], monkeypatch: pytest.MonkeyPatch, tmp_path: Path, check_mode: bool
) -> None:
    monkeypatch.setattr(guard, "LOCK", str(tmp_path / "lock"))
    monkeypatch.setattr(sys.modules[build.__module__], "Host", lambda: host)
    build(SimpleNamespace(params=options, check_mode=check_mode))
    lock = open_lock()
    may_repair = try_lock(lock, fcntl.LOCK_EX)
    os.close(lock)
    assert may_repair == check_mode


def test_an_update_keeps_the_rules_of_the_old_guard(guarded: Any, options: dict[str, Any]) -> None:
    """The guard of 1.5.0 removes them when systemd stops it."""
    guarded.files[next(iter(program_files()))] = "# an earlier version"
    (step,) = planned(guarded, options, keep_rules=True).steps
    commands = [" ".join(action.argv[1:-1]) for action in step.call.actions if isinstance(action, Command)]
    assert commands == ["enable", "kill --kill-who=main --signal=SIGKILL", "restart"]


def test_docker_with_nftables_gets_no_warning(host: Any, options: dict[str, Any]) -> None:
    host.programs.add("nft")
    host.ruleset = (Path(__file__).parents[1] / "nft" / "docker.json").read_text()
    assert planned(host, options, keep_rules=True).warnings == ()


@pytest.mark.parametrize("lost", ["PREROUTING", "own rule"])
def test_a_repair_keeps_the_rules_of_an_administrator_in_their_place(guarded: Any, lost: str) -> None:
    chain = guarded.tables[4].chains["MESHWORK-SWARM"]
    chain[:] = ["-s 10.9.0.98 -j ACCEPT", *chain, "-s 10.9.0.97 -j DROP"]
    before = copy.deepcopy(guarded.tables)
    if lost == "PREROUTING":
        guarded.tables[4].mangle["PREROUTING"] = []
    else:
        del chain[3]
    assert len(repaired(guarded)) == 1
    assert guarded.tables == before


INCOMPATIBLE = "Table `filter' is incompatible, use 'nft' tool."


@pytest.mark.parametrize(
    ("failing", "answer", "closed"),
    [
        (["ip6tables-save"], Finished(1, "", INCOMPATIBLE), {(4, "SWARM"), (4, "PUBLISHED")}),
        (["iptables-restore"], Finished(1, "", INCOMPATIBLE), {(6, "SWARM"), (6, "PUBLISHED")}),
        (["ipset save meshwork-swarm-4"], Finished(1, "", INCOMPATIBLE), {(4, "SWARM"), (4, "PUBLISHED"), (6, "SWARM"), (6, "PUBLISHED")}),
        (
            ["iptables-save$", "iptables-save -t filter"],
            Finished(0, f"# {INCOMPATIBLE}", ""),
            {(4, "PUBLISHED"), (6, "SWARM"), (6, "PUBLISHED")},
        ),
    ],
    ids=["reading IPv6", "writing IPv4", "a set", "one table"],
)
def test_an_error_does_not_prevent_the_other_repairs(guarded: Any, failing: list[str], answer: Finished, closed: set[Any]) -> None:
    flush(guarded)
    run = guarded.run
    guarded.run = lambda command: answer if f"{' '.join(command.argv)}$".startswith(tuple(failing)) else run(command)
    with pytest.raises(SwarmError, match="incompatible"):
        list(repair(guarded, Encryption(guarded, can_mark=True), DockerGuard(guarded)))
    saved = {family: tables.save() for family, tables in guarded.tables.items()}
    assert {(family, name) for family in saved for name in ("SWARM", "PUBLISHED") if f"-j MESHWORK-{name}" in saved[family]} == closed


def test_the_journal_names_a_peer_that_the_guard_admits_again(guarded: Any) -> None:
    guarded.sets["meshwork-swarm-4"][1].remove("10.9.0.12")
    assert repaired(guarded) == ["restored ipset meshwork-swarm-4 from /etc/meshwork-swarm/firewall/peers.v4: admitted 10.9.0.12 again"]


def test_a_removed_peer_stays_out_until_a_run_adds_it(guarded: Any, options: dict[str, Any]) -> None:
    members = guarded.sets["meshwork-swarm-4"][1]
    apply(guarded, options, peers=["10.9.0.11"])
    apply(guarded, options, peers=["10.9.0.11", "10.9.0.13"])
    members.append("10.9.0.12")
    assert repaired(guarded)[0].endswith(": removed 10.9.0.12, which the role firewall had removed")
    members.append("10.9.0.12")
    apply(guarded, options, peers=["10.9.0.11"], exclusive=False)
    assert sorted(members) == ["10.9.0.11", "10.9.0.13"]
    apply(guarded, options)
    assert repaired(guarded) == []
    assert sorted(members) == ["10.9.0.11", "10.9.0.12"]


def test_the_guard_repairs_from_the_files_of_an_earlier_version(host: Any) -> None:
    stored = yaml.safe_load((Path(__file__).parents[2] / "released/stored/1.4.0-beta1.yml").read_text())["firewall"]["iptables"]
    host.paths.discard("/proc/net/if_inet6")
    host.paths.add(WANTED_LINK)
    host.files.update(stored["files"])
    repaired(host)
    assert sorted(host.tables[4].save().splitlines()) == sorted(stored["iptables_save"].splitlines())


def test_the_guard_does_not_wake_a_stopped_docker(host: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(read_networks, "read_networks", lambda: [NETWORKS["aaa"]])
    networks = Networks(host)
    networks.observe([BACK], (), ())
    assert (host.commands, networks.of(BACK)) == (["systemctl is-active docker.service"], None)
