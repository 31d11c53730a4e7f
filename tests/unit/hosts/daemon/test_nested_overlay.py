# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Data folders on overlayfs."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Plan
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import Host
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.plan import Daemon, RequestedDaemon, plan_daemon
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.read_nested_overlay import read_nested_overlay

DOCKER, CONTAINERD = "/var/lib/docker", "/var/lib/containerd"


class Container(Host):
    def __init__(self, volumes: list[str], files: dict[str, str] | None = None) -> None:
        super().__init__()
        mounts = ["overlay / overlay rw 0 0", *(f"/dev/vda {volume} ext4 rw 0 0" for volume in volumes)]
        self.files = {"/proc/self/mounts": "\n".join(mounts), **(files or {})}

    def read(self, path: str) -> str | None:
        return self.files.get(path)

    def exists(self, path: str) -> bool:
        return path in self.files


def plan(host: Host, major: int, settings: dict[str, Any], member: bool = False) -> Plan[Daemon]:
    requested = RequestedDaemon("/etc/docker/daemon.json", settings, next_version=(major, 1))
    return plan_daemon(requested, Daemon(member=member, overlay=read_nested_overlay(host, DOCKER)))


@pytest.mark.parametrize(
    ("volumes", "major", "settings", "fix"),
    [
        ([], 29, {}, f"`--volume {DOCKER} --volume {CONTAINERD}`"),
        ([DOCKER], 29, {}, f"`--volume {CONTAINERD}`"),
        ([DOCKER], 26, {"features": {"containerd-snapshotter": True}}, f"`--volume {CONTAINERD}`"),
        ([CONTAINERD], 26, {"storage-driver": "overlay2"}, f"`--volume {DOCKER}`"),
    ],
)
def test_a_new_host_that_could_start_no_container_is_refused(volumes: list[str], major: int, settings: dict[str, Any], fix: str) -> None:
    (problem,) = plan(Container(volumes), major, settings).problems
    assert fix in problem.fix


@pytest.mark.parametrize(("major", "member", "impact"), [(26, False, "vfs"), (29, True, "cannot start containers")])
def test_a_host_that_can_work_gets_a_warning(major: int, member: bool, impact: str) -> None:
    result = plan(Container([]), major, {}, member)
    (warning,) = result.warnings
    assert impact in warning
    assert result.problems == ()


@pytest.mark.parametrize(
    ("host", "major", "settings"),
    [
        (Container(["/var"]), 29, {}),
        (Container([DOCKER]), 26, {}),
        (Container([]), 29, {"storage-driver": "vfs"}),
        (Container([DOCKER], {f"{DOCKER}/overlay2": ""}), 29, {}),
        (Container([DOCKER], {f"{DOCKER}/containerd/daemon": ""}), 29, {}),
        (Container([DOCKER, "/data"], {"/etc/containerd/config.toml": "version = 3\nroot = '/data/containerd'\n"}), 29, {}),
    ],
)
def test_a_folder_without_layers_of_overlayfs_is_not_named(host: Host, major: int, settings: dict[str, Any]) -> None:
    result = plan(host, major, settings)
    assert (result.problems, result.warnings) == ((), ())
