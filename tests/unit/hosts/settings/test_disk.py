# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The timer that prunes images, its script with a simulated docker CLI, and the warning about logs without a size limit."""

import os
import subprocess
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.disk import prune_files
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.files import PRUNE_SCRIPT
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.model import FEATURES, OPTIONS, parse_host
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.observed import Observed
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings.plan import plan_host

KERNEL = {"net/ipv4/ip_forward": "1", "net/bridge/bridge-nf-call-iptables": "1"}


def plan(found: Observed, **options: Any) -> Any:
    return plan_host(parse_host({**{name: entry.get("default") for name, entry in OPTIONS.items()}, **options}), found)


def actions(found: Observed, **options: Any) -> list[str]:
    return [step.action for step in plan(found, **options).steps]


READY = plan(Observed(features=dict.fromkeys(each.name for each in FEATURES), parameters=KERNEL)).after
PRUNING = plan(READY, prune_days=7).after


def test_the_timer_is_installed_changed_and_removed() -> None:
    assert actions(READY, prune_days=0) == actions(PRUNING, prune_days=7) == actions(PRUNING) == []
    assert actions(READY, prune_days=7) == ["write", "write", "write", "enable"]
    assert actions(replace(PRUNING, timer=frozenset({"enabled"})), prune_days=7) == ["enable"]
    assert "older than 1 day" in plan(PRUNING, prune_days=1).steps[-1].impact
    assert actions(PRUNING, prune_days=0) == ["disable", "remove", "remove", "remove"]
    assert plan(PRUNING, prune_days=0).after == READY
    assert actions(PRUNING, state="absent")[0] == "disable"


def test_the_timer_needs_systemd_and_an_age() -> None:
    assert "needs systemd" in str(plan(replace(READY, timer=None), prune_days=7).problems[0])
    with pytest.raises(SwarmError, match="prune_days: -1 is not valid"):
        plan(READY, prune_days=-1)


OLD, NEVER, FUTURE = '"2020-01-01T00:00:00.1Z"', '"0001-01-01T00:00:00Z"', '"2999-01-01T00:00:00Z"'
IMAGES = {
    "pulled": f'{OLD}|{NEVER}|["registry:5000/web:1","registry:5000/web:stable"]|["registry:5000/web@sha256:1"]',
    "by-digest": f'{OLD}|{NEVER}|[]|["web@sha256:2"]',
    "dangling": f"{OLD}|{NEVER}|null|null",
    "not-in-its-registry": f'{OLD}|{OLD}|["shop:1"]|["shop@sha256:unknown"]',
    "private": f'{OLD}|{OLD}|["login/shop:1"]|["login/shop@sha256:unknown"]',
    "private-built": f'{OLD}|{OLD}|["login/shop:2"]|["login/shop@sha256:unknown"]',
    "plain-http": f'{OLD}|{OLD}|["insecure/shop:1"]|["insecure/shop@sha256:unknown"]',
    "built": f'{OLD}|{OLD}|["shop:2"]|[]',
    "renamed": f'{OLD}|{OLD}|["web:3","mine:3"]|["web@sha256:3"]',
    "0123456789abcdef": f'{OLD}|{OLD}|["web:4","web:4-0123456789ab"]|["web@sha256:4"]',
    "used": f'{OLD}|{NEVER}|["web:5"]|["web@sha256:5"]',
    "new": f'{FUTURE}|{NEVER}|["web:6"]|["web@sha256:6"]',
    "just-tagged": f'{OLD}|{FUTURE}|["web:7"]|["web@sha256:7"]',
}
DOCKER = """#!/bin/sh
cd "$(dirname "$0")"
case "$*" in
    info*) cat store ;;
    "image ls"*) ls images | sed s/^/sha256:/ ;;
    "image inspect"*) cat "images/${5#sha256:}" ;;
    "container ls"*used) echo container ;;
    "container ls"*) ;;
    "system dial-stdio")
        read -r request
        case $request in
            */distribution/insecure/*) echo "HTTP/1.0 200 OK" ;;
            */distribution/login/*) echo "HTTP/1.0 401 Unauthorized" ;;
            */images/sha256:private/*) echo '{"Identity":{"Pull":[{"Repository":"docker.io/login/shop"}]}}' ;;
            *) echo "HTTP/1.0 404 Not Found"; echo "manifest unknown" ;;
        esac ;;
    manifest*unknown) exit 1 ;;
    manifest*) ;;
    *) echo "$*" ;;
esac
"""


@pytest.mark.parametrize(
    ("store", "also"), [("[[Supports d_type true]]", ["shop:1", "login/shop:2"]), ("[[driver-type io.containerd.snapshotter.v1]]", [])]
)
def test_only_old_unused_images_that_a_node_can_pull_again_are_removed(tmp_path: Path, store: str, also: list[str]) -> None:
    (tmp_path / "images").mkdir()
    files = {"docker": DOCKER, "store": store, "prune": str(prune_files(7)[PRUNE_SCRIPT])}
    for name, text in {**files, **{f"images/{name}": facts for name, facts in IMAGES.items()}}.items():
        (tmp_path / name).write_text(text)
    (tmp_path / "docker").chmod(0o755)
    environment = {"PATH": f"{tmp_path}:{os.defpath}"}
    done = subprocess.run(["/bin/sh", tmp_path / "prune", "7"], env=environment, capture_output=True, text=True, check=True, timeout=60)
    removed = ["web@sha256:2", "sha256:dangling", *also, "insecure/shop:1", "login/shop:1", "registry:5000/web:1 registry:5000/web:stable"]
    commands = {line for line in done.stdout.splitlines() if not line.startswith("Kept ")}
    assert commands == {*(f"image rm {each}" for each in removed), "builder prune --all --force --filter until=168h"}
    assert "Kept shop:2: it was built" in done.stdout
    if not also:
        assert "Kept shop:1: its registry does not confirm that it has the image: manifest unknown" in done.stdout
        assert "Kept login/shop:2: its registry needs a login" in done.stdout
    assert not done.stderr


def test_needrestart_leaves_the_timers_and_other_units_alone() -> None:
    path = "/etc/needrestart/conf.d/meshwork-swarm.conf"
    written = plan(replace(READY, needrestart=True)).after
    program = written.files[path] + 'for $unit (@ARGV) { print grep($unit =~ $_, keys %{$nrconf{override_rc}}) ? "skip " : "restart " }'
    units = ["meshwork-swarm-floating.service", "nginx.service"]
    assert subprocess.check_output(["perl", "-e", program, *units], text=True, timeout=60).split() == ["skip", "restart"]
    assert path not in {**READY.files, **plan(written, state="absent").after.files}
