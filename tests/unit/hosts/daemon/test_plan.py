# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan for the Engine's configuration file."""

from dataclasses import replace
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.plan import (
    Daemon,
    Marker,
    RequestedDaemon,
    plan_daemon,
    show_daemon,
)

FILE = "/etc/docker/daemon.json"
UNIT = ("-H", "fd://", "--containerd=/run/containerd/containerd.sock")


def requested(swarm: bool = True, path: str = FILE, **settings: Any) -> RequestedDaemon:
    return RequestedDaemon(path, {name.replace("_", "-"): value for name, value in settings.items()}, swarm)


def problems(daemon: RequestedDaemon, found: Daemon) -> list[str]:
    return [str(problem) for problem in plan_daemon(daemon, found).problems]


def test_a_running_engine_is_reloaded_if_that_applies_a_setting() -> None:
    plan = plan_daemon(requested(debug=True, log_driver="local"), Daemon({"mtu": 1450}, running=True, arguments=UNIT))
    assert [(step.action, step.description) for step in plan.steps] == [
        ("write", f'{FILE}: set debug to true; set log-driver to "local"'),
        ("reload", "reload the Engine, which applies debug"),
    ]
    assert plan.after.settings == {"mtu": 1450, "debug": True, "log-driver": "local"}
    assert plan.after.restart == ("log-driver",)
    assert plan_daemon(requested(debug=True, log_driver="local"), plan.after).steps == ()


def test_a_stopped_engine_needs_no_reload() -> None:
    plan = plan_daemon(requested(debug=True, log_driver="local"), Daemon(None, arguments=UNIT))
    assert [step.action for step in plan.steps] == ["write"]
    assert plan.after.restart == ()


def test_the_reload_of_an_interrupted_run_is_completed() -> None:
    found = Daemon({"debug": True}, running=True, reload=("debug",), restart=("log-driver",))
    plan = plan_daemon(requested(debug=True), found)
    assert [step.action for step in plan.steps] == ["reload"]
    assert plan.after.restart == ("log-driver",)
    assert Marker("12:34", (), ("log-driver",)).of("12:34").restart == ("log-driver",)
    # a new process has read the whole file
    assert Marker("12:34", (), ("log-driver",)).of("56:78").restart == ()


def test_no_file_is_created_without_settings() -> None:
    plan = plan_daemon(requested(), Daemon(None))
    assert plan.steps == () and show_daemon(requested(), plan.after) == {}


def test_a_diff_has_no_passwords() -> None:
    found = Daemon({"proxies": {"http-proxy": "http://me:secret@proxy"}})
    assert show_daemon(requested(), found) == {FILE: {"proxies": {"http-proxy": "http://***@proxy"}}}


INCOMPATIBLE = "(--live-restore daemon configuration is incompatible with swarm mode)"
LIVE = f"{INCOMPATIBLE}. Set live-restore: false, or live-restore: null to remove the key."
UNIT_FIX = "from the ExecStart of docker.service (systemctl edit docker.service)."


@pytest.mark.parametrize(
    ("daemon", "found", "expected"),
    [
        (
            requested(debug=True),
            Daemon(None, installed=False),
            [
                f"{FILE}: this host has no Docker Engine (dockerd). Install Docker, or run the role "
                "meshwork.swarm.engine with engine_source: "
                "distribution or docker."
            ],
        ),
        (requested(), Daemon({"live-restore": True}), [f"{FILE}: live-restore is true. This host could not join a swarm {LIVE}"]),
        (
            requested(swarm=False, live_restore=True),
            Daemon({}, member=True),
            [f"{FILE}: live-restore is true. The Engine of this host would not start again {LIVE}"],
        ),
        (requested(swarm=False, live_restore=True), Daemon({}), []),
        (
            requested(),
            Daemon({}, arguments=("-H", "fd://", "--live-restore")),
            [
                f"{FILE}: docker.service starts dockerd with --live-restore. This host could not join a swarm {INCOMPATIBLE}. "
                f"Remove --live-restore {UNIT_FIX}"
            ],
        ),
        (requested(swarm=False), Daemon({}, arguments=("--live-restore",)), []),
        (requested(), Daemon({}, arguments=("--live-restore=false",)), []),
        (requested(live_restore=None), Daemon({"live-restore": True}, member=True), []),
        (
            requested(hosts=["tcp://0.0.0.0:2375"]),
            Daemon({}, arguments=UNIT),
            [
                f"{FILE}: hosts is set here, and docker.service starts dockerd with -H. dockerd does not start with both. "
                f"Remove the key (hosts: null), or remove -H {UNIT_FIX}"
            ],
        ),
        (
            requested(debug=True),
            Daemon({}, arguments=("--config-file", "/srv/daemon.json")),
            [
                f"{FILE}: the Engine on this host reads /srv/daemon.json. Set path: /srv/daemon.json, or remove "
                "--config-file from the ExecStart "
                "of docker.service."
            ],
        ),
        (
            requested(firewall_backend="nftables"),
            Daemon({}, version=(29, 4)),
            [
                f"{FILE}: firewall-backend is nftables, which Engine 29.4 does not support in swarm mode. This host "
                "could not join a swarm. "
                "Set firewall-backend: iptables."
            ],
        ),
        (requested(), Daemon({"firewall-backend": "nftables"}, version=(29, 10), member=True, running=True), []),
        (requested(firewall_backend="nftables"), Daemon({}, version=(29, 10)), []),
        (
            requested(mtu="big"),
            Daemon({}, objection="cannot unmarshal string into Go struct field Config.mtu of type int"),
            [
                f"{FILE}: dockerd refuses the settings: cannot unmarshal string into Go struct field Config.mtu of type int. "
                "Correct the settings."
            ],
        ),
    ],
)
def test_settings_that_do_not_work_are_refused(daemon: RequestedDaemon, found: Daemon, expected: list[str]) -> None:
    assert problems(daemon, found) == expected


def test_check_mode_does_not_need_the_engine() -> None:
    daemon = RequestedDaemon(FILE, {"debug": True}, packages=("docker-ce",), libraries=True)
    assert plan_daemon(daemon, Daemon(None, installed=False), checking=True).problems == ()


def test_missing_packages_and_libraries_are_problems() -> None:
    daemon = RequestedDaemon(FILE, {}, packages=("docker-ce=5:28.*", "containerd.io"), libraries=True)
    found = Daemon({}, packages={"docker-ce": ("5:27.1-1",), "containerd.io": ("1.7",)}, libraries={"docker": "5.0.3"}, python="/bin/py")
    assert problems(daemon, found) == [
        f"{FILE}: these packages are not installed: docker-ce=5:28.*. Install them, or run the role meshwork.swarm.engine.",
        "/bin/py: this Python does not have pyroute2. Install them for this Python, set ansible_python_interpreter to another Python, "
        "or run the role meshwork.swarm.engine with engine_python: packages or venv.",
    ]
    complete = replace(found, packages={**found.packages, "docker-ce": ("5:28.5-1",)}, libraries={"docker": "7.1", "pyroute2": "0.7"})
    assert problems(daemon, complete) == []


def test_experimental_nftables_is_an_impact() -> None:
    plan = plan_daemon(requested(firewall_backend="nftables"), Daemon({}, version=(29, 10), member=True, running=True))
    assert not plan.problems and "is experimental" in plan.steps[0].impact
