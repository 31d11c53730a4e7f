# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each way in which a node gets a newer Engine checks the same things first."""

from dataclasses import replace
from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply_guard_setup import GuardUpdate
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.rules.guard import Guard
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.local_registries import RegistryTrust, insecure_registries
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.plan import Daemon, RequestedDaemon, plan_daemon
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.listeners import Listeners
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.read_listeners import read_published
from ansible_collections.meshwork.swarm.plugins.plugin_utils._members.newer_engines import NextEngine, judge_engines
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.engine_role.joining_engines import engine_messages
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.engine_role.restarts import planned_restarts
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.engine_role.tasks import configure_engine, plan_engine_restarts
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.services_role.ports import listeners_of
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.upgrade_role.tasks import plan_batches
from fakes.site import report, run_of

from .test_plan_role import bare, planned

SWARM = {
    "_published": {"53/udp": "ingress", "5000/tcp": "ingress", "9100/tcp": "host"},
    "_service_ports": {"dns": [{"port": 53, "protocol": "udp"}]},
    "_local_registries": ["127.0.0.1:5000"],
}
WAYS = ("upgrade", "reboot", "engine", "site")


def swarm_run(way, new, old="29.7.2", loopback=(), insecure=None, zones=None, address="", **variables):
    """The run in which the worker w1 gets the Engine `new`. For a reboot, it is already installed."""
    common = {"state": "ready", "availability": "active", "engine_version": old, "labels": {}}
    nodes = [
        {**common, "id": "n1", "hostname": "m1", "address": "10.0.0.1", "role": "manager", "reachability": "reachable", "leader": True},
        {**common, "id": "n2", "hostname": "w1", "address": "10.0.0.2", "role": "worker", "reachability": "", "leader": False},
    ]
    found = {"_listeners": {"programs": {"5000/tcp": "dockerd"}, "loopback": loopback}, "_trust": {"insecure": insecure}}
    found |= {"_mesh_address": address, "addresses": {"_mesh_address": address}}
    results = {**found, "_next_engine": new, "_restart_reason": "the packages"}
    manager = {"live_manager_info": {**report(1, "manager", engine_version=old), **SWARM, "nodes": nodes}}
    worker = {
        "live_manager_info": {**report(2, "" if way == "join" else "worker", engine_version=old), **found},
        "maintenance_found": {**found, "_installed_version": new if way == "reboot" else old, "_has_guard": True, "_zones": zones or {}},
        "maintenance_work": {"work": way, "engine_version": new if way == "upgrade" else ""},
        "engine_config": results,
        "site_host_plan": {"plans": {"engine": {"results": results}}},
    }
    shared = {"maintenance_before": SWARM, "maintenance_work": {"work": "", "engine_version": ""}, **variables}
    return run_of({"m1": manager, "w1": worker}, "w1", shared, planning=way == "site")


def judged(way, new, **options):
    """Return the problems and the other lines of the plan."""
    run = swarm_run(way, new, **options)
    if way == "join":
        return engine_messages(run)
    if way == "site":
        plan = planned_restarts(run)
        return plan["problems"], plan["warnings"]
    plan = plan_engine_restarts(run) if way == "engine" else plan_batches(run, way)
    return plan["problems"], plan["summary"]


@pytest.mark.parametrize("way", [*WAYS, "join"])
def test_a_taken_port_stops_the_change_to_29_8(way):
    (problem,), _lines = judged(way, "29.10.0", loopback=["53/udp"])
    assert problem.startswith("w1: the node would run Docker 29.10.0, and a program at a loopback address uses 53/udp, which service dns")
    assert not judged(way, "29.7.3", loopback=["53/udp"])[0]
    assert not judged(way, "29.10.0", loopback=["53/tcp", "9100/tcp"])[0]
    problems, lines = judged(way, "29.10.0", loopback=["53/udp"], engine_allow_incompatible=True)
    assert not problems and any("53/udp" in line for line in lines)


@pytest.mark.parametrize("way", WAYS)
def test_a_port_that_is_already_closed_stops_no_upgrade(way):
    assert not judged(way, "29.10.0", old="29.8.1", loopback=["53/udp"])[0]


@pytest.mark.parametrize("way", [*WAYS, "join"])
def test_a_bridge_on_loopback_stops_the_change_to_29_8(way):
    (problem,), _lines = judged(way, "29.10.2", address="127.0.0.1")
    assert "would answer only at 127.0.0.1" in problem and "host_binding_ipv4: 0.0.0.0" in problem
    assert not judged(way, "29.7.3", address="127.0.0.1")[0]
    assert way == "join" or not judged(way, "29.10.2", old="29.8.0", address="127.0.0.1")[0]
    problems, lines = judged(way, "29.10.2", address="10.0.0.2")
    assert not problems and "only at 10.0.0.2" in str(lines)


def test_site_also_checks_the_ports_that_it_adds():
    services = [{"name": "mail", "image": "mail:1", "publish": ["25:25"]}]
    assert "25/tcp" in judged("site", "latest", loopback=["25/tcp"], swarm_services=services)[0][0]


@pytest.mark.parametrize(
    ("entry", "user"),
    [
        ({"state": "absent"}, ""),
        ({"publish": ["26:25"]}, ""),
        ({"publish": ["127.0.0.1:25:25"]}, "container relay"),
        ({}, ""),
        ({"exact": False}, "container relay"),
    ],
)
def test_a_service_can_take_the_port_of_a_container_in_one_run(entry, user):
    info = {**report(1, "manager"), "_listeners": {"loopback": ["25/tcp"], "containers": {"25/tcp": "relay"}}}
    host = {"live_manager_info": info, "swarm_containers": [{"name": "relay", "image": "mail:1", **entry}]}
    assert listeners_of(run_of({"m1": host}, planning=True), "m1").foreign_user("25/tcp") == user


@pytest.mark.parametrize("way", WAYS)
def test_an_unlisted_local_registry_stops_the_change_to_29_10(way):
    (problem,), _lines = judged(way, "29.10.0", insecure=["registry.test"])
    assert "Add 127.0.0.1:5000 to insecure-registries" in problem
    assert not judged(way, "29.10.0", insecure=["registry.test", "127.0.0.1:5000"])[0]
    assert not judged(way, "29.9.3", insecure=["registry.test"])[0]


@pytest.mark.parametrize("way", ["site", "join"])
def test_an_engine_that_already_refuses_the_registry_gets_a_warning(way):
    problems, (warning,) = judged(way, "29.10.0", old="29.10.0", insecure=[])
    assert not problems and "insecure-registries" in warning


@pytest.mark.parametrize(
    ("settings", "arguments", "allows"),
    [
        ({}, (), True),
        ({"insecure-registries": []}, (), False),
        ({"insecure-registries": ["127.0.0.0/8"]}, (), True),
        ({"insecure-registries": ["http://localhost:5000"]}, (), True),
        ({"insecure-registries": ["10.0.0.0/8", "localhost:5001"]}, (), False),
        ({}, ("--insecure-registry=registry.test",), False),
        ({}, ("--insecure-registry", "localhost:5000"), True),
    ],
)
def test_which_settings_allow_a_local_registry(settings, arguments, allows):
    trust = RegistryTrust(insecure_registries(settings, arguments))
    assert trust.allows("localhost:5000") == allows
    assert replace(trust, certified=["localhost:5000"]).allows("localhost:5000")


@pytest.mark.parametrize("way", [*WAYS, "join"])
@pytest.mark.parametrize(("version", "count"), [("29.8.0", 1), ("29.9.3", 1), ("29.10.0", 0)])
def test_the_port_of_the_own_node_is_a_warning(way, version, count):
    problems, lines = judged(way, version)
    assert not problems and sum("its own node" in line for line in lines) == count


@pytest.mark.parametrize(("version", "count"), [("29.7.9", 0), ("29.10.2", 0), ("29.11.0", 1), ("30.0.0", 1)])
def test_an_untested_engine_has_one_line(version, count):
    installation = planned(bare("rocky"), version=version)
    for problems, lines in (judged("upgrade", version), (installation.problems, [step.impact for step in installation.steps])):
        assert not problems and sum("tested up to Docker 29.10" in line for line in lines) == count


def test_the_latest_engine_of_a_new_repository_is_untested():
    assert any("The run installs the latest Docker." in step.impact for step in planned(bare("rocky")).steps)


@pytest.mark.parametrize(
    ("version", "installs", "is_refused"), [((29, 8), (), True), ((29, 9), (), True), ((29, 10), (), False), ((29, 9), (29, 10), False)]
)
def test_nftables_needs_29_10(version, installs, is_refused):
    requested = RequestedDaemon("daemon.json", {"firewall-backend": "nftables"}, next_version=installs)
    assert bool(plan_daemon(requested, Daemon({}, version=version, member=True, running=True)).problems) == is_refused


def test_the_guard_is_updated_before_another_engine_starts():
    assert plan_batches(swarm_run("upgrade", "29.10.0"), "upgrade")["guards"] == ["w1"]
    assert plan_engine_restarts(swarm_run("engine", "29.10.0"))["guards"] == ["w1"]
    assert plan_batches(swarm_run("reboot", "29.7.2"), "reboot")["guards"] == []
    old = Guard(installed=True, enabled=True, running=True, outdated={"apply_guard.py": "new"})
    work = GuardUpdate(None)
    assert work.plan(old).steps[0].description.startswith("update meshwork-swarm-guard")
    assert not work.plan(work.plan(old).after).steps
    assert not work.plan(replace(old, enabled=False)).steps


def test_a_host_with_nftables_does_not_join_a_swarm_whose_ports_it_would_reject():
    ports = [(80, 80, "ingress"), (81, 80, "ingress"), (90, 90, "host")]
    endpoint = {"Ports": [{"PublishedPort": port, "TargetPort": target, "PublishMode": mode} for port, target, mode in ports]}
    swarm = read_published(SimpleNamespace(get=lambda _path: [{"Spec": {"Name": "web"}, "Endpoint": endpoint}]))
    joining = NextEngine(Listeners("w1", "w1", nftables=True, refuses=True), "", "29.10.0")
    (problem,), _warnings = judge_engines([joining], swarm, False)
    assert problem.startswith("w1: its tasks would not serve 80 of service web. ")
    assert problem.endswith("set engine_allow_equal_ports: true.")
    problems, (warning,) = judge_engines([replace(joining, host=replace(joining.host, refuses=False))], swarm, True)
    assert not problems and problem.startswith(warning)
    assert judge_engines([replace(joining, old="29.10.0"), replace(joining, host=Listeners("w2", "w2"))], swarm, False) == ([], [])


@pytest.mark.parametrize(
    ("way", "backend", "expected"), [("site", "nftables", True), ("site", "iptables", False), ("engine", "nftables", False)]
)
def test_only_the_plan_expects_the_backend_of_the_inventory(way, backend, expected):
    assert listeners_of(swarm_run(way, "29.10.0", engine_daemon={"firewall-backend": backend}), "w1").nftables is expected


@pytest.mark.parametrize("allowed", [False, True])
def test_a_role_refuses_a_rejected_port_unless_it_is_allowed(allowed):
    run = swarm_run("site", "29.10.0", engine_daemon={"firewall-backend": "nftables"}, engine_allow_incompatible=allowed)
    assert listeners_of(run, "w1").refuses is not allowed


def with_equal_ports(way, constraints, new="29.10.1", **variables):
    """The run in which w1 has nftables, or gets it, beside a service with these constraints."""
    run = swarm_run(way, new, engine_daemon={"firewall-backend": "nftables"}, **variables)
    run.info_of("m1")["_same_ports"] = {"80 of service proxy": constraints}
    run.info_of("w1")["_listeners"]["nftables"] = True
    run.info_of("w1")["membership"]["hostname"] = "w1"
    return run


PLACEMENTS = [
    ([], True),
    (["node.role==manager"], False),
    (["node.role == worker", "node.hostname != w1"], False),
    (["node.id==n1"], False),
    (["node.labels.edge==true"], True),
    (["node.labels.zone==a"], False),
    (["node.platform.arch==x86_64", "engine.labels.disk==ssd"], True),
]


@pytest.mark.parametrize(("constraints", "runs_there"), PLACEMENTS)
def test_equal_ports_concern_only_a_host_that_can_run_their_tasks(constraints, runs_there):
    problems, warnings = engine_messages(with_equal_ports("join", constraints, swarm_labels={"edge": True}))
    assert ("80 of service proxy" in str(problems), "80 of service proxy" in str(warnings)) == (runs_there, False)
    needs = configure_engine(with_equal_ports("site", constraints, swarm_labels={"edge": True}))["_role"]["_nftables"]
    assert needs["elsewhere"] == ([] if runs_there else ["80 of service proxy"])


@pytest.mark.parametrize("version", ["29.10.2", "29.11.0", "30.0.0"])
def test_equal_ports_stop_a_join_and_a_deploy_also_on_an_unknown_engine(version):
    assert "80 of service proxy" in str(engine_messages(with_equal_ports("join", [], version))[0])
    assert listeners_of(with_equal_ports("site", [], old=version, engine_version=version), "w1").refuses


@pytest.mark.parametrize("options", [{"engine_allow_equal_ports": True}, {"engine_allow_incompatible": True}])
def test_equal_ports_only_warn_with_a_switch(options):
    problems, warnings = engine_messages(with_equal_ports("join", [], **options))
    assert not problems and "80 of service proxy" in str(warnings)


def test_the_switch_for_equal_ports_allows_nothing_else():
    problems, _warnings = judged("join", "29.10.0", loopback=["53/udp"], engine_allow_equal_ports=True)
    assert "53/udp" in str(problems)


def test_the_switch_allows_a_deploy_of_equal_ports():
    assert not listeners_of(with_equal_ports("site", [], engine_allow_equal_ports=True), "w1").refuses


@pytest.mark.parametrize(
    ("variables", "need"),
    [
        ({"swarm_local_networks": [{"name": "own", "enable_ipv6": True}]}, "ipv6"),
        ({"swarm_host_local_networks": [{"name": "own", "enable_ipv6": True}]}, "ipv6"),
        ({"swarm_networks": [{"name": "own", "driver": "bridge", "enable_ipv6": True}]}, "ipv6"),
        ({"swarm_local_networks": [{"name": "own", "enable_ipv6": True, "state": "absent"}]}, None),
        ({"swarm_local_networks": [{"name": "own", "driver": "macvlan", "enable_ipv6": True}]}, None),
        ({"swarm_networks": [{"name": "own", "enable_ipv6": True, "driver_opts": {"dsr": ""}}]}, "dsr"),
        ({"swarm_local_networks": "a mistake", "swarm_networks": "{{ undefined_name }}"}, None),
    ],
)
def test_a_host_with_nftables_learns_what_the_requested_networks_need(variables, need):
    needs = configure_engine(with_equal_ports("site", [], **variables))["_role"]["_nftables"]
    assert [name for name, value in needs.items() if value] == ([need] if need else [])
