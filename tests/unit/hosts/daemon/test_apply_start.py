# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Engine is restarted with new settings, or with the previous ones if it does not start."""

import json
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.commands import Command, Finished
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import CommandFailed, SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import reconcile
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.work import Outcome
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import Host
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon import apply, apply_start, read_data_folder, read_service
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.applied import note_applied, note_restored, take_applied

OLD = '{"log-driver": "local"}\n'
GRAPH = "failed to start daemon: error initializing graphdriver: driver not supported: nope\n"


class EngineHost(Host):
    """A host whose Engine does not start if its file contains `fails`. `starts` has the text of the file at each start."""

    def __init__(self, folder: Path, fails: str = "nope") -> None:
        super().__init__()
        self.folder, self.fails = folder, fails
        self.file = folder / "daemon.json"
        self.starts: list[str] = []
        self.pid = 100
        self.error = GRAPH
        self.slow_with = "no such text"

    def has(self, program: str) -> bool:
        return True

    def read(self, path: str) -> str | None:
        if path.startswith("/proc/"):
            return f"{self.pid} (dockerd) " + " ".join(["0"] * 18 + [str(self.pid)] + ["0"]) if self.pid else None
        return super().read(path)

    def run(self, command: Command) -> Finished:
        words = command.argv
        if words[:2] == ("systemctl", "show"):
            state = "active" if self.pid else "failed"
            return Finished(0, f"MainPID={self.pid}\nActiveState={state}\nUnitFileState=enabled\nExecStart=\n", "")
        if words[:2] == ("systemctl", "restart"):
            self.starts.append(self.file.read_text() if self.file.exists() else "")
            self.pid = 0 if self.fails in self.starts[-1] else 100 + len(self.starts)
            if self.slow_with in self.starts[-1]:
                raise CommandFailed(f"Timed out after 5 s: `{command}`")
            return Finished(0 if self.pid else 1, "", "")
        if words[0] == "journalctl":
            return Finished(0, f"starting up\n{self.error}level=info msg=stopping\n", "")
        return Finished(0, "Docker version 28.0.1, build x" if words[1:] == ("--version",) else "", "")


@pytest.fixture
def host(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> EngineHost:
    monkeypatch.setattr(apply_start, "PREVIOUS", str(tmp_path / "previous"))
    monkeypatch.setattr(apply, "MARKER", str(tmp_path / "marker"))
    for reader in (read_data_folder, read_service):
        monkeypatch.setattr(reader, "DATA_ROOT", str(tmp_path / "docker"))
    monkeypatch.setattr(apply, "open_folder", lambda _pid: "")
    return EngineHost(tmp_path)


def run(host: EngineHost, restart: bool = False, **settings: Any) -> dict[str, Any]:
    named = {name.replace("_", "-"): value for name, value in settings.items()}
    params = {"settings": named, "path": str(host.file), "swarm": False, "packages": [], "libraries": False}
    outcome, failure = Outcome(), ""
    work = apply.DaemonWork(SimpleNamespace(params={**params, "restart": restart, "wait_timeout": 5}, check_mode=False), host)
    try:
        reconcile(work, False, outcome)
    except SwarmError as error:
        failure = str(error)
    return {**outcome.shown(False), **work.apply_results(), "failure": failure}


def test_the_previous_settings_are_restored_if_the_engine_does_not_start(host: EngineHost, tmp_path: Path) -> None:
    host.file.write_text(OLD)
    assert run(host, storage_driver="nope")["pending_restart"] == ["storage-driver"]
    assert (tmp_path / "previous").read_text() == OLD and (tmp_path / "previous").stat().st_mode & 0o777 == 0o600
    result = run(host, restart=True)
    assert result["rolled_back"] and host.pid and host.file.read_text() == OLD
    assert GRAPH.strip() in result["failure"] and 'remove storage-driver (was "nope")' in result["failure"]
    assert not (tmp_path / "previous").exists()


def test_one_run_can_change_settings_and_restart(host: EngineHost) -> None:
    host.file.write_text(OLD)
    result = run(host, restart=True, storage_driver="nope")
    assert result["rolled_back"] and host.file.read_text() == OLD
    assert run(host, restart=True, log_driver="journald")["failure"] == "" and len(host.starts) == 3


def test_a_new_file_is_deleted_after_a_failed_start(host: EngineHost) -> None:
    run(host, storage_driver="nope")
    assert run(host, restart=True)["rolled_back"]
    assert not host.file.exists() and host.starts[1:] == [""]


def test_the_previous_settings_are_deleted_after_a_restart(host: EngineHost, tmp_path: Path) -> None:
    host.file.write_text(OLD)
    run(host, log_driver="journald")
    result = run(host, restart=True)
    assert (result["failure"], result["rolled_back"], result["changed"], len(host.starts)) == ("", False, True, 1)
    assert not (tmp_path / "previous").exists()
    assert not run(host, log_driver="journald")["changed"]


def test_the_previous_settings_are_those_of_the_running_engine(host: EngineHost, tmp_path: Path) -> None:
    """Two runs change the settings without a restart."""
    host.file.write_text(OLD)
    run(host, storage_driver="other")
    run(host, storage_driver="nope")
    assert (tmp_path / "previous").read_text() == OLD
    # after a manual restart, the Engine runs with the current file
    host.fails = "no such text"
    host.run(apply_start.RESTART)
    assert [step["action"] for step in run(host)["steps"]] == ["delete_previous"]
    assert not run(host)["changed"] and not (tmp_path / "previous").exists()


def test_a_run_that_was_interrupted_after_the_failure_is_completed(host: EngineHost) -> None:
    host.file.write_text(OLD)
    run(host, storage_driver="nope")
    host.run(apply_start.RESTART)
    assert not host.pid
    assert not run(host, storage_driver="nope")["changed"]
    result = run(host, restart=True)
    assert result["rolled_back"] and host.pid and host.file.read_text() == OLD


def test_a_slow_start_is_not_interrupted_and_the_message_names_the_previous_settings(host: EngineHost, tmp_path: Path) -> None:
    host.file.write_text(OLD)
    host.slow_with = "journald"
    result = run(host, restart=True, log_driver="journald")
    assert result["failure"] == (
        "Timed out after 5 s: `systemctl restart docker.service`. Docker can still be starting with the new settings. "
        f"If it does not start, restore the previous ones from {tmp_path / 'previous'} to {host.file}, and restart Docker."
    )
    assert (len(host.starts), result["rolled_back"], (tmp_path / "previous").read_text()) == (1, False, OLD)
    assert [step["action"] for step in run(host)["steps"]] == ["delete_previous"], "Docker has started meanwhile"


def test_a_slow_start_with_the_previous_settings_does_not_hide_the_first_failure(host: EngineHost) -> None:
    host.file.write_text(OLD)
    host.slow_with = OLD
    result = run(host, restart=True, storage_driver="nope")
    assert GRAPH.strip() in result["failure"] and result["failure"].endswith(". Timed out after 5 s: `systemctl restart docker.service`.")
    assert host.file.read_text() == OLD


def test_unchanged_settings_are_not_rolled_back(host: EngineHost) -> None:
    host.file.write_text(OLD)
    host.fails = "local"
    result = run(host, restart=True)
    assert not result["rolled_back"] and "have not changed" in result["failure"] and len(host.starts) == 1


def test_an_engine_that_does_not_start_with_the_previous_settings_either(host: EngineHost) -> None:
    host.file.write_text(OLD)
    run(host, storage_driver="nope")
    host.fails = "local"
    result = run(host, restart=True)
    assert not result["rolled_back"] and "Docker does not start with them either" in result["failure"] and host.file.read_text() == OLD


@pytest.fixture
def member(host: EngineHost) -> EngineHost:
    for name in ("swarm", "volumes/db"):
        (host.folder / "docker" / name).mkdir(parents=True)
    (host.folder / "docker/swarm/docker-state.json").write_text("{}")
    host.file.write_text(OLD)
    return host


def test_userns_remap_is_refused_before_the_file_is_written(member: EngineHost) -> None:
    assert "would lose its identity" in run(member, restart=True, userns_remap="default")["failure"]
    assert member.file.read_text() == OLD and not member.starts


def test_a_node_that_returns_without_its_state_gets_its_previous_settings(member: EngineHost, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(apply, "open_folder", lambda _pid: str(member.folder / "other") if len(member.starts) == 1 else "")
    result = run(member, restart=True, unforeseen=True)
    assert result["rolled_back"] and member.starts[1:] == [OLD]
    assert "has lost its identity in the swarm and its volumes (db)" in result["failure"]


@pytest.mark.parametrize("settings", [{}, {"mtu": 1400}])
def test_a_loss_that_no_setting_explains_is_no_rollback(member: EngineHost, monkeypatch: pytest.MonkeyPatch, settings: Any) -> None:
    monkeypatch.setattr(apply, "open_folder", lambda _pid: str(member.folder / "other") if member.starts else "")
    result = run(member, restart=True, **settings)
    assert not result["rolled_back"] and result["failure"].endswith(apply_start.FIND_STATE)


PROXY = json.dumps({"proxies": {"http-proxy": "http://me:hu%sh@proxy:1"}, "log-opts": {"splunk-token": "abc-def"}})


@pytest.mark.parametrize(
    "line",
    ['failed to start daemon: parse "http://me:hu%sh@proxy:1": invalid URL escape "%sh"', "failed to start daemon: abc-def is no token"],
)
def test_no_secret_is_shown(line: str) -> None:
    reason = apply_start.find_reason(f"{line}\n", None, PROXY)
    assert "hu%sh" not in reason and '"%sh"' not in reason and "abc-def" not in reason
    assert apply_start.find_reason("failed to start daemon: no space left\n", PROXY) == "failed to start daemon: no space left"


@pytest.mark.parametrize("fails", ["nope", "driver"], ids=["starts again", "stays down"])
def test_the_last_lines_leave_out_the_restored_settings(host: EngineHost, fails: str) -> None:
    take_applied()
    host.file.write_text(OLD)
    host.fails = fails
    written = run(host, storage_driver="nope")
    for name in ("node3", "node1", "node2"):
        note_applied(name, written)
    note_restored("node2", run(host, restart=True)["_restored"])
    assert take_applied() == ["It has applied:", f'  node1, node3: {host.file}: set storage-driver to "nope"']


def test_the_default_stop_timeout_needs_no_restart(host: EngineHost) -> None:
    result = run(host, default_stop_timeout=30)
    assert ([step["action"] for step in result["steps"]], result["pending_restart"]) == (["write", "reload"], [])
