# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The output of systemctl and dockerd, and the configuration file on a host."""

import json
import os
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.commands import Finished
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import Host
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.apply import read_objection, read_version, write_settings
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.read_saved_availability import read_saved_availability
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.read_service import read_unit

# Debian 12, docker.io 20.10.24
UNIT = """\
MainPID=1262
ExecStart={ path=/usr/sbin/dockerd ; argv[]=/usr/sbin/dockerd -H fd:// --containerd=/run/containerd/containerd.sock $DOCKER_OPTS ; ignore_errors=no ; start_time=[Sat 2026-11-21 10:51:30 UTC] ; stop_time=[n/a] ; pid=1262 ; code=(null) ; status=0/0 }
ActiveState=active
UnitFileState=enabled
"""  # noqa: E501


def test_the_properties_of_the_unit() -> None:
    unit = read_unit(UNIT)
    assert (unit["MainPID"], unit["ActiveState"], unit["UnitFileState"]) == ("1262", "active", "enabled")
    assert unit["ExecStart"] == ["/usr/sbin/dockerd", "-H", "fd://", "--containerd=/run/containerd/containerd.sock", "$DOCKER_OPTS"]
    assert read_unit("MainPID=0\nActiveState=inactive\nUnitFileState=\n")["ExecStart"] == []


@pytest.mark.parametrize(
    ("shown", "version"),
    [
        ("Docker version 20.10.24+dfsg1, build 297e128", (20, 10)),
        ("Docker version 29.4.0, build abc", (29, 4)),
        ("something else", ()),
    ],
)
def test_the_version_of_the_engine(shown: str, version: tuple[int, ...]) -> None:
    assert read_version(shown) == version


def test_the_error_of_dockerd_does_not_name_the_temporary_file() -> None:
    error = (
        "unable to configure the Docker daemon with file /tmp/x.json: the following directives don't match any configuration option: nope\n"
    )
    assert read_objection(Finished(1, "", error), "/tmp/x.json") == "the following directives don't match any configuration option: nope"


@pytest.mark.parametrize(
    ("text", "node", "availability"),
    [("pause n1\n", "n1", "pause"), ("pause n1\n", "n2", ""), ("active\n", "n2", "active"), ("active n1\n", "", ""), (None, "n1", "")],
)
def test_the_saved_availability_belongs_to_one_node(text: str | None, node: str, availability: str) -> None:
    class SavingHost(Host):
        def read(self, path: str) -> str | None:
            return text

    assert read_saved_availability(SavingHost()).of(node) == availability


def test_a_file_keeps_its_mode_and_a_link_stays_one(tmp_path: Path) -> None:
    real, link = tmp_path / "real.json", tmp_path / "etc" / "daemon.json"
    link.parent.mkdir()
    real.write_text("{}")
    real.chmod(0o640)
    link.symlink_to(real)
    write_settings(str(link), '{"debug": true}\n')
    assert link.is_symlink() and real.read_text() == '{"debug": true}\n'
    assert real.stat().st_mode & 0o777 == 0o640
    assert sorted(os.listdir(tmp_path)) == ["etc", "real.json"]


def test_only_the_owner_can_read_a_new_file(tmp_path: Path) -> None:
    path = tmp_path / "docker" / "daemon.json"
    write_settings(str(path), "{}\n")
    assert path.stat().st_mode & 0o777 == 0o600


@pytest.mark.parametrize(
    ("settings", "mode"),
    [
        ({"debug": True}, 0o644),
        ({"proxies": {"http-proxy": "http://proxy.example.org:3128"}}, 0o644),
        ({"proxies": {"http-proxy": "http://me:planted@proxy.example.org:3128"}}, 0o640),
        ({"log-opts": {"splunk-token": "planted"}}, 0o640),
    ],
)
def test_other_users_cannot_read_a_file_with_credentials(tmp_path: Path, settings: dict[str, Any], mode: int) -> None:
    path = tmp_path / "daemon.json"
    path.write_text("{}")
    path.chmod(0o644)
    write_settings(str(path), json.dumps(settings))
    assert path.stat().st_mode & 0o777 == mode
