# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The membership of a host whose Engine does not answer."""

import json
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.commands import Command
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import EngineUnreachable, MissingLibrary
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine import client
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership import read_files
from fakes.engine import FakeEngine
from fakes.module import Runner

from ...operations.swarm.test_compare_hosts import PEM

UNREACHABLE = EngineUnreachable("no Engine answers")


class Files:
    """A host whose Engine stores its data in a folder, set by an argument of dockerd or in daemon.json."""

    def __init__(self, folder: Path, argument: bool) -> None:
        self._unit = f" --data-root={folder}" if argument else ""
        self._settings = {} if argument else {"data-root": str(folder)}

    def output(self, _command: Command) -> str:
        return f"ExecStart={{ path=/usr/bin/dockerd ; argv[]=/usr/bin/dockerd -H fd://{self._unit} ; ignore_errors=no }}\n"

    def read(self, _path: str) -> str:
        return json.dumps(self._settings)


def create_swarm_files(folder: Path) -> None:
    (folder / "swarm" / "certificates").mkdir(parents=True)
    (folder / "swarm" / "docker-state.json").write_text("{}")
    (folder / "swarm" / "certificates" / "swarm-node.crt").write_text(PEM)


@pytest.mark.parametrize("argument", [True, False], ids=["systemd unit", "daemon.json"])
def test_role_and_ids_are_read_from_the_certificate(tmp_path: Path, argument: bool) -> None:
    create_swarm_files(tmp_path)
    found = read_files.read_cluster_files(UNREACHABLE, Files(tmp_path, argument))  # type: ignore[arg-type]
    shown = {name: found["membership"][name] for name in ("state", "role", "node_id", "live_manager", "error")}
    identity = {"role": "manager", "node_id": "vvvivl4chljsnkz4ufl6s221l"}
    assert shown == {"state": "unknown", **identity, "live_manager": False, "error": "no Engine answers"}
    assert found["host"]["certificate"]["swarm_id"] == "xve5iypgwbr9k346vqtxaeeso"


def test_the_files_are_read_although_the_configuration_is_not_valid(tmp_path: Path) -> None:
    create_swarm_files(tmp_path)
    host = Files(tmp_path, True)
    host.read = lambda _path: "{"  # type: ignore[method-assign]
    found = read_files.read_cluster_files(UNREACHABLE, host)  # type: ignore[arg-type]
    assert found["membership"]["state"] == "unknown"


def test_a_host_without_swarm_files_is_in_no_swarm(tmp_path: Path) -> None:
    found = read_files.read_cluster_files(UNREACHABLE, Files(tmp_path, True))  # type: ignore[arg-type]
    assert (found["membership"]["state"], found["membership"]["error"], found["host"]["certificate"]) == ("inactive", "", None)


def test_the_error_of_the_engine_is_raised_if_files_cannot_be_read(tmp_path: Path) -> None:
    (tmp_path / "swarm").write_text("no folder")
    with pytest.raises(EngineUnreachable, match="no Engine answers"):
        read_files.read_cluster_files(UNREACHABLE, Files(tmp_path, True))  # type: ignore[arg-type]


@pytest.mark.parametrize("offline", [True, False])
def test_files_are_read_only_with_the_option_offline(
    run_module: Runner, monkeypatch: pytest.MonkeyPatch, tmp_path: Path, offline: bool
) -> None:
    def missing(*_arguments: Any) -> None:
        raise MissingLibrary("docker", "python3-docker")

    monkeypatch.setattr(client, "Engine", missing)
    monkeypatch.setattr(read_files, "read_cluster_files", lambda reason: {"membership": {"error": str(reason)}})
    result = run_module.ended("cluster_info", {"offline": offline, "docker_host": f"unix://{tmp_path}/docker.sock"})
    assert result["failed"] is not offline
    assert "The Python library docker is not installed" in (result["membership"]["error"] if offline else result["msg"])


def test_a_host_that_has_not_joined_yet_is_not_the_manager_that_it_calls(run_module, monkeypatch):
    engine = FakeEngine(on_this_host=True)
    joining = {
        "LocalNodeState": "error",
        "NodeID": "",
        "NodeAddr": "10.0.0.11",
        "RemoteManagers": [{"NodeID": "", "Addr": "10.0.0.9:2377"}],
    }
    monkeypatch.setattr(engine, "get", lambda path, *_query: {"Swarm": joining} if path == "/info" else [])
    host = run_module("cluster_info", engine, {})["host"]
    assert (host["manager_addr"], host["manager_addr_here"]) == ("", None)
