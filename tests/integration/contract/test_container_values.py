# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Values of containers that Docker stores in another form, or completes. Each is applied once, and then nothing is left to do."""

from collections.abc import Iterator
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.variables import parse_variable
from fakes.module import Runner

from .subjects import IMAGE, Subject

NAME = "contract-values"
VALUES: list[dict[str, Any]] = [
    *({"working_dir": path} for path in ("/www/", "//www/./a/../", "/", "")),
    {"command": [""], "args": ["/serve"]},
    {"command": [], "args": []},
    {"user": "", "hostname": "", "stop_signal": "", "env": {}, "labels": {}, "groups": []},
    {"user": "0:0", "hostname": "Web.Example.org", "stop_signal": "term", "stop_grace_period": "0s", "groups": [0, "root", "0"]},
    {"env": {"PATH": None, "EMPTY": "", "A": "a=b\n", "B": True}, "labels": {"a": None, "b": 1}},
    {"limits": {"pids": -1, "cpus": "0", "memory": "0"}, "reservations": {"memory": "0"}, "oom_score_adj": 0},
    {"limits": {"swap": "0"}},
    {"limits": {"swap": "-1", "pids": 0}},
    {"limits": {"memory": "10000001", "swap": "10000001"}},
    {"limits": {"memory": "16M", "swap": "0"}},
    {"logging": {"driver": "", "options": {}}},
    {"logging": {"driver": "none"}},
    {"cap_add": ["all", "cap_net_admin"], "cap_drop": ["chown", "CHOWN"], "ulimits": [{"name": "core", "soft": -1}]},
    {"privileged": True, "selinux": {"disable": False}, "apparmor": "default", "no_new_privileges": False, "seccomp": {"mode": "default"}},
    {"privileged": True, "selinux": {"level": "s0"}, "init": False, "restart": "no"},
    {"hosts": {"a": "FD00:0::1", "b": ["192.0.2.1", "192.0.2.1"], "c": "host-gateway"}},
    {"dns": {"nameservers": ["FD00:0::53", "192.0.2.53", "192.0.2.53"], "search": ["."], "options": ["ndots:0"]}},
    {"healthcheck": {"test": [], "interval": "0", "retries": 0, "disable": False}},
    {"healthcheck": {"disable": True}},
    {"publish": ["0.0.0.0:18700:80", "[::]:18700:80", "80", "18701:80/udp", {"target_port": 81, "published_port": 0}]},
    {"mounts": ["/etc/:/a/", "/etc//ssl/..:/b/./c:ro", "/c/", {"type": "tmpfs", "target": "/d/", "tmpfs_options": {"mode": "1777"}}]},
    {"mounts": [{"type": "volume", "source": "", "target": "/e"}]},
    {"devices": ["/dev/null:/dev/sink/:wr"], "sysctls": {"net/ipv4/ip_forward": 1}},
    {"networks": ["host"], "hostname": ""},
]


@pytest.fixture
def removed(subject: Subject) -> Iterator[Subject]:
    """The Engine, whose containers of this test are removed afterwards."""
    yield subject
    for each in subject.get("/containers/json", all="true"):
        if each["Names"][0].startswith(f"/{NAME}"):
            subject.delete(f"/containers/{each['Id']}")


@pytest.mark.parametrize("options", VALUES, ids=lambda options: "-".join(options))
def test_a_value_converges_and_survives_a_recreation(options: dict[str, Any], removed: Subject, run_module: Runner) -> None:
    def steps(**more: Any) -> list[str]:
        entry = {"name": NAME, "image": IMAGE, "state": "stopped", **options, **more}
        parsed = parse_variable("swarm_containers", [entry], lambda value: value)
        assert not parsed.problems
        result = run_module("containers", removed.engine, {"containers": parsed.value})
        if result["failed"]:
            return [result["msg"]]
        return [step["action"] for step in result["steps"] if step["item"].startswith("container ")]

    if {"memory", "swap"} <= set(options.get("limits", ())) and removed.get("/info").get("SwapLimit") is False:
        # on such a kernel, Docker discards the limit
        assert "Docker has ignored an option: limits.swap" in steps()[0]
        return
    assert [steps(), steps(), steps(tty=True), steps()] == [["create"], [], ["replace"], []]
