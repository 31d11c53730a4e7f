# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Nothing stops a Docker whose bridges are in another zone of firewalld."""

from dataclasses import asdict, replace
from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.commands import Finished
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon import apply, apply_service, read_next_start
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.offer import Offer
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.plan import Daemon, RequestedDaemon, plan_daemon
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.series import release
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.upgrade import Software, plan_upgrade
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.zones import Zones
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.backup_role.tasks import plan_backup_restart
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.engine_role.tasks import configure_engine, plan_engine_restarts
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.firewall_role.docker_rules import plan_firewall_restart
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.host_role.tasks import plan_gwbridge_replacements
from fakes.site import report, run_of

from .test_newer_engines import judged, swarm_run
from .test_plan_role import running

ACTIVE = """docker
  interfaces: br-0123456789ab
public (default)
  interfaces: eth0 br0
trusted
  interfaces: docker0 docker_gwbridge br-ba9876543210
  sources: 10.0.0.0/8
"""
TRUSTED = {"docker0": "trusted"}
BOTH = Zones(TRUSTED, TRUSTED, is_running=True, is_enabled=True)


@pytest.fixture
def host(tmp_path, monkeypatch):
    """A host with firewalld. `changes` has the commands that must succeed."""
    (tmp_path / "trusted.xml").write_text('<zone><interface name="docker0"/><!-- <interface name="docker_gwbridge"/> --></zone>')
    monkeypatch.setattr(read_next_start, "ZONE_FILES", tmp_path)
    changes = []
    return SimpleNamespace(
        has=lambda _program: True,
        read=lambda _path: None,
        exists=lambda path: path.endswith("docker.xml") or path.startswith("/sys/class/net/br"),
        run=lambda command: Finished(0, ACTIVE if "--get-active-zones" in command.argv else "", ""),
        output=changes.append,
        changes=changes,
    )


def test_only_the_bridges_of_docker_count(host):
    zones = read_next_start.read_zones(host)
    assert (sorted(zones.runtime), zones.permanent) == (["br-ba9876543210", "docker0", "docker_gwbridge"], TRUSTED)
    assert "docker0" not in read_next_start.read_zones(host, {"bridge": "none"}).runtime
    assert not read_next_start.read_zones(host, {"iptables": False}).problems()


def test_the_fix_covers_both_configurations():
    commands = "firewall-cmd --permanent --zone=trusted --remove-interface=docker0; firewall-cmd --zone=docker --change-interface=docker0"
    assert f"`{commands}`" in BOTH.problems()[0].fix


def test_no_module_stops_docker_but_each_can_start_it(host, monkeypatch):
    monkeypatch.setattr(apply_service, "Host", lambda _timeout: host)
    with pytest.raises(SwarmError, match="ZONE_CONFLICT"):
        apply_service.control(apply_service.STOP, 1)
    apply_service.control(apply_service.START, 1)
    assert host.changes == [apply_service.START]


@pytest.mark.parametrize(
    ("variables", "is_refused"),
    [
        ({"engine_daemon": {"log-driver": "local"}}, True),
        ({"engine_daemon": {"log-driver": "local"}, "engine_restart": "never"}, False),
        ({"engine_daemon": {"debug": True}}, False),
        ({}, False),
    ],
)
def test_the_plan_of_the_engine_refuses_only_a_restart(variables, is_refused, host, monkeypatch):
    found = replace(running("ubuntu"), member=True)
    monkeypatch.setattr(apply.DaemonWork, "_read_daemon", lambda _work: found)
    monkeypatch.setattr(apply.DaemonWork, "_with_role", lambda _work, daemon: daemon)
    options = configure_engine(run_of({"m1": {"live_manager_info": report(1, "manager")}}, common=variables))
    defaults = {name: option.get("default") for name, option in apply.options().items()}
    work = apply.DaemonWork(SimpleNamespace(params={**defaults, **options}, check_mode=True), host)
    assert [problem.item for problem in work.plan(work.read()).problems] == ["firewalld"] * is_refused


@pytest.mark.parametrize(
    ("policy", "packages", "zones", "is_refused"),
    [
        ("always", {}, replace(BOTH, runtime={}), True),
        ("always", {}, replace(BOTH, permanent={}), False),
        ("always", {}, replace(BOTH, is_enabled=False), False),
        ("never", {"docker-ce": "29.7.2"}, replace(BOTH, permanent={}), True),
        ("never", {"firewalld": "2.1"}, replace(BOTH, runtime={}), True),
        ("never", {"tzdata": "1"}, BOTH, False),
        ("needed", {}, BOTH, False),
    ],
)
def test_a_reboot_and_an_upgrade_meet_different_configurations(policy, packages, zones, is_refused):
    assert bool(plan_upgrade(policy, (), Software(Offer(packages), firewalls=("firewalld",), zones=zones)).problems) == is_refused


@pytest.mark.parametrize("operation", [plan_engine_restarts, plan_firewall_restart, plan_backup_restart, plan_gwbridge_replacements])
def test_each_operation_refuses_before_the_drain(operation):
    results = {"backup_host": "w1", "firewall_docker": {"lost": ["80/tcp"]}, "host_gwbridge_result": {"needs_drain": True}}
    (problem,) = operation(swarm_run("engine", "29.7.2", zones=asdict(BOTH), **results))["problems"]
    assert problem.startswith("w1: firewalld: docker0 is in the zone trusted.")


@pytest.mark.parametrize(
    ("installed", "new", "is_refused"),
    [("29.9.0", "", True), ("29.9.1", "", False), ("", "", True), ("29.7.2", "29.9.3", False), ("29.10.2", "29.9.0", True)],
)
def test_only_the_engine_that_starts_next_decides(installed, new, is_refused):
    zones = replace(BOTH, installed=installed)
    assert bool(plan_upgrade("always", (), Software(Offer({"docker-ce": new} if new else {}), zones=zones)).problems) == is_refused
    assert ("ZONE_CONFLICT" in str(judged("engine", new, old=installed, zones=asdict(zones))[0])) == is_refused
    requested = RequestedDaemon("daemon.json", {}, restart=True, next_version=release(new))
    assert bool(plan_daemon(requested, Daemon({}, running=True, zones=zones)).problems) == is_refused


def test_a_module_stops_an_engine_that_accepts_other_zones(host, monkeypatch):
    monkeypatch.setattr(apply_service, "Host", lambda _timeout: host)
    run = host.run
    host.run = lambda command: Finished(0, "Docker version 29.10.2, build 1", "") if "dockerd" in command.argv else run(command)
    apply_service.control(apply_service.STOP, 1)
    assert host.changes == [apply_service.STOP]


def test_firewalld_does_not_start_with_such_a_zone_outside_of_a_swarm():
    run = swarm_run("join", "29.7.2", zones={"permanent": TRUSTED}, firewall_result={"left": {"start": True}})
    assert "`firewall-offline-cmd --zone=trusted --remove-interface=docker0`" in plan_firewall_restart(run)["problems"][0]
