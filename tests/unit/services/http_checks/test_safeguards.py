# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The test of ports does no harm to slow or unusual programs, and its advice does none either."""

from collections import Counter

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.releases import UNVERIFIED_LABEL
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity import results
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks import read_causes, send
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.answers import FAILED, PASSED
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.output import SILENT_PORTS
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.answers.comparison import Mode

from .test_new_ports import ON_8080, OPTIONAL, Swarm, port

ON_NODE1 = {"constraints": ["node.hostname==node1"]}
VOLUME = {"type": "volume", "source": "data", "target": "/data"}
DB = {"name": "db", "image": "db:1", "publish": [port(8911, 8080)], "mounts": [VOLUME], "placement": ON_NODE1}
HALF = {"name": "half", "publish": [port(8920, 8080)], "replicas": 2}
ALL = {"on_failure": "rollback_all"}
LABEL = "meshwork.swarm.untested-ports"


@pytest.fixture
def swarm(run_module, monkeypatch):
    return Swarm(run_module, monkeypatch)


def tasks_of(swarm, name):
    (service,) = [service for service in swarm.engine.get("/services") if service["Spec"]["Name"] == name]
    return {task["ID"] for task in swarm.engine.get("/tasks") if task["ServiceID"] == service["ID"]}


def test_rollback_all_leaves_a_new_database_in_its_first_start(swarm):
    swarm.deploy(ALL)
    swarm.listens_at = swarm.run_module.clock.now + 400
    release = (ALL, {**DB, **ALL}, {**ALL, "name": "worker", "image": "worker:1"})
    result, _seconds = swarm.deploy(*release)
    assert result["failed"] and sorted(swarm.images()) == ["db:1", "web:1", "worker:1"]
    assert "wait, and run again without a change" in result["msg"]

    first_task = tasks_of(swarm, "db")
    swarm.listens_at = 0
    assert swarm.deploy(*release)[0] == {SILENT_PORTS: []}
    assert tasks_of(swarm, "db") == first_task != set()


@pytest.mark.parametrize(
    "options",
    [{"mounts": [{**VOLUME, "read_only": True}]}, {"labels": {"meshwork.swarm.disposable": "data"}}],
    ids=["read-only", "disposable"],
)
def test_rollback_all_removes_a_new_service_without_data(swarm, options):
    swarm.deploy(ALL)
    result, _seconds = swarm.deploy({**ALL, "image": "web:2"}, {**DB, **ALL, **options, "publish": [port(8911, 80)]})
    assert swarm.images() == ["web:1"] and "New, and removed again: db." in result["msg"]


def let_start_slowly(swarm, image, seconds):
    listens_at = swarm.run_module.clock.now + seconds
    swarm._listening = lambda: {} if image in swarm.images() and swarm.run_module.clock.now < listens_at else ON_8080


def test_no_message_advises_to_wait_for_a_program_that_the_rollback_has_stopped(swarm):
    swarm.deploy({**DB, **ALL})
    let_start_slowly(swarm, "db:2", 600)
    message = swarm.deploy({**DB, **ALL, "image": "db:2"})[0]["msg"]
    assert swarm.images() == ["db:1"] and "wait" not in message
    assert "raise swarm_compare_timeout before you deploy it again" in message
    assert "The rollback stops the program, even if it is only starting. Check volume data" in message


def test_a_release_that_answers_only_during_the_wait_is_verified(swarm):
    swarm.deploy({**DB, **ALL})
    let_start_slowly(swarm, "db:2", 70)
    assert not swarm.deploy({**DB, **ALL, "image": "db:2"})[0].get("failed")
    assert not [config for config in swarm.engine.get("/configs") if UNVERIFIED_LABEL in config["Spec"]["Labels"]]


def test_the_first_advice_for_a_slow_database_is_to_wait(swarm):
    swarm.sockets = {}
    message = swarm.deploy(DB)[0]["msg"]
    advice = ["so wait", "volume data can stay incomplete", "run again without a change", "raise swarm_wait_timeout"]
    assert sorted(advice, key=message.index) == advice
    assert LABEL not in message


UNUSED = {"publish": [port(8800, 8080), port(8805, 5005), port(8807, 5007), port(25, 25)], "labels": {LABEL: "25"}}


def test_an_unused_port_gets_the_label_with_its_value(swarm):
    result, _seconds = swarm.deploy(UNUSED)
    assert 0 < result["msg"].index("Correct the target port") < result["msg"].index(f'{LABEL}: "25,8805,8807"')
    assert swarm.deploy({**UNUSED, "labels": {LABEL: "25,8805,8807"}})[0] == {SILENT_PORTS: []}


def test_an_unused_port_of_an_older_release_fails_no_later_deploy(swarm):
    swarm.deploy(UNUSED, **OPTIONAL)
    assert swarm.deploy({**UNUSED, "image": "web:2"}) == ({SILENT_PORTS: []}, 0)
    result, _seconds = swarm.deploy({**UNUSED, "publish": [*UNUSED["publish"], port(8900, 80)]})
    assert "port 8900/tcp" in result["msg"] and "port 8805/tcp" not in result["msg"]
    assert swarm.deploy({**UNUSED, "image": "web:3"}) == ({SILENT_PORTS: []}, 0)


def test_a_program_that_rejects_the_test_gets_the_label(swarm):
    swarm._connect = lambda *_target: results.ConnectAnswer(results.REFUSED)
    assert f'{LABEL}: "7000"' in swarm.deploy({"publish": [port(7000, 8080, "host")]})[0]["msg"]


@pytest.mark.parametrize("mode", ["ingress", "host"])
@pytest.mark.parametrize(
    ("sockets", "text"),
    [
        ({"8080/tcp": ["::"]}, "probably accepts only IPv6. Let it also listen on 0.0.0.0."),
        ({"8080/udp": ["0.0.0.0"]}, "listens on 8080/udp, not on 8080/tcp. Publish the port with /udp"),
    ],
)
def test_another_protocol_is_named(swarm, mode, sockets, text):
    swarm.sockets = sockets
    assert text in swarm.deploy({"publish": [port(8306, 8080, mode)]})[0]["msg"]


def test_a_port_without_a_published_number_is_called_a_target_port(swarm):
    result, _seconds = swarm.deploy({"publish": [{"target_port": 80, "mode": "host"}]})
    assert result["msg"].startswith("target port 80/tcp of service web does not answer")


class HalfDead:
    """The routing mesh of each node takes two tasks in turn, and the second one does not listen."""

    def __init__(self, swarm, monkeypatch, phase):
        self.is_dead = False
        self._turns = Counter({"10.0.0.11": phase, "10.0.0.12": phase // 2, "10.0.0.13": phase // 4})
        swarm._connect = lambda address, _port: results.ConnectAnswer(results.ANSWERED if self._passes(address) else results.REFUSED)
        monkeypatch.setattr(send, "send_check", lambda _check, address, *_rest: (PASSED, "") if self._passes(address) else (FAILED, "500"))
        monkeypatch.setattr(read_causes, "read_program_ports", self._sockets)

    def _passes(self, address):
        self._turns[address] += 1
        return self._turns[address] % 2 and not self.is_dead

    def _sockets(self, engine, container):
        (task,) = [task for task in engine.get("/tasks") if task["Status"].get("ContainerStatus", {}).get("ContainerID") == container]
        return ON_8080 if task["Slot"] == 1 else {"8082/tcp": ["0.0.0.0"]}


@pytest.mark.parametrize("phase", [0, 1, 6, 7])
def test_one_bad_task_fails_its_own_deploy_and_no_other(swarm, monkeypatch, phase):
    HalfDead(swarm, monkeypatch, phase)
    for _attempt in range(2):
        line = swarm.deploy(HALF)[0]["msg"]
        assert "of service half does not answer in task half.2 on node" in line and "listens on 8082/tcp, not on 8080/tcp" in line
    for version in range(4):
        other = swarm.deploy({"image": f"web:{version}"}, swarm_checks=[{"service": "half", "port": 8920}])
        assert other == ({SILENT_PORTS: []}, 0)
    assert any("of service half fails for some connections" in warning for warning in swarm.warnings)


def test_a_run_that_kills_the_last_good_task_still_fails(swarm, monkeypatch):
    half = HalfDead(swarm, monkeypatch, 0)
    swarm.deploy(HALF)
    half._turns.clear()
    connect = swarm._connect

    def dies_with_web(*target):
        half.is_dead = len(swarm.images()) > 1
        return connect(*target)

    swarm._connect = dies_with_web
    result, _seconds = swarm.deploy({})
    assert result["failed"] and "worse than before" in result["msg"]


@pytest.mark.parametrize(("before", "is_named"), [(0, True), (2, False)])
def test_scale_from_zero_names_a_dead_port(swarm, before, is_named):
    swarm.deploy({"publish": [port(8092, 80)], "replicas": before}, **OPTIONAL)
    swarm.mode = Mode.OPERATION
    result, _seconds = swarm.deploy({"publish": [port(8092, 80)], "replicas": 1})
    assert not result.get("failed")
    assert ["listens on 8080/tcp, not on 80/tcp" in line for line in result[SILENT_PORTS]] == [True] * is_named


@pytest.mark.parametrize("phase", [0, 1])
def test_a_url_with_one_bad_server_fails_no_deploy(swarm, monkeypatch, phase):
    HalfDead(swarm, monkeypatch, phase)
    for version in range(3):
        result = swarm.deploy({"image": f"web:{version}"}, swarm_checks=[{"url": "http://10.0.0.11/"}])
        assert result == ({SILENT_PORTS: []}, 0)
    assert any("Already before this run" in warning for warning in swarm.warnings)


@pytest.mark.parametrize(("replicas", "is_demanded"), [(None, False), (0, True), (1, True)], ids=["stopped by hand", "always 0", "starts"])
def test_only_a_service_that_was_stopped_by_hand_excuses_the_url_of_its_stack(swarm, monkeypatch, replicas, is_demanded):
    monkeypatch.setattr(send, "send_check", lambda *_request: (FAILED, "status 503"))
    web, database = {"stack": "shop", "name": "shop_web", "replicas": 0}, {"stack": "shop", "name": "shop_db"}
    swarm.deploy({**web, "stack": None}, {**database, "stack": None})
    for service in swarm.engine.managed().services.values():
        service["Spec"]["Labels"]["com.docker.stack.namespace"] = "shop"
    checks = [{"url": "http://10.0.0.11/", "stack": "shop"}]
    result, _seconds = swarm.deploy(
        {**web, "replicas": replicas}, {**database, "image": "db:2"}, swarm_checks=checks, swarm_compare_timeout=0
    )
    assert ("The application does not work" in result.get("msg", ""), bool(result.get("failed"))) == (is_demanded,) * 2, result


def test_a_service_that_starts_again_excuses_no_url_of_its_stack(swarm, monkeypatch):
    monkeypatch.setattr(send, "send_check", lambda *_request: (FAILED, "status 503"))
    web, database = {"stack": "shop", "name": "shop_web", "exact": True}, {"stack": "shop", "name": "shop_db"}
    swarm.deploy({**web, "stack": None}, {**database, "stack": None})
    for service in swarm.engine.managed().services.values():
        service["Spec"]["Labels"]["com.docker.stack.namespace"] = "shop"
    web["labels"] = {"com.docker.stack.namespace": "shop"}
    swarm.deploy({**web, "replicas": 0}, database)

    result, _seconds = swarm.deploy(web, database, swarm_checks=[{"url": "http://10.0.0.11/", "stack": "shop"}], swarm_compare_timeout=0)

    assert result["failed"] and "The application does not work" in result["msg"]


@pytest.mark.parametrize("is_dead", [True, False], ids=["failed release", "one port answers"])
def test_only_the_correction_of_a_dead_release_needs_no_consent(swarm, is_dead):
    others = [] if is_dead else [port(8001, 8080)]
    assert swarm.deploy({"publish": [port(8002, 80), *others], "replicas": 2})[0]["failed"]
    result, _seconds = swarm.deploy({"publish": [port(8002, 8080, "host"), *others], "replicas": 2})
    assert result == {SILENT_PORTS: []} if is_dead else "swarm_allow_interruption" in result["msg"]


@pytest.mark.parametrize(
    "check", [{"service": "web", "port": 8002}, {"url": "http://10.0.0.11/", "service": "web"}, {"url": "http://10.0.0.11/"}]
)
def test_a_check_fails_each_site_until_it_passes(swarm, monkeypatch, check):
    swarm.is_site = True
    swarm.deploy({"publish": [port(8002, 8080)]})
    monkeypatch.setattr(send, "send_check", lambda *_request: (FAILED, "status 503"))
    release, variables = {"publish": [port(8002, 8080)], "image": "web:2"}, {"swarm_checks": [check], "swarm_compare_timeout": 0}
    for _attempt in range(2):
        assert "The application does not work" in swarm.deploy(release, **variables)[0]["msg"]
    monkeypatch.setattr(send, "send_check", lambda *_request: (PASSED, ""))
    assert [swarm.deploy(release, **variables)[0] for _run in range(2)] == [{SILENT_PORTS: []}, {}]


@pytest.mark.parametrize(("image", "target"), [("db:1", 3306), ("example.org/bitnami/mariadb:11", 3307)])
def test_no_run_connects_to_mysql_and_its_sockets_still_show_a_dead_port(swarm, image, target):
    connections = []
    swarm._connect = lambda *place: connections.append(place)
    labels = {"meshwork.swarm.disposable": "/bitnami/mariadb/data"} if "mariadb" in image else {}
    entry = {"image": image, "publish": [port(13306, target)], "labels": labels}
    for _attempt in range(2):
        assert f"not on {target}/tcp" in swarm.deploy(entry)[0]["msg"]
    swarm.sockets = {f"{target}/tcp": ["::"]}
    assert swarm.deploy({**entry, "publish": [port(13307, target)]})[0] == {SILENT_PORTS: []}
    assert connections == []
