# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each operation that replaces tasks meets each obstacle. It ends, or it is refused before its first change."""

import copy
from collections.abc import Callable
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restore_and_move.apply_manager_steps import read_location
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.client import OPEN_ENGINE
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance import apply_rebalance
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.ingress_role.tasks import configure_ingress
from fakes import docker_cli, documents
from fakes.engine import Json
from fakes.module import Runner
from fakes.published import Killed
from fakes.scheduling import SchedulingEngine
from fakes.site import report, run_of
from fakes.week import run_on_running

TAG = "registry.example.org/web:1"
MESH = {"published_port": 9000, "target_port": 8080}
START_FIRST, STOP_FIRST = ({"update_config": {"order": order}} for order in ("start-first", "stop-first"))
WEB = {"name": "web", "image": TAG, "secrets": [{"source": "token"}], "networks": [{"name": "back"}], "publish": [MESH], **START_FIRST}
ONE_FOR_EACH_NODE = {"replicas": 3, "placement": {"replicas_max_per_node": 1}}
HOST_PORT = {"publish": [MESH, {"published_port": 9100, "target_port": 9100, "mode": "host"}]}
LARGE = {"reservations": {"memory": "600M"}}


class Swarm:
    """Three nodes with 1 GiB each."""

    def __init__(self, run: Runner) -> None:
        self.run, self.engine = run, SchedulingEngine.with_three_nodes()
        self.engine.spreads = True
        self.engine.distribution.builds[TAG] = "one"
        self.nodes = {node["Description"]["Hostname"]: node for node in self.engine.managed().nodes.values()}
        for node in self.nodes.values():
            node["Description"]["Resources"] = {"MemoryBytes": 1 << 30}
        self.entry: Json = dict(WEB)
        run("networks", self.engine, {"networks": [{"name": "back"}]})
        run("secrets", self.engine, {"secrets": [{"name": "token", "content": "first"}]})

    def create(self, **options: object) -> None:
        self.entry.update(options)
        result = self.deploy()
        assert not result["failed"], result["msg"]

    def deploy(self, **changes: object) -> Json:
        return self.run("services", self.engine, {"services": [{**self.entry, **changes}], "wait_timeout": 20})

    @property
    def spec(self) -> Json:
        return next(service["Spec"] for service in self.engine.managed().services.values() if service["Spec"]["Name"] == "web")

    @property
    def home(self) -> str:
        """The first node on which the service runs."""
        filters = {"service": [docker_cli.service_inspect(self.engine, "web")["ID"]], "desired-state": ["running"]}
        tasks = self.engine.get("/tasks", {"filters": filters})
        occupied = {task["NodeID"] for task in tasks}
        return next(name for name, node in self.nodes.items() if node["ID"] in occupied)

    def set_availability(self, availability: str, *names: str) -> None:
        for name in names:
            self.nodes[name]["Spec"]["Availability"] = availability

    def writes(self) -> list[Call]:
        """The calls that have changed the swarm, besides those of the lock."""
        return [call for call in self.engine.done if call.method != "GET" and not call.path.startswith("/configs")]


def lose_the_build(swarm: Swarm) -> None:
    """Both tasks run on node1, so only that node has the build."""
    swarm.engine.spreads = False
    swarm.create(replicas=2)
    swarm.engine.distribution.builds[TAG] = "two"
    swarm.engine.distribution.missing.add(swarm.spec["TaskTemplate"]["ContainerSpec"]["Image"])


def pause_its_node(swarm: Swarm) -> None:
    swarm.create(placement={"constraints": ["node.hostname == node1"]}, **STOP_FIRST)
    swarm.set_availability("pause", "node1")


def fill_the_other_nodes(swarm: Swarm, needs: Json) -> None:
    """The service runs on node1, and a neighbor has taken what it needs on the two others."""
    swarm.create(**needs)
    elsewhere = {"name": "agent", "image": TAG, "replicas": 2, "placement": {"constraints": ["node.hostname != node1"]}}
    ports = {"publish": needs["publish"][1:]} if "publish" in needs else {}
    result = swarm.run("services", swarm.engine, {"services": [{**elsewhere, **needs, **ports}]})
    assert not result["failed"], result["msg"]


def give_it_a_database(swarm: Swarm) -> None:
    swarm.create(image="postgres:17", mounts=[{"source": "db", "target": "/var/lib/postgresql/data"}], **STOP_FIRST)
    swarm.spec["UpdateConfig"]["Order"] = "start-first"
    swarm.entry.update(START_FIRST)


OBSTACLES: dict[str, tuple[Callable[[Swarm], None], str]] = {
    "replica limit": (lambda swarm: swarm.create(**ONE_FOR_EACH_NODE), "replicas_max_per_node"),
    "own port": (lambda swarm: swarm.create(replicas=3, **HOST_PORT), "host port 9100/tcp"),
    "own reservation": (lambda swarm: swarm.create(replicas=3, **LARGE), "reservations"),
    "port of a neighbor": (lambda swarm: fill_the_other_nodes(swarm, HOST_PORT), "host port 9100/tcp"),
    "reservation of a neighbor": (lambda swarm: fill_the_other_nodes(swarm, LARGE), "reservations"),
    "paused node": (pause_its_node, "make node1 active"),
    "lost build": (lose_the_build, "no longer has its build"),
    "database": (give_it_a_database, "stop-first"),
}
FULL = [name for name in OBSTACLES if name not in ("paused node", "lost build", "database")]
"""With these, the order stop-first has room."""


def replace_ingress(swarm: Swarm, **context: object) -> Json:
    """The three stages of the role."""
    bypass = {"enabled": True, "nodes": [node["ID"] for node in swarm.nodes.values()]}
    options = {"subnets": [{"subnet": "10.44.0.0/24"}], "replace": "in_use", "wait_timeout": 30, "_bypass": bypass, **context}
    for stage in ("prepare", "replace", "finish"):
        result = swarm.run("ingress_network", swarm.engine, {**options, "_stage": stage})
        if result["failed"]:
            break
    return result


def replace_network(swarm: Swarm, **context: object) -> Json:
    return swarm.run("networks", swarm.engine, {"networks": [{"name": "back", "internal": True, "replace": "rolling"}], **context})


def rotate(swarm: Swarm, **context: object) -> Json:
    return swarm.run("secrets", swarm.engine, {"secrets": [{"name": "token", "content": "second"}], **context})


def plan_drain(swarm: Swarm) -> Json:
    options = {"nodes": [{"name": swarm.home, "availability": "drain"}], "_site": {"keeps_services": True}}
    return swarm.run("nodes", swarm.engine, options, check=True)


def plan_move(swarm: Swarm) -> Json:
    hosts = {node["ID"]: name for name, node in swarm.nodes.items()}
    target = next(identity for identity, name in hosts.items() if name != swarm.home)
    request = {"purpose": "move", "service": "web", "node": target, "hosts": hosts, "other_hosts": {}}
    try:
        read_location(SimpleNamespace(params={"request": request, "docker_host": "", "timeout": 1, OPEN_ENGINE: swarm.engine}))
    except SwarmError as error:
        return {"failed": True, "msg": str(error)}
    return {"failed": False, "steps": []}


UPDATES: dict[str, Callable[..., Json]] = {"rotation": rotate, "network": replace_network, "ingress": replace_ingress}
OPERATIONS: dict[str, Callable[[Swarm], Json]] = {
    "deploy": lambda swarm: swarm.deploy(env={"RELEASE": "2"}),
    **UPDATES,
    "restart": lambda swarm: run_on_running(swarm.run, swarm.engine, "restart", "service", "web"),
    # the simulated Engine moves no task, so these three only plan
    "drain": plan_drain,
    "rebalance": lambda swarm: swarm.run("_rebalance", swarm.engine, {"require_healthcheck": False}, check=True),
    "move_volume": plan_move,
}
TABLE = """
                           deploy   rotation network  ingress  restart  drain    rebalance move_volume
replica limit              refused  refused  refused  refused  ends     ends     ends      other
own port                   refused  refused  refused  refused  ends     ends     ends      other
own reservation            refused  refused  refused  refused  ends     ends     ends      other
port of a neighbor         refused  refused  refused  refused  ends     refused  ends      refused
reservation of a neighbor  refused  refused  refused  refused  ends     refused  ends      refused
paused node                refused  refused  other    refused  refused  other    ends      other
lost build                 refused  refused  refused  refused  refused  refused  refused   refused
database                   refused  refused  ends     refused  refused  other    ends      ends
"""
"""A cell with `other` is refused by a rule of the operation, such as that move_volume needs a service with one node."""
CELLS = [(line[:25].strip(), *cell) for line in TABLE.splitlines()[2:] for cell in zip(OPERATIONS, line[25:].split(), strict=True)]


@pytest.fixture
def swarm(run_module: Runner) -> Swarm:
    return Swarm(run_module)


def assert_ends(swarm: Swarm, operation: Callable[[Swarm], Json]) -> None:
    """The simulated Engine starts each task anyway. Docker would never start one beside its old task, since no node has room for that."""
    swarm.engine.starts.clear()
    result = operation(swarm)
    assert not result["failed"], result["msg"]
    assert not any(start.beside for start in swarm.engine.starts)
    assert not any(step["action"] == "move" for step in result["steps"])


@pytest.mark.parametrize(("obstacle", "operation", "expected"), CELLS)
def test_an_operation_ends_or_is_refused_before_its_first_change(swarm: Swarm, obstacle: str, operation: str, expected: str) -> None:
    prepare, subject = OBSTACLES[obstacle]
    prepare(swarm)
    if expected == "ends":
        assert_ends(swarm, OPERATIONS[operation])
        return
    swarm.engine.done.clear()
    result = OPERATIONS[operation](swarm)
    assert result["failed"] and not swarm.writes()
    assert "web" in result["msg"]
    assert expected == "other" or subject in result["msg"]


@pytest.mark.parametrize("needs", [{"placement": {"replicas_max_per_node": 1}}, HOST_PORT, LARGE], ids=["limit", "port", "reservation"])
@pytest.mark.parametrize("operation", ["deploy", *UPDATES, "restart"])
def test_one_free_node_is_enough_for_start_first(swarm: Swarm, needs: Json, operation: str) -> None:
    swarm.create(replicas=2, **needs)
    result = OPERATIONS[operation](swarm)
    assert not result["failed"], result["msg"]
    assert swarm.spec["UpdateConfig"]["Order"] == "start-first"


@pytest.mark.parametrize(("before", "after", "is_refused"), [(3, 2, False), (2, 3, True)])
def test_the_replicas_of_the_same_deploy_count(swarm: Swarm, before: int, after: int, is_refused: bool) -> None:
    swarm.create(**ONE_FOR_EACH_NODE | {"replicas": before})
    assert swarm.deploy(replicas=after, env={"RELEASE": "2"})["failed"] == is_refused


@pytest.mark.parametrize("obstacle", FULL)
@pytest.mark.parametrize("operation", UPDATES)
def test_the_order_of_the_entry_gets_a_refused_operation_through(swarm: Swarm, obstacle: str, operation: str) -> None:
    OBSTACLES[obstacle][0](swarm)
    assert "Set `update_config.order: stop-first`" in UPDATES[operation](swarm)["msg"]
    assert_ends(swarm, lambda swarm: UPDATES[operation](swarm, _site={"corrections": {"web": STOP_FIRST}}))
    assert not swarm.deploy(**STOP_FIRST)["changed"]


@pytest.mark.parametrize("operation", UPDATES)
def test_an_entry_corrects_no_service_that_has_room(swarm: Swarm, operation: str) -> None:
    swarm.create()
    assert not UPDATES[operation](swarm, _site={"corrections": {"web": STOP_FIRST}})["failed"]
    assert swarm.spec["UpdateConfig"]["Order"] == "start-first"


@pytest.mark.parametrize("in_site", [True, False])
def test_only_site_takes_corrections_from_the_entries_and_the_stacks(tmp_path: Path, in_site: bool) -> None:
    compose = tmp_path / "compose.yml"
    compose.write_text("services: {api: {image: 'api:1', deploy: {placement: {max_replicas_per_node: 2}}}}")
    services = [{"name": "whole", "image": TAG}, {"name": "part", **STOP_FIRST}, {"name": "scaled", "replicas": 2}]
    variables = {"swarm_services": services, "swarm_stacks": [{"name": "shop", "files": [str(compose)]}]}
    options = configure_ingress(run_of({"node1": {"live_manager_info": report(1, "manager")}}, common=variables, planning=in_site))
    expected = {
        "whole": {**STOP_FIRST, "placement": {"replicas_max_per_node": 0}},
        "part": STOP_FIRST,
        "shop_api": {**STOP_FIRST, "placement": {"replicas_max_per_node": 2}},
    }
    assert options["_site"].get("corrections") == (expected if in_site else None)


def test_the_replacement_of_a_network_does_not_choose_start_first_without_room(swarm: Swarm) -> None:
    swarm.create(**ONE_FOR_EACH_NODE, **STOP_FIRST)
    assert_ends(swarm, replace_network)


def interrupt(swarm: Swarm, operation: str) -> None:
    """End an operation after its first update of the service, which then has no room, and so never ends."""

    def kill(_call: Call) -> None:
        if any(call.path.startswith("/services/") for call in swarm.engine.done[:-1] if call.method == "POST"):
            raise Killed

    swarm.engine.done.clear()
    swarm.engine.interfere = kill
    with pytest.raises(Killed):
        UPDATES[operation](swarm)
    swarm.engine.interfere = None
    managed = swarm.engine.managed()
    (service,) = managed.services.values()
    service["UpdateStatus"] = {"State": "updating", "StartedAt": documents.created()}
    for spec in (service["Spec"]["TaskTemplate"], *(task["Spec"] for task in managed.tasks)):
        spec["Placement"] = {"MaxReplicas": 1}
    # an update of the simulated Engine ends after this time
    swarm.engine.delays.update = 2
    for _read in range(10):
        swarm.engine.get("/networks")


@pytest.mark.parametrize("correction", [STOP_FIRST, {"placement": {"replicas_max_per_node": 2}}], ids=["order", "limit"])
@pytest.mark.parametrize("operation", ["network", "ingress"])
def test_an_interrupted_replacement_applies_the_correction_that_lets_it_end(swarm: Swarm, operation: str, correction: Json) -> None:
    swarm.create(replicas=3)
    interrupt(swarm, operation)
    swarm.engine.done.clear()
    assert "docker service update --detach --update-order stop-first web" in UPDATES[operation](swarm)["msg"]
    assert not swarm.writes()
    result = UPDATES[operation](swarm, _site={"corrections": {"web": correction}})
    assert not result["failed"], result["msg"]
    assert not swarm.deploy(**ONE_FOR_EACH_NODE | correction)["changed"]
    assert {network["Name"] for network in swarm.engine.managed().networks.values()} == {"ingress", "back"}


def test_an_interrupted_replacement_returns_to_the_order_of_the_service_if_its_own_has_no_room(swarm: Swarm) -> None:
    swarm.create(replicas=3, **STOP_FIRST)
    interrupt(swarm, "network")
    assert swarm.spec["UpdateConfig"]["Order"] == "start-first"
    assert_ends(swarm, replace_network)


def test_a_deploy_changes_the_order_during_the_replacement_of_the_ingress_network(swarm: Swarm) -> None:
    swarm.create(replicas=3)
    interrupt(swarm, "ingress")
    networks = copy.deepcopy(swarm.spec["TaskTemplate"]["Networks"])
    swarm.run("services", swarm.engine, {"services": [swarm.entry | STOP_FIRST], "supersede_updates": True})
    assert (swarm.spec["UpdateConfig"]["Order"], swarm.spec["TaskTemplate"]["Networks"]) == ("stop-first", networks)


def test_a_rollback_stops_the_old_tasks_first_if_a_lost_node_has_taken_its_room(swarm: Swarm) -> None:
    swarm.create(**ONE_FOR_EACH_NODE | {"replicas": 2})
    swarm.create(env={"RELEASE": "2"})
    occupied = {task["NodeID"] for task in swarm.engine.managed().tasks if task["DesiredState"] == "running"}
    (free,) = [node for node in swarm.nodes.values() if node["ID"] not in occupied]
    free["Status"]["State"] = "down"
    assert_ends(swarm, lambda swarm: run_on_running(swarm.run, swarm.engine, "rollback", "service", "web"))
    assert not swarm.spec["TaskTemplate"]["ContainerSpec"].get("Env")


def test_more_replicas_than_nodes_do_not_stop_a_restart_that_changes_the_order(swarm: Swarm) -> None:
    swarm.create(**ONE_FOR_EACH_NODE)
    swarm.spec["Mode"]["Replicated"]["Replicas"] = 4
    result = OPERATIONS["restart"](swarm)
    assert not result["failed"], result["msg"]
    assert swarm.spec["UpdateConfig"]["Order"] == "stop-first"


def test_rebalance_fails_if_the_new_task_fails_on_the_node_that_should_get_it(swarm: Swarm, monkeypatch: pytest.MonkeyPatch) -> None:
    def reject(engine: SchedulingEngine, move: object, _seconds: float) -> None:
        managed = engine.managed()
        managed.begin(managed.services[move.service_id], 3, swarm.nodes["node2"]["ID"])
        managed.tasks[-1].update(DesiredState="shutdown", Status={"State": "rejected", "Err": "bind source path does not exist"})
        managed.starting.clear()

    swarm.engine.spreads = False
    swarm.create(replicas=2)
    monkeypatch.setattr(apply_rebalance, "apply_move", reject)
    result = swarm.run("_rebalance", swarm.engine, {"require_healthcheck": False})
    assert result["failed"] and "service web" in result["msg"] and "node2: bind source path" in result["msg"]
