# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Changes of publishing modes, for which all old tasks stop before the first new one starts."""

import copy
from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import EngineError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._services.endpoints import apply as endpoints
from ansible_collections.meshwork.swarm.plugins.module_utils._services.endpoints.plan import DOWNTIME
from ansible_collections.meshwork.swarm.plugins.module_utils._services.endpoints.stopped import is_stopped
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.read_listeners import with_containers
from ansible_collections.meshwork.swarm.plugins.module_utils._services.waiting import apply_ports
from fakes import versions
from fakes.endpoints import EndpointEngine
from fakes.engine import Delays
from fakes.published import Killed

MESH = {"publish": [{"target_port": 80, "published_port": 8080}]}
HOST = {"publish": [{"target_port": 80, "published_port": 8080, "mode": "host"}]}
TARGET = {"publish": [{"target_port": 81, "published_port": 8080}]}
VIP = {"networks": [{"name": "front", "aliases": []}], "endpoint_mode": "vip"}
DNSRR = {**VIP, "endpoint_mode": "dnsrr"}
ALIAS = {**VIP, "networks": [{"name": "front", "aliases": ["www"]}]}
TWO = {"replicas": 2}
GLOBAL = {"mode": "global"}
BAD = {"image": "web:bad"}
CHANGES = {"host": (MESH, HOST), "dnsrr": (VIP, DNSRR), "vip": (DNSRR, VIP), "alias": (VIP, ALIAS)}
each_change = pytest.mark.parametrize(("old", "new"), CHANGES.values(), ids=CHANGES)
each_shape = pytest.mark.parametrize("shape", [TWO, GLOBAL], ids=["replicated", "global"])


class Swarm:
    """Two nodes with the service web."""

    def __init__(self, run_module):
        self._run = run_module
        self.engine = EndpointEngine(delays=Delays(task_stop=12, allocation=0))
        self.engine.do(Call("POST", "/swarm/init", body={"Spec": {"Name": "default"}, "SubnetSize": 24}))
        self.state = self.engine.managed()
        self.engine.add_worker("10.0.0.12", "node2")
        self.engine.do(Call("POST", "/networks/create", body={"Name": "front", "Driver": "overlay"}))
        self.state.failing["web:bad"] = 1

    def deploy(self, entry, *others, allowed=True, check=False):
        services = [{"name": "web", "image": "web:1", **each} for each in (entry, *others)]
        self.engine.done.clear()
        return self._run("services", self.engine, {"services": services, "wait_timeout": 30, "allow_interruption": allowed}, check)

    @property
    def web(self):
        return next(service for service in self.state.services.values() if service["Spec"]["Name"] == "web")

    def running(self):
        return [task for task in self.state.tasks if task["Status"]["State"] == task["DesiredState"] == "running"]

    def with_cli(self, **changes):
        spec = {**self.web["Spec"], **changes}
        self.engine.do(Call("POST", f"/services/{self.web['ID']}/update", {"version": self.web["Version"]["Index"]}, spec))

    def with_engines(self, *versions):
        for node, version in zip(self.state.nodes.values(), versions, strict=True):
            node["Description"]["Engine"]["EngineVersion"] = version

    def fail_the_start(self, error):
        def interfere(call):
            if call.path.startswith("/services/") and is_stopped(self.web["Spec"]):
                self.engine.interfere = None
                raise error

        self.engine.interfere = interfere

    def assert_runs(self, entry, tasks=2):
        assert self.deploy(entry, check=True)["steps"] == []
        assert (len(self.running()), self.engine.faults) == (tasks, set())
        assert "cutover" not in str(self.web), "`docker service rollback` would stop the service"


@pytest.fixture
def swarm(run_module):
    return Swarm(run_module)


def impacts(result):
    assert not result["failed"], result["msg"]
    return [step["impact"] for step in result["steps"]]


@each_change
@each_shape
def test_one_run_changes_the_mode_with_consent(swarm, old, new, shape):
    if new is ALIAS:
        # Engine 29.5 rolls out an alias
        swarm.with_engines(versions.OLDEST, versions.OLDEST)
    swarm.deploy(old | shape)
    assert "swarm_allow_interruption=true" in swarm.deploy(new | shape, allowed=False)["msg"]
    assert swarm.engine.done == []
    assert impacts(swarm.deploy(new | shape, check=True)) == impacts(swarm.deploy(new | shape)) == [DOWNTIME]
    swarm.assert_runs(new | shape)


@pytest.mark.parametrize(
    ("shape", "needs_consent"),
    [
        ({"replicas": 0}, False),
        ({"replicas": 1}, False),
        ({"replicas": 1, "update_config": {"order": "start-first"}}, True),
        ({"replicas": 2, "update_config": {"parallelism": 0}}, False),
        ({"replicas": 3, "update_config": {"parallelism": 2}}, True),
    ],
)
def test_only_a_gap_that_the_update_would_not_have_needs_consent(swarm, shape, needs_consent):
    swarm.deploy(VIP | shape)
    assert swarm.deploy(DNSRR | shape, allowed=False)["failed"] == needs_consent
    assert not swarm.engine.faults


@pytest.mark.parametrize(
    ("old", "new", "version", "is_rolling"),
    [
        (HOST, MESH | {"update_config": {"order": "start-first"}}, "29.7.2", True),
        (HOST, MESH | {"update_config": {"order": "start-first"}}, "29.8.0", False),
        (HOST, MESH, "29.8.0", True),
        (MESH, {"publish": [{"target_port": 80, "published_port": 8081, "mode": "host"}]}, "26.1.5", True),
        ({}, {"endpoint_mode": "dnsrr"}, "26.1.5", True),
        (MESH, TARGET, "26.1.5", False),
        (VIP, ALIAS, "29.5.0", True),
        (VIP, ALIAS, "29.4.3", False),
        (DNSRR, ALIAS | {"endpoint_mode": "dnsrr"}, "26.1.5", True),
    ],
)
def test_what_all_engines_can_roll_out_stays_a_rolling_update(swarm, old, new, version, is_rolling):
    swarm.with_engines("29.7.2", version)
    swarm.deploy(old | TWO)
    assert impacts(swarm.deploy(new, check=True)) == ["replaces 2 tasks" if is_rolling else DOWNTIME]


@pytest.mark.parametrize("version", ["29.8.0", "29.10.2"])
def test_a_new_target_port_needs_no_consent_from_engine_29_8_on(swarm, version):
    swarm.with_engines(version, version)
    swarm.deploy(MESH | TWO)
    assert impacts(swarm.deploy(TARGET, check=True)) == ["replaces 2 tasks"]


def test_a_removed_alias_needs_consent_only_if_another_service_has_it(swarm, run_module):
    swarm.with_engines(versions.OLDEST, versions.OLDEST)
    swarm.deploy(ALIAS | TWO)
    assert swarm.deploy(VIP, {"name": "next", **ALIAS}, allowed=False)["failed"]
    (impact,) = impacts(swarm.deploy(VIP, allowed=False, check=True))
    assert impact.startswith("replaces 2 tasks; its removed aliases still resolve") and not run_module.warnings


@pytest.mark.parametrize(("old", "new"), [(MESH, HOST), (VIP, DNSRR)])
@pytest.mark.parametrize("policy", [TWO, GLOBAL, {"on_failure": "rollback"}, {"update_config": {"failure_action": "rollback"}}])
def test_a_failed_change_returns_to_the_old_mode_at_once(swarm, old, new, policy):
    swarm.deploy(old | policy)
    tasks = len(swarm.running())
    result = swarm.deploy(new | policy | BAD)
    assert result["failed"] and "Timed out" not in result["msg"]
    swarm.assert_runs(old | policy, tasks)


def test_the_rollback_to_host_mode_stops_the_tasks_of_the_routing_mesh(swarm, run_module):
    swarm.deploy(HOST | TWO)
    swarm.deploy(MESH)
    assert impacts(run_module("services", swarm.engine, {"services": [{"name": "web"}], "_roll_back": ["web"]})) == [DOWNTIME]
    swarm.assert_runs(HOST | TWO)


@each_shape
@pytest.mark.parametrize("entry", [VIP, DNSRR], ids=["reverted", "repeated"])
def test_the_next_run_starts_a_stopped_service_without_consent(swarm, shape, entry):
    swarm.deploy(VIP | shape)
    swarm.fail_the_start(Killed())
    with pytest.raises(Killed):
        swarm.deploy(DNSRR)
    assert impacts(swarm.deploy(entry, allowed=False)) == ["starts its tasks"]
    swarm.assert_runs(entry | shape)


@pytest.mark.parametrize("scales", [[3], [3, 0]])
def test_a_later_scale_overrules_the_saved_replicas(swarm, scales):
    swarm.deploy(VIP | TWO)
    swarm.fail_the_start(Killed())
    with pytest.raises(Killed):
        swarm.deploy(DNSRR)
    for replicas in scales:
        swarm.with_cli(Mode={"Replicated": {"Replicas": replicas}})
    assert impacts(swarm.deploy(VIP)) == []


def test_a_refused_spec_starts_the_old_one_again(swarm):
    swarm.deploy(MESH | TWO)
    swarm.fail_the_start(EngineError("POST", 400, "invalid spec"))
    assert "invalid spec (HTTP 400). It starts again without the change." in swarm.deploy(HOST)["msg"]
    swarm.assert_runs(MESH | TWO)


def test_tasks_that_do_not_stop_cancel_the_change(swarm):
    swarm.deploy(MESH | TWO)
    swarm.engine.delays.task_stop = 10**6
    assert "waiting for its old tasks to stop: web.1 on node2 (running), web.2 on node1 (running)" in swarm.deploy(HOST)["msg"]
    swarm.assert_runs(MESH | TWO)


def test_an_update_that_hangs_at_its_own_port_is_completed(swarm):
    swarm.deploy(MESH | TWO)
    web = swarm.web
    web.update(PreviousSpec=copy.deepcopy(web["Spec"]), UpdateStatus={"State": "paused"})
    for endpoint in (web["Spec"]["EndpointSpec"], web["Endpoint"]):
        endpoint["Ports"][0]["PublishMode"] = "host"
    assert impacts(swarm.deploy(HOST)) == [DOWNTIME]
    swarm.assert_runs(HOST | TWO)


def test_a_global_service_keeps_its_task_on_a_paused_node(swarm):
    swarm.deploy(MESH | GLOBAL)
    swarm.engine.node["Spec"]["Availability"] = "pause"
    assert "on the paused node node1" in swarm.deploy(HOST)["msg"]
    assert swarm.engine.done == []


def test_another_service_waits_for_the_port_of_the_routing_mesh(swarm):
    swarm.deploy(MESH | TWO, {"name": "proxy"})
    result = swarm.deploy({"publish": []}, {"name": "proxy", **HOST}, allowed=False)
    assert [step["action"] for step in result["steps"]] == ["update", "wait", "update"]
    assert not result["failed"] and not swarm.engine.faults


@pytest.mark.parametrize(
    ("entry", "version", "waits"), [(MESH, "29.7.2", False), (TARGET, "29.7.2", True), (TARGET, "28.5.2", False), (TARGET, "29.8.0", False)]
)
def test_a_renamed_service_waits_if_the_old_one_would_close_its_port(swarm, entry, version, waits):
    swarm.with_engines(version, version)
    swarm.deploy(MESH)
    result = swarm.deploy({"state": "absent"}, {"name": "shop", **entry})
    assert not result["failed"] and ("wait" in [step["action"] for step in result["steps"]]) == waits


def test_an_exact_entry_keeps_the_port_that_the_swarm_has_chosen(swarm):
    entry = {"exact": True, "publish": [{"target_port": 90}]}
    (chosen,) = swarm.deploy(entry)["ports"]["web"]
    entry["publish"] += MESH["publish"]
    assert chosen in swarm.deploy(entry)["ports"]["web"]
    assert chosen in swarm.deploy(entry | {"image": "web:2"})["ports"]["web"]


@pytest.mark.parametrize(
    ("version", "limits"),
    [
        ("26.1.5", ["drops UDP", "IPv6", "service api listens"]),
        ("29.7.2", ["connections to web", "IPv6", "service api listens"]),
        ("29.8.0", []),
    ],
)
def test_a_new_port_names_the_limits_of_the_routing_mesh_once(swarm, run_module, version, limits):
    swarm.with_engines(version, version)
    swarm.engine.node["Status"]["Addr"] = "fd97::11"
    swarm.deploy(MESH)
    api = {"name": "api", "replicas": 0, "labels": {"meshwork.swarm.check": '{"port": 53}'}}
    dns = {"name": "dns", "publish": [{"target_port": 53, "published_port": 53, "protocol": each} for each in ("tcp", "udp")]}
    for expected, image in ((limits, "dns:1"), ([], "dns:2")):
        (impact,) = [step["impact"] for step in swarm.deploy(api, dns | {"image": image})["steps"] if step["item"] == "service dns"]
        parts = [part for part in impact.split("; ") if part and not part.startswith("replaces")]
        assert all(limit in part for limit, part in zip(expected, parts, strict=True))


@pytest.mark.parametrize("more", [{}, {"env": {"PASSWORD": "new"}}], ids=["alone", "with env"])
@pytest.mark.parametrize(("old", "new"), [(MESH, HOST), (VIP, DNSRR)])
def test_a_later_task_rolls_a_complete_change_back(swarm, run_module, old, new, more):
    old = old | TWO | {"env": {"PASSWORD": "old"}, "on_failure": "rollback_all"}
    swarm.deploy(old)
    options = {"services": [{"name": "web", **old, **new, **more}], "allow_interruption": True, "_keep_unproved": True}
    assert impacts(run_module("services", swarm.engine, options)) == [DOWNTIME]
    assert impacts(run_module("services", swarm.engine, {"services": [{"name": "web"}], "_roll_back": ["web"]}))
    swarm.assert_runs(old)


@pytest.mark.parametrize(
    ("old", "shape", "texts"),
    [
        (MESH, {"replicas": 1}, ["answers on 1 of 2 suitable nodes"]),
        (HOST, {"replicas": 1}, ["answers on 1 of 2 suitable nodes"]),
        (MESH, {"placement": {"constraints": ["node.role == manager"]}}, ["stops answering on node2"]),
        (HOST, {"placement": {"constraints": ["node.role == manager"]}}, []),
        (MESH, GLOBAL, []),
    ],
)
def test_the_plan_says_where_a_port_in_host_mode_stops_answering(swarm, run_module, old, shape, texts):
    swarm.deploy(old | shape)
    (step,) = swarm.deploy(HOST | {"image": "web:2"}, check=True)["steps"]
    assert all(text in part for text, part in zip(texts, step["impact"].split("; ")[1:], strict=True))


def test_a_cutover_keeps_the_way_back_to_a_secret_label(swarm, run_module):
    swarm.deploy(VIP | {"labels": {"basicauth": "old"}})
    swarm.deploy(DNSRR | {"labels": {"basicauth": "new"}})
    result = run_module("services", swarm.engine, {"services": [{"name": "web", "_earlier_release": True}], "allow_interruption": True})
    assert not result["failed"], result["msg"]
    assert swarm.web["Spec"]["Labels"]["basicauth"] == "old"


@each_shape
def test_no_cutover_stops_tasks_that_cannot_start_again(run_module, shape):
    swarm = Swarm(run_module)
    swarm.deploy(VIP | shape)
    for node in swarm.state.nodes.values():
        node["Spec"]["Availability"] = "pause"
    result = swarm.deploy(DNSRR | shape)
    assert (result["failed"], swarm.engine.done) == (True, [])
    assert "paused" in result["msg"]


@pytest.mark.parametrize("new", [[HOST], [{"publish": []}, {"name": "proxy", **HOST}]], ids=["same-service", "handover"])
def test_new_tasks_wait_until_a_slow_node_has_closed_the_port(swarm, monkeypatch, new):
    swarm.deploy(MESH | TWO)
    swarm.engine.on_this_host = True
    monkeypatch.setattr(apply_ports, "_answers", lambda *_places: {})
    answers = [{}, *[{"8080/tcp": ["::"]}] * 40]

    def listening():
        assert not any(port["PublishMode"] == "host" for task in swarm.running() for port in task["Endpoint"])
        return answers.pop()

    monkeypatch.setattr(endpoints, "listening", listening)
    impacts(swarm.deploy(*new))
    assert answers == []


@pytest.mark.parametrize(("version", "failures", "fails"), [("29.7.2", 2, True), ("29.7.2", 1, False), ("28.5.2", 2, False)])
def test_starts_that_spoil_the_count_of_a_network_fail_the_run(swarm, monkeypatch, version, failures, fails):
    swarm.with_engines(version, version)
    swarm.deploy(MESH | VIP | TWO)
    first = swarm.running()[0]
    status = {**first["Status"], "State": "failed", "Err": "failed to bind host port 0.0.0.0:8080/tcp: address already in use"}
    failed = [copy.deepcopy({**first, "ID": f"f{number}", "DesiredState": "shutdown", "Status": status}) for number in range(failures)]
    monkeypatch.setattr(endpoints, "pause_for", lambda _seconds: swarm.state.tasks.extend(failed))
    result = swarm.deploy(HOST | VIP | TWO)
    assert result["failed"] == ("systemctl restart docker" in result.get("msg", "")) == fails
    swarm.assert_runs(HOST | VIP | TWO)


@pytest.mark.parametrize(
    ("version", "entry", "host", "is_refused"),
    [
        ("29.7.2", VIP, {}, True),
        ("29.7.2", VIP | GLOBAL, {}, True),
        ("29.7.2", VIP, {"programs": {}, "loopback": ["8080/tcp"]}, True),
        ("28.5.2", VIP, {}, False),
        ("29.7.2", {}, {}, False),
        ("29.7.2", VIP | {"replicas": 0}, {}, False),
        ("29.7.2", VIP, {"programs": {"8080/tcp": "docker-proxy"}}, False),
        ("29.7.2", VIP, {"outdated": True}, False),
    ],
)
def test_a_taken_port_is_refused_only_where_it_disconnects_other_tasks(swarm, run_module, version, entry, host, is_refused):
    swarm.with_engines(version, version)
    listeners = [{"name": "node1", "node_id": swarm.engine.node["ID"], "programs": {"8080/tcp": "nginx"}, **host}]
    services = [{"name": "web", "image": "web:1", **HOST, **entry}]
    result = run_module("services", swarm.engine, {"services": services, "_listeners": listeners}, True)
    assert result["failed"] == ("8080/tcp is in use by" in result.get("msg", "")) == is_refused


def test_only_a_standalone_container_counts_as_another_program():
    task = {"Id": "a", "Labels": {"com.docker.swarm.task.id": "t"}, "Ports": [{"PublicPort": 80, "Type": "tcp"}]}
    standalone = {"Id": "b", "Names": ["/relay"], "Ports": [{"PublicPort": 81, "Type": "tcp"}, {"PrivatePort": 82, "Type": "tcp"}]}
    ports = {"programs": {"80/tcp": "docker-proxy", "81/tcp": "docker-proxy"}, "loopback": []}
    found = with_containers(ports, SimpleNamespace(get=lambda _path: [task, standalone]))
    assert found["programs"] == {"80/tcp": "docker-proxy", "81/tcp": "container b"}
    assert found["containers"] == {"81/tcp": "relay"}


@pytest.mark.parametrize("backlog", [{"web": {"LocalLBIndex": 257}}, {"other": {"LocalLBIndex": 0}}], ids=["gossip", "queue"])
def test_new_tasks_wait_until_a_busy_manager_has_forgotten_the_old_ones(swarm, monkeypatch, backlog):
    swarm.deploy(DNSRR | TWO)
    get = swarm.engine.get
    answers = [{"": {"LocalLBIndex": 0}, "other": {"LocalLBIndex": 258}}, *[backlog] * 40]

    def with_backlog(path, *query):
        found = get(path, *query)
        if query == ({"verbose": "true"},) and found["Name"] == "front" and is_stopped(swarm.web["Spec"]):
            return {**found, "Services": answers.pop()}
        return found

    monkeypatch.setattr(swarm.engine, "get", with_backlog)
    impacts(swarm.deploy(VIP | TWO))
    assert answers == []
