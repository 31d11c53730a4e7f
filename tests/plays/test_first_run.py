# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The sweep of a first run: it ends at each write of its batches, and the same command must then build the same swarm."""

import os
import signal
from collections.abc import Callable, Mapping
from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine import client

from plays.hosts import PROGRAMS, Host
from plays.scenarios import TREE, Ended, Stage, play_scenario

pytestmark = [pytest.mark.playbook, pytest.mark.programs("unshare", "nsenter", "ip", "nft", "iptables-nft", "ipset")]
SITE = {
    "swarm_settings": {"default_addr_pool": ["10.200.0.0/16"]},
    "swarm_ingress": {"subnet": "10.200.9.0/24"},
    "swarm_networks": [{"name": "front", "subnet": "10.200.1.0/24"}],
    "swarm_secrets": [{"name": "password", "content": "of-the-shop"}],
    "swarm_services": [{"name": "web", "image": "web:1", "networks": ["front"], "secrets": ["password"], "publish": ["8080:80"]}],
}
MOST_WRITES = 40
SYSTEMCTL = """#!/bin/sh
case " $* " in *" enable "* | *" start "* | *" restart "* | *" reload "* | *" daemon-reload "*)
    echo >>/run/writes
    [ "$(grep -c '' /run/writes)" != {number} ] || {{ echo "$*" >/run/ended; {ending}; }}
esac
exec {real} "$@"
"""
OF_SYSTEMCTL = {"killed": "kill -9 $PPID; exit 1", "error": "echo the sweep fails this call >&2; exit 1"}
type Interruption = Callable[[Mapping[str, Host], int], Callable[[], str]]
"""Ends the run at the write with this number. Its result returns this write, or "" if the run had fewer."""


def at_systemctl(ending: str) -> Interruption:
    def interrupt(hosts: Mapping[str, Host], number: int) -> Callable[[], str]:
        program, ended = (hosts["node1"].root / name for name in ("usr/sbin/systemctl", "run/ended"))
        program.unlink()
        program.write_text(SYSTEMCTL.format(number=number, ending=OF_SYSTEMCTL[ending], real=PROGRAMS / "systemctl"))
        program.chmod(0o755)
        return lambda: ended.read_text() if ended.exists() else ""

    return interrupt


def at_engine(ending: str) -> Interruption:
    def interrupt(hosts: Mapping[str, Host], number: int) -> Callable[[], str]:
        seen: list[str] = []

        def write(host: Host, call: object) -> None:
            # a run that has lost its lock waits until the lock expires
            if "lock" in str(getattr(call, "body", "")):
                return
            seen.append(str(call))
            if len(seen) == number:
                if ending == "killed":
                    kill_modules(host)
                raise client._refused(str(call), 500, "the sweep fails this call")

        for host in hosts.values():
            host.engine.interfere = lambda call, host=host: write(host, call)
        return lambda: "".join(seen[number - 1 : number])

    return interrupt


def kill_modules(host: Host) -> None:
    """Kill the processes that hold the lock of a host."""
    lock = (host.root / "run/meshwork-swarm.lock").stat().st_ino
    for line in Path("/proc/locks").read_text().splitlines():
        *_kind, process, file, _start, _end = line.split()
        if file.endswith(f":{lock}"):
            os.kill(int(process), signal.SIGKILL)


def state_of(hosts: Mapping[str, Host]) -> dict:
    """Return what the run has built, as the Engine, the kernel and the folders show it."""
    engine = hosts["node1"].engine
    found = {kind: sorted(each["Spec"]["Name"] for each in engine.get(f"/{kind}")) for kind in ("services", "secrets")}
    found["nodes"] = len(engine.get("/nodes"))
    found["networks"] = {each["Name"]: each["IPAM"]["Config"] for each in engine.get("/networks") if each["Scope"] == "swarm"}
    for name, host in hosts.items():
        files = sorted(str(path.relative_to(host.root)) for path in (host.root / "etc").rglob("*") if not path.is_dir())
        rules = [line for lines in host.rules().values() for line in lines if line.startswith(("-A", "add", "\t"))]
        found[name] = files, rules, sorted(path.name for path in (host.root / "run/units").iterdir())
    return found


def sweep(stage: Stage, interrupt: Interruption) -> tuple[dict, dict[str, tuple[Ended, Ended, dict]]]:
    """Return the state after a whole run, and for each write the run that ends there, its repetition and the state."""
    found = {}
    for number in range(1, MOST_WRITES):
        with stage.hosts() as hosts:
            ended_at = interrupt(hosts, number)
            first = stage.play("site", SITE)
            if not ended_at():
                assert first.returncode == 0, first.output
                return state_of(hosts), found
            found[f"{number}: {ended_at()}"] = first, stage.play("site", SITE), state_of(hosts)
    raise AssertionError(f"the run has more than {MOST_WRITES} writes")


def kill_at_systemctl(stage: Stage) -> tuple:
    return sweep(stage, at_systemctl("killed"))


def fail_at_systemctl(stage: Stage) -> tuple:
    return sweep(stage, at_systemctl("error"))


def kill_at_engine(stage: Stage) -> tuple:
    return sweep(stage, at_engine("killed"))


def fail_at_engine(stage: Stage) -> tuple:
    return sweep(stage, at_engine("error"))


@pytest.mark.parametrize("scenario", [kill_at_systemctl, fail_at_systemctl, kill_at_engine, fail_at_engine])
def test_a_first_run_can_end_at_any_write(scenario: Callable) -> None:
    whole, swept = play_scenario(TREE, scenario)
    assert len(swept) >= 3
    for write, (first, again, state) in swept.items():
        assert "SWMTKN" not in first.output + again.output, write
        assert again.returncode == 0, f"{write}\n{again.output[-2500:]}"
        assert state == whole, write
        # the task of the services has the name of their phase, and the only config is the record of their release
        is_of_services = "/services" in write or "/configs" in write
        if scenario in (fail_at_systemctl, fail_at_engine) and first.returncode and not is_of_services:
            assert "In the phase " in first.output, f"{write}\n{first.output[-2500:]}"


def create_a_swarm_behind_a_narrow_route(stage: Stage) -> Ended:
    with stage.hosts() as hosts:
        hosts["node2"].run("ip", "route", "add", hosts["node1"].engine.address, "dev", "eth0", "mtu", "1300")
        return stage.play("site", {**SITE, "swarm_networks": [{"name": "front", "subnet": "10.200.1.0/24", "mtu": 1500}]}, "--check")


def test_the_plan_of_the_networks_has_the_mtu_that_the_test_packets_have_found() -> None:
    ended = play_scenario(TREE, create_a_swarm_behind_a_narrow_route)
    (line,) = [line for line in ended.output.splitlines() if "network front" in line and "1300" in line][:1] or [""]
    assert "node2" in line, ended.output[-2500:]
