# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The ports that a release adds, with the action plugin of the comparison and the modules on a simulated Engine."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity import results, send_tcp
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks import read_causes, send
from ansible_collections.meshwork.swarm.plugins.module_utils._services.releases.history import History
from ansible_collections.meshwork.swarm.plugins.module_utils._services.rollout import work as rollout
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.services_role.options import release_options
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.output import SILENT_PORTS
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.answers.comparison import Mode
from fakes.comparing import CheckTasks
from fakes.container_host import WEB, Host
from fakes.scheduling import SchedulingEngine
from fakes.site import report, run_of

ON_8080 = {"8080/tcp": ["0.0.0.0"]}
WRONG_TARGET = "port 8002/tcp of service web does not answer: the program listens on 8080/tcp, not on 80/tcp. Correct the target port"
OPTIONAL = {"swarm_require_answer": False}


def port(published, target, mode="ingress"):
    return {"published_port": published, "target_port": target, "mode": mode}


class Swarm:
    """Three nodes. Each program has the `sockets` from the time `listens_at` on."""

    def __init__(self, run_module, monkeypatch):
        self.run_module = run_module
        self.engine = SchedulingEngine.with_three_nodes()
        self.engine.on_this_host = True
        self.sockets, self.listens_at = ON_8080, 0.0
        self.blocked = set()
        self.module_runs = 0
        self.mode = Mode.SITE_RELEASE
        self.is_site = False
        self.tasks = CheckTasks(monkeypatch, self._execute)
        self.warnings = self.tasks.warnings
        monkeypatch.setattr(rollout, "monotonic", run_module.clock)
        for module in (send, send_tcp):
            monkeypatch.setattr(module, "ask_ports", lambda targets, _seconds=0: [self._connect(*target) for target in targets])
        monkeypatch.setattr(read_causes, "read_program_ports", lambda _engine, _container: self._listening())

    def _execute(self, name, options):
        self.module_runs += name == "_answers"
        return self.run_module(name, self.engine, options)

    def _listening(self):
        return self.sockets if self.run_module.clock.now >= self.listens_at else {}

    def _connect(self, address, number):
        if address in self.blocked:
            return results.ConnectAnswer(results.TIMED_OUT)
        for service in self.engine.managed().services.values():
            ports = service["Spec"]["EndpointSpec"].get("Ports") or ()
            bound = {each["TargetPort"] if each["PublishMode"] == "host" else -each["PublishedPort"]: each for each in ports}
            for each in bound.values():
                if each["PublishedPort"] == number and "0.0.0.0" in self._listening().get(f"{each['TargetPort']}/tcp", ()):
                    return results.ConnectAnswer(results.ANSWERED)
        return results.ConnectAnswer(results.REFUSED)

    def images(self):
        specs = [service["Spec"] for service in self.engine.managed().services.values()]
        return [spec["TaskTemplate"]["ContainerSpec"]["Image"].partition("@")[0] for spec in specs]

    def deploy(self, *entries, **variables):
        """Take the steps of the role services. Return the result of the last one, and the seconds of the comparison."""
        entries = [{"name": "web", "image": "web:1", "check_image": False, **entry} for entry in entries]
        known = {"live_manager_info": report(1, "manager"), "swarm_services": entries, **variables}
        known.update(site_phase={"role": "checks"}, site_plan={"_includes": [{"role": "services", "tasks": "update"}]})

        def step(name, **arguments):
            hosts = {"m1": known, "w1": {"live_manager_info": report(2, "worker"), "swarm_address": "10.0.0.12"}}
            selection = {} if self.is_site else {"service": [entry["name"] for entry in entries]}
            return self.tasks.step(run_of(hosts, selection=selection), name, self.mode, **arguments)

        known["__stacks_hosts"] = {"all": False}
        known["__checks_notes"] = step("note")
        options = release_options(run_of({"m1": known}))
        plan = self.run_module("services", self.engine, {"services": entries}, check=True)
        known["__services_result"] = deployed = self.run_module("services", self.engine, {"services": entries, **options})
        if deployed["failed"]:
            return deployed, 0
        if not plan["changed"]:
            return {}, 0
        unproved = {baseline["service"]: baseline["before"] for baseline in deployed.get("_release", {}).get("baselines", ())}
        resumed = {name: before for name, before in unproved.items() if any(each["action"] == "check" for each in plan["steps"])}
        known["__stacks_plan"] = {"plans": {"services": {"unproved": resumed}}}
        self.module_runs, started = 0, self.run_module.clock.now
        known["__checks_compared"] = result = step("compare")
        if result.get("errands"):
            sent = [{**step("compare", errand=errand), "__checks_errand": errand} for errand in result["errands"]]
            known["__checks_sent"] = {"results": sent}
            result = step("compare", collect=True)
        return {key: value for key, value in result.items() if key not in ("errands", "notes")}, self.run_module.clock.now - started


@pytest.fixture
def swarm(run_module, monkeypatch):
    return Swarm(run_module, monkeypatch)


def test_a_port_that_answers_costs_no_further_module_run(swarm):
    result, seconds = swarm.deploy({"publish": [port(8002, 8080)]})
    assert (result, seconds, swarm.module_runs) == ({SILENT_PORTS: []}, 0, 1)


@pytest.mark.parametrize("node", ["node1", "node2"])
@pytest.mark.parametrize("mode", ["ingress", "host"])
def test_a_wrong_target_port_is_named_with_its_cause(swarm, node, mode):
    result, seconds = swarm.deploy({"publish": [port(8002, 80, mode)], "placement": {"constraints": [f"node.hostname=={node}"]}})
    assert result["failed"] and result["msg"].startswith(WRONG_TARGET) and seconds == pytest.approx(40)


def test_without_the_requirement_a_dead_port_is_only_named(swarm):
    result, _seconds = swarm.deploy({"publish": [port(8002, 80)]}, **OPTIONAL)
    (line,) = result[SILENT_PORTS]
    assert line.startswith(WRONG_TARGET) and not result.get("failed")


def test_all_dead_ports_share_one_wait(swarm):
    other = {"name": "two", "publish": [port(8003, 81, "host")]}
    result, seconds = swarm.deploy({"publish": [port(8002, 80)]}, other, **OPTIONAL)
    first, second = result[SILENT_PORTS]
    assert first.startswith(WRONG_TARGET)
    assert second.startswith("port 8003/tcp of service two does not answer: the program listens on 8080/tcp")
    assert seconds == pytest.approx(10)


@pytest.mark.parametrize(
    ("sockets", "text"),
    [({}, "listens on no port. It may still be starting"), ({"8080/tcp": ["127.0.0.1"]}, "of 127.0.0.1 only. Let it listen on 0.0.0.0")],
)
def test_each_cause_has_its_fix(swarm, sockets, text):
    swarm.sockets = sockets
    assert text in swarm.deploy({"publish": [port(8002, 8080)]})[0]["msg"]


@pytest.mark.parametrize("node", ["node1", "node2"])
@pytest.mark.parametrize("start", [8, 35, 280])
def test_a_slow_program_gets_the_whole_timeout(swarm, start, node):
    swarm.listens_at = swarm.run_module.clock.now + start
    entry = {"publish": [port(8002, 8080)], "placement": {"constraints": [f"node.hostname=={node}"]}}
    result, seconds = swarm.deploy(entry)
    assert not result.get("failed") and not result[SILENT_PORTS] and seconds < start + 15
    assert swarm.deploy(entry)[0] == {}


@pytest.mark.parametrize("node", ["node1", "node2"])
@pytest.mark.parametrize("on_failure", ["rollback", "rollback_all"])
def test_a_program_that_listens_nowhere_fails_the_run_and_keeps_running(swarm, on_failure, node):
    entry = {"on_failure": on_failure, "placement": {"constraints": [f"node.hostname=={node}"]}}
    swarm.deploy(entry)
    swarm.sockets = {}
    result, seconds = swarm.deploy({**entry, "image": "web:2", "publish": [port(8002, 8080)]}, swarm_wait_timeout=90)
    assert result["failed"] and "raise swarm_wait_timeout" in result["msg"] and swarm.images() == ["web:2"]
    assert 89 < seconds < 110


def test_a_port_that_is_added_later_is_named_once(swarm):
    swarm.deploy({"publish": [port(8001, 8080)]})
    result, seconds = swarm.deploy({"publish": [port(8001, 8080), port(8002, 80)]}, **OPTIONAL)
    assert [line[: len(WRONG_TARGET)] for line in result[SILENT_PORTS]] == [WRONG_TARGET]
    assert seconds == pytest.approx(10) and not any("answers on no node" in warning for warning in swarm.run_module.warnings)


def test_the_eleventh_port_is_asked(swarm):
    result, _seconds = swarm.deploy({"publish": [*(port(7000 + number, 8080) for number in range(10)), port(8002, 80)]})
    assert result["msg"].startswith(WRONG_TARGET)


def test_a_dead_port_gets_no_offer_to_hide_it(swarm):
    swarm.deploy({"publish": [port(8002, 80)]})
    result, _seconds = swarm.deploy({"publish": [port(8002, 81)]})
    assert "not on 81/tcp" in result["msg"]
    assert any("Already before this run" in warning for warning in swarm.warnings)
    assert "untested" not in " ".join([*swarm.warnings, result["msg"]])


def test_a_firewall_between_the_nodes_fails_no_run_and_delays_only_the_first(swarm):
    swarm.blocked = {"10.0.0.13"}
    result, _seconds = swarm.deploy({"publish": [port(8002, 8080)]})
    assert "does not answer the manager on node3" in result[SILENT_PORTS][0]
    assert swarm.deploy({"publish": [port(8002, 8080)], "image": "web:2"}) == ({SILENT_PORTS: []}, 0)


def test_a_required_port_fails_each_retry_until_it_answers(swarm):
    for _attempt in range(2):
        result, seconds = swarm.deploy({"publish": [port(8002, 80)], "failure_timeout": 25})
        assert result["failed"] and result["msg"].startswith(WRONG_TARGET) and seconds == pytest.approx(25)
    assert swarm.deploy({"publish": [port(8002, 8080)]})[0] == {SILENT_PORTS: []}
    assert swarm.deploy({"publish": [port(8002, 8080)]})[0] == {}


@pytest.mark.parametrize(("on_failure", "image"), [("fail", "web:2"), ("rollback", "web:1"), ("rollback_all", "web:1")])
def test_on_failure_applies_to_a_required_port(swarm, on_failure, image):
    swarm.deploy({"publish": [port(8001, 8080)]})
    entry = {"publish": [port(8001, 8080), port(8002, 80)], "image": "web:2", "on_failure": on_failure}
    result, _seconds = swarm.deploy(entry)
    assert result["failed"] and swarm.images() == [image]


def test_a_port_that_was_dead_rolls_nothing_back(swarm):
    swarm.deploy({"publish": [port(8002, 80)]}, **OPTIONAL)
    for _attempt in range(2):
        result, _seconds = swarm.deploy({"publish": [port(8002, 81)], "image": "web:2"})
        assert result["failed"] and swarm.images() == ["web:2"]


def test_another_release_does_not_make_a_dead_port_an_unused_one(swarm):
    for version in (1, 2, 2, 3):
        result, _seconds = swarm.deploy({"publish": [port(8001, 8080), port(8002, 80)], "image": f"web:{version}"})
        assert result["msg"].startswith(WRONG_TARGET)


@pytest.mark.parametrize("cause", ["a day has passed", "another client has changed it"])
def test_a_stale_release_still_owes_its_port_and_is_not_rolled_back(swarm, monkeypatch, cause):
    swarm.deploy({})
    entry = {"publish": [port(8002, 80)], "image": "web:2"}
    swarm.deploy(entry)
    monkeypatch.setattr(History, "why_stale", lambda _history, _name: cause)
    for _attempt in range(2):
        result, _seconds = swarm.deploy({**entry, "on_failure": "rollback"})
        assert result["msg"].startswith(WRONG_TARGET) and swarm.images() == ["web:2"]
    swarm.sockets = {"80/tcp": ["0.0.0.0"]}
    assert [swarm.deploy(entry)[0] for _run in range(2)] == [{SILENT_PORTS: []}, {}]


@pytest.mark.parametrize("node", ["node1", "node2"])
@pytest.mark.parametrize("mode", ["ingress", "host"])
def test_a_wrong_new_target_fails_each_run_after_the_failure_timeout(swarm, mode, node):
    entry = {"placement": {"constraints": [f"node.hostname=={node}"]}}
    swarm.deploy({**entry, "publish": [port(8002, 8080, mode)]})
    for _attempt in range(2):
        started = swarm.run_module.clock.now
        result, _seconds = swarm.deploy({**entry, "publish": [port(8002, 80, mode)]})
        assert result["msg"].startswith(WRONG_TARGET) and swarm.run_module.clock.now - started < 60
    assert swarm.deploy({**entry, "publish": [port(8002, 8080, mode)]})[0] == {SILENT_PORTS: []}


@pytest.mark.parametrize("variables", [{}, OPTIONAL], ids=["required", "optional"])
def test_on_failure_returns_from_a_wrong_new_target(swarm, variables):
    swarm.deploy({"publish": [port(8002, 8080)]})
    result, _seconds = swarm.deploy({"publish": [port(8002, 80)], "image": "web:2", "on_failure": "rollback"}, **variables)
    assert result["failed"] and swarm.images() == ["web:1"]


def run_alone(swarm, node, ports, **options):
    """Return the result of a user's task with the module, and its seconds."""
    entry = {"name": "web", "image": "web:1", "check_image": False, "placement": {"constraints": [f"node.hostname=={node}"]}}
    started = swarm.run_module.clock.now
    result = swarm.run_module("services", swarm.engine, {"services": [{**entry, "publish": ports, **options}]})
    return result, swarm.run_module.clock.now - started


@pytest.mark.parametrize("mode", ["ingress", "host"])
@pytest.mark.parametrize("before", [[], [(8002, 8080)], [(8003, 8080)]], ids=["new service", "new target", "new port"])
@pytest.mark.parametrize(("node", "options"), [("node1", {}), ("node2", {"failure_timeout": 20})])
def test_each_task_of_the_module_fails_for_a_wrong_target_within_the_failure_timeout(swarm, mode, before, node, options):
    if before:
        assert not run_alone(swarm, node, [port(*before[0], mode)])[0]["failed"]
    for _attempt in range(2):
        result, seconds = run_alone(swarm, node, [port(8002, 80, mode)], **options)
        assert result["failed"] and "port 8002 does not answer" in result["msg"] and seconds < 60
    assert not run_alone(swarm, node, [port(8002, 8080, mode)])[0]["failed"]


def test_the_module_gives_a_slow_program_on_another_node_the_whole_timeout(swarm):
    swarm.listens_at = swarm.run_module.clock.now + 70
    result, seconds = run_alone(swarm, "node2", [port(8002, 8080, "host")])
    assert not result["failed"] and seconds >= 70


def test_the_module_asks_a_port_in_host_mode_only_on_the_nodes_of_its_tasks(swarm):
    swarm.sockets = {}
    swarm.blocked = {node["Status"]["Addr"] for node in swarm.engine.managed().nodes.values() if node["Description"]["Hostname"] == "node2"}
    assert not run_alone(swarm, "node2", [port(8002, 8080, "host")])[0]["failed"], "a firewall can be meant to drop the test"


def test_an_old_dead_port_in_host_mode_does_not_fail_a_later_task_of_the_module(swarm):
    assert not run_alone(swarm, "node1", [port(8002, 8080, "host")])[0]["failed"]
    swarm.sockets = {"81/tcp": ["0.0.0.0"]}
    assert not run_alone(swarm, "node1", [port(8002, 8080, "host"), port(8003, 81, "host")])[0]["failed"]


@pytest.mark.parametrize("ports", [[port(8002, 80)], [port(8002, 8080), port(8003, 80)]], ids=["new target", "new port"])
def test_the_module_alone_fails_for_a_changed_port_with_a_known_cause(swarm, ports):
    entry = {"name": "web", "image": "web:1", "check_image": False, "placement": {"constraints": ["node.hostname==node1"]}}
    swarm.run_module("services", swarm.engine, {"services": [{**entry, "publish": [port(8002, 8080)]}]})
    started = swarm.run_module.clock.now
    result = swarm.run_module("services", swarm.engine, {"services": [{**entry, "publish": ports}]})
    assert result["failed"] and "not on 80/tcp" in result["msg"] and swarm.run_module.clock.now - started < 60


def test_a_release_with_only_consecutive_ports_is_asked(swarm):
    result, _seconds = swarm.deploy({"publish": [port(8002 + step, 80 + step) for step in range(5)]}, **OPTIONAL)
    assert len(result[SILENT_PORTS]) == 3 and result[SILENT_PORTS][0].startswith(WRONG_TARGET)


def test_a_range_beside_a_fixed_port_is_not_asked(swarm):
    result, _seconds = swarm.deploy({"publish": [port(21, 8080), *(port(9000 + step, 9000 + step) for step in range(5))]})
    assert result == {SILENT_PORTS: []}


@pytest.mark.parametrize("after", [5, 20], ids=["in the first wait", "in the second"])
@pytest.mark.parametrize("removes", [True, False], ids=["removed", "changed"])
def test_another_client_ends_the_wait_for_a_required_port(swarm, monkeypatch, removes, after):
    clock, connect, asked = swarm.run_module.clock, swarm._connect, []

    def meanwhile(address, number):
        asked.append(clock.now)
        services = swarm.engine.managed().services
        if clock.now - asked[0] >= after and removes:
            services.clear()
        elif clock.now - asked[0] >= after:
            next(iter(services.values()))["Spec"]["Labels"]["by"] = "hand"
        return connect(address, number)

    monkeypatch.setattr(swarm, "_connect", meanwhile)
    with pytest.raises(SwarmError, match="Another client has changed or removed web"):
        swarm.deploy({"publish": [port(8002, 80)], "failure_timeout": 150})
    assert asked[-1] - asked[0] < after + 5


@pytest.mark.parametrize(("compares", "image"), [(True, WEB["image"]), (False, "web:2")])
def test_a_container_that_loses_its_port_is_restored(run_module, monkeypatch, compares, image):
    host = Host(run_module)
    host.engine.on_this_host = True

    def sockets(engine, container):
        is_new = engine.get(f"/containers/{container}/json")["Config"]["Image"] == "web:2"
        return {"8080/tcp": ["127.0.0.1"]} if is_new else ON_8080

    monkeypatch.setattr(read_causes, "read_program_ports", sockets)
    entry = {**WEB, "publish": [{"published_port": 8031, "target_port": 8080}]}
    run_module("containers", host.engine, {"containers": [entry]})
    result = run_module("containers", host.engine, {"containers": [{**entry, "image": "web:2"}], "_compares": compares})
    assert ("of 127.0.0.1 only" in result.get("msg", ""), result["failed"]) == (compares, compares)
    running = host.engine.get("/containers/web/json")
    assert (running["Config"]["Image"], running["State"]["Running"]) == (image, True)


def test_a_port_among_consecutive_ones_must_still_answer(swarm):
    ports = [port(8002 + step, 8080 + step) for step in range(3)]
    swarm.deploy({"publish": ports})
    connect = swarm._connect
    swarm._connect = lambda *target: connect(*target) if swarm.images() == ["web:1"] else results.ConnectAnswer(results.REFUSED)
    result, _seconds = swarm.deploy({"publish": ports, "image": "web:2"})
    assert result["failed"] and "8002/tcp" in result["msg"]
