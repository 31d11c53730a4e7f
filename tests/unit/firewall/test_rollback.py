# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Changes that block SSH: the module refuses them if it can, and the host rolls them back otherwise."""

import subprocess
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.commands import (
    Command,
    Commands,
    RemoveFile,
    RemoveFolder,
    WriteFile,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import reconcile
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.work import Outcome
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall import apply_rollback
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply import FirewallWork

NO_PROCESS = 2**22 + 1
"""A process ID that cannot exist: the largest one is 2**22."""
WEB = {"port": 8080, "protocol": "tcp", "sources": ["10.0.0.0/8", "peers"]}


def run(work: Any, checking: bool = False) -> list[str]:
    outcome = Outcome()
    reconcile(work, checking, outcome)
    return [step.description for step in outcome.steps]


def state(host: Any) -> tuple[Any, ...]:
    """All rules and files, without the empty policy and sets that firewalld keeps until its next reload."""
    sets = {name: (kind, sorted(members)) for name, (kind, members) in host.sets.items()}
    files = {path: text for path, text in host.files.items() if not path.endswith("direct.xml") or "<rule" in text}
    if host.firewalld is None:
        return files, sets, host.tables[4].save(), host.tables[6].save()
    policies = {name: sorted(policy["rich rules"]) for name, policy in host.firewalld.policies.items() if policy["rich rules"]}
    held = {name: sorted(members) for name, members in host.firewalld.sets.items() if members}
    return files, sets, policies, held, sorted(map(tuple, host.firewalld.direct))


BEFORE: list[dict[str, Any]] = [
    {},
    {"peers": ["10.9.0.11"], "role": "worker", "encrypted": False},
    {"peers": ["10.9.0.11"], "published": [WEB]},
    {"block_others": False, "published": [{**WEB, "sources": []}], "block_local_vxlan": True},
]


@pytest.mark.parametrize("firewalld", [False, True], ids=["iptables", "firewalld"])
@pytest.mark.parametrize("before", BEFORE, ids=["nothing", "a worker", "one peer", "others allowed"])
def test_the_rollback_restores_the_previous_rules(host: Any, options: dict[str, Any], before: dict[str, Any], firewalld: bool) -> None:
    if firewalld:
        host.start_firewalld()
    if before:
        run(FirewallWork({**options, **before}, host))
    previous = state(host)
    work = FirewallWork({**options, "published": [{"port": 443, "protocol": "tcp", "sources": ["peers"]}]}, host)
    plan = work.plan(work.read())
    rollback = apply_rollback.rollback_actions(plan, work._backend)
    run(work)
    assert state(host) != previous
    host.do(Commands(tuple(rollback)))
    assert state(host) == previous


def test_the_rollback_is_scheduled_first_and_cancelled_by_the_confirmation(host: Any, options: dict[str, Any]) -> None:
    options["confirm_within"] = 60
    work = FirewallWork(options, host)
    assert next(step.action for step in work.plan(work.read()).steps) == "rollback"
    assert work.results(work.read())["confirmation_pending"]
    descriptions = run(FirewallWork(options, host))
    assert descriptions[0] == (
        "schedule a rollback to the current rules 60 s after this run, unless a new SSH connection confirms the new ones"
    )
    scheduled = [command for command in host.commands if command.startswith("systemd-run")]
    assert scheduled == [
        "systemd-run --quiet --collect --property=KillMode=mixed "
        "--unit=meshwork-swarm-firewall-rollback.service /bin/sh /run/meshwork-swarm/firewall-rollback.sh"
    ]
    assert host.commands.index(scheduled[0]) < min(place for place, each in enumerate(host.commands) if "restore" in each)
    assert "-X MESHWORK-SWARM" in host.files[apply_rollback.SCRIPT]

    with pytest.raises(SwarmError, match="firewall: an earlier change of the rules is not confirmed yet"):
        run(FirewallWork(options, host))
    without: list[dict[str, Any]] = [{"state": "absent"}, {"confirm_within": 0, "block_others": False}]
    for changed in without:
        with pytest.raises(SwarmError, match=r"is not confirmed yet\. Wait until .* run `rm "):
            run(FirewallWork({**options, **changed}, host))
    assert run(apply_rollback.Confirmation(host)) == ["confirm the new rules and cancel the rollback"]
    assert host.commands[-1] == "systemctl stop meshwork-swarm-firewall-rollback.service"
    assert apply_rollback.SCRIPT not in host.files
    assert run(apply_rollback.Confirmation(host)) == []
    again = FirewallWork(options, host)
    assert run(again) == [] and not again.results(again.read())["confirmation_pending"]


def test_a_script_without_a_running_unit_is_ignored(host: Any, options: dict[str, Any]) -> None:
    options["confirm_within"] = 60
    run(FirewallWork(options, host))
    host.active.clear()
    assert run(FirewallWork({**options, "block_others": False}, host))[0].startswith("schedule a rollback")
    host.active.clear()
    assert run(apply_rollback.Confirmation(host)) == ["confirm the new rules and cancel the rollback"]
    assert run(FirewallWork({**options, "block_others": False}, host)) == []


def test_a_late_confirmation_fails(host: Any, options: dict[str, Any]) -> None:
    options["confirm_within"] = 60
    run(FirewallWork(options, host))
    confirmation = apply_rollback.Confirmation(host)
    planned = confirmation.plan(confirmation.read())
    host.files[apply_rollback.STARTED] = host.files.pop(apply_rollback.SCRIPT)
    with pytest.raises(SwarmError, match=r"rm: cannot remove .*firewall-rollback\.sh"):
        confirmation.apply(planned.steps[0])
    with pytest.raises(SwarmError, match="the last change was not confirmed in time, so this host restored its previous rules"):
        run(apply_rollback.Confirmation(host))
    host.active.add(apply_rollback.UNIT)
    with pytest.raises(SwarmError, match="this host is restoring its previous rules"):
        run(FirewallWork({**options, "block_others": False}, host))
    host.active.clear()
    assert run(FirewallWork({**options, "block_others": False}, host))[0].startswith("schedule a rollback")
    assert apply_rollback.STARTED not in host.files


@pytest.mark.parametrize(
    ("connection", "changed", "reason"),
    [
        (
            "192.0.2.9 50000 10.9.0.11 22",
            {"published": [{**WEB, "port": 22}]},
            "the rule for 22/tcp would block the SSH connection of this run (from 192.0.2.9 to port 22)",
        ),
        ("2001:db8::9 50000 fd00:9::11 22", {"published": [{**WEB, "port": 22}]}, "from 2001:db8::9 to port 22"),
        ("192.0.2.9 50000 10.9.0.11 2377", {}, "the rules of the swarm, which allow only peers, would block the SSH connection"),
    ],
)
def test_the_module_fails_if_a_rule_would_block_its_ssh_connection(
    host: Any, options: dict[str, Any], connection: str, changed: dict[str, Any], reason: str
) -> None:
    host.connection = connection
    with pytest.raises(SwarmError, match="would block the SSH connection of this run") as error:
        run(FirewallWork({**options, **changed}, host))
    assert reason in str(error.value)
    assert host.commands == []


@pytest.mark.parametrize(
    ("connection", "published"),
    [
        ("10.9.0.12 50000 10.9.0.11 22", [{**WEB, "port": 22, "sources": ["peers"]}]),
        ("10.8.7.6 50000 10.9.0.11 22", [{**WEB, "port": 22}]),
        ("192.0.2.9 50000 10.9.0.11 22", [WEB, {**WEB, "protocol": "udp", "port": 22}]),
        ("fe80::1%eth0 50000 fe80::2%eth0 22", []),
        ("nonsense", [{**WEB, "port": 22}]),
        (None, [{**WEB, "port": 22}]),
    ],
)
def test_an_allowed_ssh_connection_is_no_problem(
    host: Any, options: dict[str, Any], connection: str, published: list[dict[str, Any]]
) -> None:
    host.connection = connection
    assert run(FirewallWork({**options, "published": published}, host))


def start(folder: Path, actions: list[Any], process: int) -> subprocess.Popen[str]:
    """Start the script, with its files below a folder."""
    script = folder / "firewall-rollback.sh"
    script.write_text(apply_rollback.script(actions, 0, process).replace(apply_rollback.FOLDER, str(folder)))
    return subprocess.Popen(["/bin/sh", str(script)], stderr=subprocess.DEVNULL, stdout=subprocess.DEVNULL, text=True)


def test_the_script_applies_all_actions(tmp_path: Path) -> None:
    odd = "a 'quoted' $HOME\n%s \\n"
    folder = tmp_path / "some where"
    gone, emptied = tmp_path / "gone", tmp_path / "emptied"
    gone.write_text("")
    emptied.mkdir()
    actions = [
        WriteFile(str(folder / "file"), odd),
        Command(("false",)),
        Command(("tee", str(tmp_path / "copied")), odd),
        RemoveFile(str(gone)),
        RemoveFolder(str(emptied)),
        RemoveFolder(str(folder)),
    ]
    start(tmp_path, actions, process=NO_PROCESS).wait(20)
    assert (folder / "file").read_text() == (tmp_path / "copied").read_text() == odd
    assert not gone.exists() and not emptied.exists()
    assert (tmp_path / "firewall-rollback-started.sh").exists() and not (tmp_path / "firewall-rollback.sh").exists()


@pytest.mark.parametrize("confirmed", [False, True])
def test_the_script_waits_for_the_end_of_the_module_and_the_confirmation(tmp_path: Path, confirmed: bool) -> None:
    with subprocess.Popen(["cat"], stdin=subprocess.PIPE) as change:
        back = start(tmp_path, [WriteFile(str(tmp_path / "back"), "")], process=change.pid)
        with pytest.raises(subprocess.TimeoutExpired):
            back.wait(1.5)
        if confirmed:
            (tmp_path / "firewall-rollback.sh").unlink()
        change.kill()
    assert back.wait(20) == 0
    assert (tmp_path / "back").exists() is (tmp_path / "firewall-rollback-started.sh").exists() is not confirmed


STOP = 'kill "$SCRIPT"'
"""Stops the script as systemd does."""
UNTIL_ASLEEP = 'until grep -q "^State:.S" "/proc/$SCRIPT/status"; do sleep 0.01; done'
UNTIL_ITS_END = 'tail --pid="$SCRIPT" -f /dev/null'


@pytest.mark.parametrize("shell", [["/bin/sh"], ["bash", "--posix"]], ids=["sh", "the sh of RHEL"])
@pytest.mark.parametrize(("system", "rolls_back"), [("stopping", True), ("running", False)])
@pytest.mark.parametrize(
    ("before_wait", "during_wait", "during_rollback"),
    [(STOP, UNTIL_ITS_END, ":"), (":", f"{UNTIL_ASLEEP}; {STOP}; {UNTIL_ITS_END}", ":"), (":", ":", STOP), (STOP, UNTIL_ITS_END, STOP)],
    ids=["just before the wait", "during the wait", "during the rollback", "twice"],
)
def test_a_shutdown_rolls_back_at_once(tmp_path, monkeypatch, shell, system, rolls_back, before_wait, during_wait, during_rollback):
    (tmp_path / "systemctl").write_text(f"#!/bin/sh\necho {system}\n")
    (tmp_path / "timeout").write_text(f"#!/bin/sh\n{during_wait}\n")
    for program in tmp_path.iterdir():
        program.chmod(0o755)
    script = tmp_path / "firewall-rollback.sh"
    monkeypatch.setenv("PATH", str(tmp_path), prepend=":")
    text = apply_rollback.script([Command(("sh", "-c", during_rollback)), WriteFile(str(tmp_path / "restored"), "")], 0, NO_PROCESS)
    head, tail = text.replace(apply_rollback.FOLDER, str(tmp_path)).split("& wait")
    script.write_text(f"export SCRIPT=$$\n{head}& {before_wait}; wait{tail}")
    subprocess.run([*shell, str(script)], check=True, timeout=300)
    assert (tmp_path / "restored").exists() == rolls_back
