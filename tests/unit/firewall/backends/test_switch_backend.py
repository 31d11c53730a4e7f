# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The change from one backend to another, with the rules of the swarm from the first moment and an automatic rollback."""

from contextlib import nullcontext
from types import SimpleNamespace
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.commands import Command, Commands, Finished
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import reconcile
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.work import Outcome
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall import apply, apply_rollback, read_losses
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply import FirewallWork
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.backends import apply_iptables_boot


def run(host: Any, options: dict[str, Any], checking: bool = False) -> Outcome:
    outcome = Outcome()
    reconcile(FirewallWork(options, host), checking, outcome)
    return outcome


@pytest.fixture
def switching(host: Any, options: dict[str, Any]) -> dict[str, Any]:
    """Options that start firewalld on a host with rules in iptables."""
    run(host, options)
    host.programs.add("firewall-cmd")
    return {**options, "backend": "firewalld", "start_firewalld": True}


def test_firewalld_starts_with_the_rules_of_the_swarm(host: Any, switching: dict[str, Any]) -> None:
    planned = run(host, switching, checking=True)
    assert host.firewalld is None and apply_iptables_boot.UNIT_FILE in host.files
    done = run(host, switching)
    assert planned.shown(True)["steps"] == done.shown(False)["steps"]
    starts = [step.description.split(": ")[0] for step in done.steps]
    assert starts[0] == "move the rules from iptables to firewalld, because the requested backend is firewalld"
    assert starts[1:] == ["permanent", "iptables", "iptables", "iptables", "start and enable firewalld"]
    assert "systemctl restart docker" in done.steps[-1].impact
    assert (done.returned["reloads_firewalld"], done.returned["starts_firewalld"]) == (True, True)
    assert host.firewalld.sets["meshwork-swarm-4"] == ["10.9.0.11", "10.9.0.12"]
    assert (host.firewalld.reloads, host.sets, apply_iptables_boot.UNIT_FILE in host.files) == (1, {}, False)
    again = run(host, switching)
    assert (again.steps, again.returned["starts_firewalld"]) == ([], False)


def test_an_unconfirmed_switch_is_rolled_back(host: Any, switching: dict[str, Any], monkeypatch: pytest.MonkeyPatch) -> None:
    def state() -> tuple[Any, ...]:
        files = {path: text for path, text in host.files.items() if not path.startswith(apply_rollback.FOLDER)}
        return host.firewalld, files, host.tables[4].save(), {name: sorted(members) for name, (_kind, members) in host.sets.items()}

    before = state()
    host.connection = "192.0.2.1 50000 10.9.0.11 22"
    with pytest.raises(
        SwarmError, match=r"confirm_within: firewalld starts, and its zones could block the SSH connection .* Set confirm_within=60"
    ):
        run(host, switching)
    rollback: list[Any] = []
    monkeypatch.setattr(apply_rollback, "script", lambda actions, _seconds, _process: rollback.append(actions) or "")
    run(host, {**switching, "confirm_within": 60})
    assert host.firewalld is not None and state() != before
    host.do(Commands(tuple(rollback[0])))
    assert state() == before


def test_rules_move_to_a_firewalld_that_a_user_has_started(host: Any, options: dict[str, Any]) -> None:
    run(host, options)
    host.start_firewalld()
    assert run(host, options).returned["backend"] == "firewalld"
    assert (host.sets, apply_iptables_boot.UNIT_FILE in host.files) == ({}, False)
    assert run(host, options).steps == []


def test_firewalld_does_not_start_without_the_option(host: Any, switching: dict[str, Any]) -> None:
    outcome = Outcome()
    with pytest.raises(SwarmError, match=r"backend: firewalld is not running\. Set start_firewalld=true"):
        reconcile(FirewallWork({**switching, "start_firewalld": False}, host), False, outcome)
    assert outcome.returned["starts_firewalld"]


@pytest.mark.parametrize(
    ("version", "client", "restarts"), [((29, 9, 3), "812", False), ((29, 9, 2), "812", True), ((29, 10, 2), "1", True)]
)
def test_only_a_docker_that_misses_the_start_of_firewalld_restarts(host, switching, monkeypatch, version, client, restarts) -> None:
    bus = SimpleNamespace(has=bool, read=lambda _path: "812", run=lambda _command: Finished(0, f":1.7 {client} dockerd root", ""))
    monkeypatch.setattr(read_losses, "local_version", lambda: version)
    monkeypatch.setattr(apply, "follows_firewalld", lambda _host: read_losses.follows_firewalld(bus))
    outcome = Outcome()
    with pytest.raises(SwarmError, match="firewalld is not running") if restarts else nullcontext():
        reconcile(FirewallWork({**switching, "start_firewalld": False, "_can_restart": True}, host), False, outcome)
    assert (outcome.returned.get("_restarts_docker", False), host.firewalld is None) == (restarts, restarts)


WEB = {"port": 8080, "protocol": "tcp", "sources": ["peers", "192.0.2.0/24"]}


def firewalld_files(host: Any) -> dict[str, str]:
    return {path: text for path, text in host.files.items() if path.startswith("/etc/firewalld")}


@pytest.fixture
def stopped(host: Any, options: dict[str, Any]) -> Any:
    """A host whose firewalld had the rules of the swarm, and was stopped by the administrator."""
    host.start_firewalld()
    run(host, {**options, "published": [WEB]})
    host.do(Commands((Command(("systemctl", "disable", "--now", "firewalld")),)))
    return host


@pytest.mark.parametrize("installed", [True, False])
def test_rules_move_from_a_stopped_firewalld_to_iptables(stopped: Any, options: dict[str, Any], installed: bool) -> None:
    if not installed:
        stopped.programs.discard("firewall-cmd")
    outcome = run(stopped, {**options, "published": None})
    assert outcome.returned["backend"] == "iptables"
    assert "firewalld: permanent: remove policy meshwork-swarm and its ipsets" in [step.description for step in outcome.steps]
    assert (firewalld_files(stopped), stopped.firewalld) == ({}, None)
    assert sorted(stopped.sets["meshwork-swarm-4"][1]) == ["10.9.0.11", "10.9.0.12"]
    assert any("-s 192.0.2.0/24 -p tcp -m tcp --dport 8080" in rule for rule in stopped.tables[4].mangle["MESHWORK-PUBLISHED"])
    assert run(stopped, {**options, "published": None}).steps == []


def test_an_unconfirmed_switch_from_firewalld_restores_its_files(
    stopped: Any, options: dict[str, Any], monkeypatch: pytest.MonkeyPatch
) -> None:
    before = firewalld_files(stopped)
    rollback: list[Any] = []
    monkeypatch.setattr(apply_rollback, "script", lambda actions, _seconds, _process: rollback.append(actions) or "")
    run(stopped, {**options, "confirm_within": 60})
    assert firewalld_files(stopped) == {}
    stopped.do(Commands(tuple(rollback[0])))
    assert (firewalld_files(stopped), stopped.firewalld, stopped.sets) == (before, None, {})


@pytest.mark.parametrize("backend", ["iptables", "nftables", "ufw"])
def test_another_backend_beside_a_running_firewalld_is_a_problem_with_commands(host: Any, options: dict[str, Any], backend: str) -> None:
    host.start_firewalld()
    run(host, options)
    message = "run `systemctl disable --now firewalld` and `systemctl restart docker`, then run again"
    with pytest.raises(SwarmError, match=f"backend: firewalld is running, .* rules of {backend}. .*{message}"):
        run(host, {**options, "backend": backend})
