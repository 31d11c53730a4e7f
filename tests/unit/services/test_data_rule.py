# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rule for data, through each module that replaces tasks."""

import copy
from typing import Any
from unittest.mock import patch

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._services.local_data import data_change, data_steps
from ansible_collections.meshwork.swarm.plugins.module_utils._services.local_data.risks import DataReport
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.model import SERVICE
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.variables import Variables
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.volume_backups_role.service_backups import backups_option
from fakes.module import Runner
from fakes.scheduling import SchedulingEngine, Start
from fakes.written import nested, sensible, written
from hypothesis import HealthCheck, Phase, given, settings
from hypothesis import strategies as st

PGDATA = "/var/lib/postgresql/data"
ABANDON = "meshwork.swarm.abandon"
CONCURRENT = "meshwork.swarm.concurrent"
NFS = {"driver_opts": {"type": "nfs", "o": "addr=192.0.2.1", "device": ":/db"}}


def mount(source: str, target: str = PGDATA, **volume_options: Any) -> dict[str, Any]:
    entry = {"type": "bind" if source.startswith("/") else "volume", "source": source, "target": target}
    return {"mounts": [entry | ({"volume_options": volume_options} if volume_options else {})]}


def on(node: str) -> dict[str, Any]:
    return {"placement": {"constraints": [f"node.hostname == {node}"]}}


FREE_DB = {"name": "db", "image": "postgres:17", **mount("db")}
DB = FREE_DB | on("node2")
WEB = DB | {"image": "web:1"} | mount("uploads", "/data")
THUMBS = {"mounts": [*WEB["mounts"], *mount("thumbs", "/data/thumbs")["mounts"]]}
START_FIRST = {"update_config": {"order": "start-first"}}
NEW_ENV = {"env": {"A": "1"}}
OVERLAP = START_FIRST | NEW_ENV


class Swarm:
    def __init__(self, run_module: Runner) -> None:
        self.run_module = run_module
        self.engine = SchedulingEngine.with_three_nodes()

    def run(self, module: str, **options: Any) -> str:
        """Run a module. The text begins with refused, failed, warned or silent."""
        self.engine.done.clear()
        result = self.run_module(module, self.engine, options)
        if result["failed"]:
            return f"{'failed' if self.engine.done else 'refused'}: {result['msg']}"
        return f"warned: {' '.join(self.run_module.warnings)}" if self.run_module.warnings else "silent"

    def deploy(self, *entries: dict[str, Any], **options: Any) -> str:
        return self.run("services", services=list(entries), **options)

    def create(self, entry: dict[str, Any]) -> None:
        """Deploy a service as it is, also with a flaw that only another client or an earlier version would accept."""
        with patch.object(data_steps, "report", return_value=DataReport()):
            outcome = self.deploy(entry)
        assert outcome.startswith(("silent", "warned")), outcome
        self.engine.starts.clear()

    def node(self, hostname: str) -> str:
        return next(host.node_id for host in self.engine.hosts.values() if host.hostname == hostname)


@pytest.fixture
def swarm(run_module: Runner) -> Swarm:
    return Swarm(run_module)


SECOND_SERVER = "refused", "would start a second database server"
WITHOUT_FILES = "refused", "start without its database"
TWO_WRITERS = "refused", "an old and a new task can write"
SILENT = "silent", ""
CASES = {
    "start-first": (DB, OVERLAP, SECOND_SERVER),
    "forced": (DB | START_FIRST, {"force": True}, SECOND_SERVER),
    "new port": (DB | START_FIRST, {"publish": [{"published_port": 5432, "target_port": 5432}]}, SECOND_SERVER),
    "known by its folder": (DB | {"image": "ours:1"} | mount("db", "/var/lib/mysql/"), OVERLAP, SECOND_SERVER),
    "known by its image": (WEB | {"image": "registry.example.org:5000/mirror/mariadb:11"}, OVERLAP, SECOND_SERVER),
    "known by PGDATA": (WEB | {"env": {"PGDATA": "/data/pg"}}, START_FIRST | {"force": True}, SECOND_SERVER),
    "on a share": (FREE_DB | mount("db", **NFS), OVERLAP, SECOND_SERVER),
    "redis with a journal": (WEB | {"image": "redis:7", "args": ["--appendonly", "yes"]}, OVERLAP, SECOND_SERVER),
    "redis as a cache": (WEB | {"image": "redis:7"}, OVERLAP, TWO_WRITERS),
    "client of a database": (WEB | {"image": "postgres:17", "command": ["sh", "/cron.sh"]}, OVERLAP, TWO_WRITERS),
    "only scripts mounted": (DB | mount("/srv/sql", "/docker-entrypoint-initdb.d"), OVERLAP, TWO_WRITERS),
    "uploads": (WEB, OVERLAP, TWO_WRITERS),
    "uploads with the label": (WEB, OVERLAP | {"labels": {CONCURRENT: "/data"}}, SILENT),
    "database with the label": (DB, OVERLAP | {"labels": {CONCURRENT: "db"}}, SILENT),
    "only the order": (DB, START_FIRST, ("refused", "an update would start a second")),
    "no change": (DB | START_FIRST, {}, SILENT),
    "order of rollbacks": (DB, NEW_ENV | {"rollback_config": {"order": "start-first"}}, ("refused", "a rollback would start a second")),
    "corrected order": (DB | START_FIRST, NEW_ENV | {"update_config": {"order": "stop-first"}}, SILENT),
    "second replica": (DB, {"replicas": 2}, ("refused", "2 database servers would write")),
    "second replica elsewhere": (FREE_DB, {"replicas": 2}, ("refused", "2 database servers would write")),
    "a volume for each slot": (DB | mount("db{{.Task.Slot}}"), {"replicas": 2}, SILENT),
    "second writer of uploads": (WEB, {"replicas": 2}, ("refused", "several of its 2 tasks could write")),
    "cluster on a plugin": (
        FREE_DB | mount("db", driver="zfs") | {"replicas": 3, "labels": {CONCURRENT: "db"}},
        NEW_ENV | {"labels": {}},
        SILENT,
    ),
    "replicas that can spread": (WEB | {"placement": {}, "pinned": False}, {"replicas": 2}, ("refused", "its 2 tasks on different nodes")),
    "uploads for two tasks": (WEB | {"placement": {}}, {"replicas": 2, "pinned": True, "labels": {CONCURRENT: "uploads"}}, SILENT),
    "logs with start-first": (WEB | mount("/var/log/web", "/log"), OVERLAP, SILENT),
    "no replica": (DB, {"replicas": 0}, SILENT),
    "other mode": (DB, {"mode": "global", "recreate": True}, ("refused", "still writes")),
    "copy of the service": (DB, {"name": "postgres"}, ("refused", "service db still writes")),
    "copy on another node": (DB, {"name": "postgres"} | on("node3"), SILENT),
    "other volume": (DB, mount("db2"), WITHOUT_FILES),
    "no volume": (DB, {"mounts": []}, WITHOUT_FILES),
    "anonymous volume": (DB | {"mounts": []}, NEW_ENV, ("refused", "on no named volume")),
    "first volume": (DB | {"mounts": []}, mount("db"), ("refused", "on no named volume")),
    "database for tests": (DB | {"mounts": []}, NEW_ENV | {"labels": {ABANDON: PGDATA}}, SILENT),
    "other target": (DB, mount("db", "/var/lib/postgresql"), WITHOUT_FILES),
    "subpath": (DB, mount("db", subpath="17"), WITHOUT_FILES),
    "other PGDATA": (DB, {"env": {"PGDATA": f"{PGDATA}/pgdata"}}, WITHOUT_FILES),
    "other datadir": (DB | {"image": "mysql:8"} | mount("db", "/var/lib/mysql"), {"args": ["--datadir=/db"]}, WITHOUT_FILES),
    "default PGDATA": (DB, {"env": {"PGDATA": PGDATA}}, SILENT),
    "target and PGDATA": (DB, mount("db", "/pg") | {"env": {"PGDATA": "/pg"}}, SILENT),
    "own image": (DB, {"image": "ours:1"}, SILENT),
    "abandoned volume": (DB, mount("db2") | {"labels": {ABANDON: "db"}}, SILENT),
    "label of an earlier change": (DB, mount("db2") | {"labels": {ABANDON: "db0"}}, WITHOUT_FILES),
    "other volume while stopped": (DB | {"replicas": 0}, mount("db2") | {"replicas": 1}, WITHOUT_FILES),
    "other volume of uploads": (WEB, mount("files", "/data"), ("refused", f"{ABANDON}=uploads")),
    "other path of uploads": (WEB, mount("uploads", "/srv"), SILENT),
    "mount inside of uploads": (WEB, THUMBS, ("refused", "hides any files")),
    "mount on an empty folder": (WEB, THUMBS | {"labels": {ABANDON: "/data/thumbs"}}, SILENT),
    "other node": (WEB, on("node3"), ("refused", "move_volume_service=db")),
    "abandoned node": (WEB, on("node3") | {"labels": {ABANDON: "node2"}}, SILENT),
    "other node while stopped": (WEB | {"replicas": 0}, on("node3"), ("refused", "no longer run on node2")),
    "other node with a folder": (WEB | mount("/var/log/web", "/log"), on("node3"), SILENT),
    "other node with a share": (DB | mount("db", **NFS), on("node3"), SILENT),
    "wider constraint": (DB, {"placement": {"constraints": ["node.role == worker"]}}, SILENT),
    "any node": (FREE_DB, NEW_ENV, SILENT),
}


@pytest.mark.parametrize("exact", [False, True], ids=["entry", "stack"])
@pytest.mark.parametrize("case", CASES)
def test_change_of_a_service(swarm: Swarm, case: str, exact: bool) -> None:
    service, change, (kind, text) = CASES[case]
    swarm.create(service | {"exact": exact})
    outcome = swarm.deploy(service | {"exact": exact} | change)
    assert outcome.startswith(kind) and text in outcome, outcome


@pytest.mark.parametrize(
    ("entry", "text", "labels"),
    [
        (FREE_DB | {"mounts": []}, "on no named volume", {"meshwork.swarm.disposable": PGDATA}),
        (FREE_DB | mount("db", "/var/lib/postgresql"), "at /var/lib/postgresql does not contain", {"meshwork.swarm.disposable": PGDATA}),
        (DB | START_FIRST, "second database server", {CONCURRENT: "db"}),
        (WEB | {"placement": {}, "replicas": 2}, "its 2 tasks on different nodes", {"meshwork.swarm.disposable": "uploads"}),
    ],
)
def test_new_service_needs_the_label_of_its_refusal(swarm: Swarm, entry: dict[str, Any], text: str, labels: dict[str, str]) -> None:
    outcome = swarm.deploy(entry)
    assert outcome.startswith("refused") and text in outcome and "=".join(*labels.items()) in outcome, outcome
    assert swarm.deploy(entry | {"labels": labels}) == "silent"


@pytest.mark.parametrize("replicas", [0, 3])
def test_old_flaw_stops_no_scaling(swarm: Swarm, replicas: int) -> None:
    swarm.create(WEB | START_FIRST | {"placement": {}, "replicas": 2})
    assert swarm.deploy({"name": "db", "replicas": replicas}) == "silent"


@pytest.mark.parametrize("order", ["stop-first", "start-first"])
@pytest.mark.parametrize("row", SERVICE, ids=lambda row: row.option)
@pytest.mark.slow
def test_no_option_harms_a_database_and_no_harmless_one_is_refused(swarm: Swarm, row: Any, order: str) -> None:
    """The same change runs on a second swarm, with a label that turns the rule off. Its tasks show what the change does."""
    swarm.create(DB | {"pinned": True, "update_config": {"order": order}})
    guarded = copy.deepcopy(swarm.engine)
    label = {"meshwork.swarm.disposable": "db"}
    swarm.create({"name": "db", "container_labels" if row.option == "labels" else "labels": label})
    unguarded = swarm.engine

    def is_harmful(start: Start) -> bool:
        return start.beside > 0 or start.hostname != "node2" or start.sources.get(PGDATA) != "db"

    # the fake starts each replica
    value = st.integers(0, 4) if row.option == "replicas" else written(row)

    @settings(max_examples=max(3, settings().max_examples // 25), phases=[Phase.generate], suppress_health_check=list(HealthCheck))
    @given(st.fixed_dictionaries({row.option: value}).map(sensible))
    def check(values: dict[str, Any]) -> None:
        entry = nested({"name": "db", **values})
        swarm.engine = copy.deepcopy(guarded)
        outcome = swarm.deploy(entry, wait=False)
        assert not any(map(is_harmful, swarm.engine.starts)), outcome
        if outcome.startswith("refused"):
            swarm.engine = copy.deepcopy(unguarded)
            is_invalid = swarm.deploy(entry, wait=False).startswith(("refused", "failed"))
            # these replace no task, and do their harm at the next update or crash
            harms_later = values[row.option] == "start-first" or row.option == "placement.platforms"
            assert is_invalid or harms_later or any(map(is_harmful, swarm.engine.starts)), outcome

    check()


def test_anonymous_volume_has_no_copies_on_the_nodes(swarm: Swarm) -> None:
    mounts = [*WEB["mounts"], {"type": "volume", "target": "/cache"}]
    assert swarm.deploy({"name": "web", "image": "web:1", "mounts": mounts}) == "silent"


def test_database_that_a_move_has_stopped_keeps_its_data_folder(swarm: Swarm) -> None:
    swarm.create(DB | {"replicas": 0})
    (service,) = swarm.engine.managed().services.values()
    service["Spec"]["Labels"]["io.meshwork.swarm.stopped"] = '{"replicas": 1}'
    outcome = swarm.deploy(DB | {"env": {"PGDATA": f"{PGDATA}/new"}})
    assert outcome.startswith("refused") and "without its database" in outcome


def test_volume_that_the_hosts_define_as_a_share_follows_the_service(swarm: Swarm) -> None:
    swarm.engine.volumes["db"] = {"Name": "db", "Driver": "local", "Options": NFS["driver_opts"]}
    swarm.create(DB)
    assert swarm.deploy(DB | on("node3")) == "silent"


@pytest.mark.parametrize(
    ("backup", "kind"),
    [
        ({"command": ["sh", "-c", "pg_dump -h localhost shop"]}, "second database server"),
        ({"command": ["pg_dump", "--host=postgres"]}, "an old and a new task"),
        ({"volumes": ["uploads"]}, "an old and a new task"),
    ],
)
def test_database_is_known_by_its_dump(swarm: Swarm, backup: dict[str, Any], kind: str) -> None:
    swarm.create(WEB)
    variables = Variables({"swarm_backups": [{"name": "night", "service": "db", **backup}]}, lambda value: value)
    assert kind in swarm.deploy(WEB | OVERLAP, **backups_option(variables))


def test_update_does_not_leave_a_backup_with_an_old_volume(swarm: Swarm) -> None:
    backups = [{"name": "night", "service": "db", "volumes": ["uploads"]}]
    assert swarm.deploy(WEB, _backups=backups) == "silent"
    renamed = WEB | mount("files", "/data") | {"labels": {ABANDON: "uploads"}}
    assert swarm.deploy(renamed, _backups=backups).startswith("refused: service db: it stops mounting volume uploads")


def test_backup_that_is_absent_says_nothing_about_its_service(swarm: Swarm) -> None:
    entry = {"name": "night", "service": "db", "volumes": ["old"], "state": "absent"}
    assert swarm.deploy(WEB, **backups_option(Variables({"swarm_backups": [entry]}, lambda value: value))) == "silent"


NEEDS_SITE = [{"name": "night", "service": "db", "needs_site": True}]


@pytest.mark.parametrize("replicas", [0, 1])
def test_deploy_refuses_a_new_service_that_site_would_restore(swarm: Swarm, replicas: int) -> None:
    outcome = swarm.deploy(DB | {"replicas": replicas}, _backups=NEEDS_SITE)
    assert outcome.startswith("refused") and "snapshots of backup night" in outcome


@pytest.mark.parametrize("change", [{"replicas": 1}, {"replicas": 1, "exact": True}], ids=["entry", "stack"])
def test_deploy_does_not_start_a_service_whose_restore_has_failed(swarm: Swarm, change: dict[str, Any]) -> None:
    swarm.create(DB | {"replicas": 0, "labels": {"meshwork.swarm.awaits-restore": '{"replicas": 1}'}})
    outcome = swarm.deploy(DB | change, _backups=NEEDS_SITE)
    assert outcome.startswith("refused") and "waits for the restore of backup night" in outcome


@pytest.mark.parametrize("change", [NEW_ENV, {"mode": "global", "recreate": True}], ids=["update", "recreation"])
def test_deploy_changes_a_service_that_has_started(swarm: Swarm, change: dict[str, Any]) -> None:
    swarm.create(WEB)
    assert swarm.deploy(WEB | change, _backups=NEEDS_SITE).startswith(("silent", "warned"))


@pytest.mark.parametrize(
    ("entry", "backup", "kind"), [(DB, None, "refused"), (WEB, {}, "refused"), (WEB, None, "refused"), (DB, {"restores": True}, "silent")]
)
def test_service_whose_data_a_restored_swarm_lacks(swarm: Swarm, entry: dict[str, Any], backup: dict[str, Any] | None, kind: str) -> None:
    swarm.create(entry | {"replicas": 0, "labels": {"meshwork.swarm.awaits-restore": '{"replicas": 1, "is_held": true}'}})
    backups = [] if backup is None else [{"name": "night", "service": "db", **backup}]
    assert swarm.deploy(entry | {"exact": True, "replicas": 1}, _backups=backups).startswith(kind)


def test_global_database_whose_data_a_restored_swarm_lacks(swarm: Swarm) -> None:
    swarm.create(DB | {"mode": "global"})
    (service,) = swarm.engine.managed().services.values()
    service["Spec"]["TaskTemplate"]["Placement"]["Constraints"].append("node.id == stopped")
    service["Spec"]["Labels"]["io.meshwork.swarm.stopped"] = '{"constraint": "node.id == stopped", "cause": {"purpose": "missing"}}'
    outcome = swarm.deploy(DB)
    assert outcome.startswith("refused") and "--constraint-rm 'node.id == stopped' db" in outcome


def test_deploy_returns_a_removed_service_to_its_data(swarm: Swarm) -> None:
    swarm.create(DB | {"pinned": True})
    swarm.create({"name": "db", "state": "absent"})
    outcome = swarm.deploy(FREE_DB | {"pinned": True}, _backups=NEEDS_SITE)
    assert outcome == "silent"


@pytest.mark.parametrize(("abandoned", "starts"), [("node1", ["node2"]), ("node2", [])])
def test_user_chooses_the_copy_after_another_client_has_dropped_the_pin(swarm: Swarm, abandoned: str, starts: list[str]) -> None:
    pinned = FREE_DB | {"pinned": True, "exact": True}
    swarm.create(pinned)
    (service,) = swarm.engine.get("/services")
    spec = service["Spec"] | {"Labels": {}, "TaskTemplate": service["Spec"]["TaskTemplate"] | {"Placement": {}, "ForceUpdate": 1}}
    swarm.engine.do(Call("POST", f"/services/{service['ID']}/update", {"version": service["Version"]["Index"]}, spec))
    swarm.deploy({"name": "db"})
    swarm.engine.starts.clear()
    assert "it runs on node1 without the data that it had on node2" in swarm.deploy(pinned)
    assert swarm.deploy(pinned | {"labels": {ABANDON: abandoned}}) == "silent"
    assert [start.hostname for start in swarm.engine.starts] == starts


def test_rollback_stops_first_and_keeps_a_new_pin(swarm: Swarm) -> None:
    swarm.create(DB | START_FIRST | {"rollback_config": {"order": "start-first"}})
    swarm.create({"name": "db", "placement": {"constraints": []}})
    swarm.engine.managed().failing["postgres:broken"] = 1
    change = {"image": "postgres:broken", "pinned": True, "update_config": {"order": "stop-first"}, "on_failure": "rollback"}
    assert "roll back service db" in swarm.deploy(FREE_DB | change, wait_timeout=5)
    assert swarm.engine.starts == [Start("node2", {PGDATA: "db"}, 0)] * 2
    assert swarm.engine.get("/services")[0]["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"] == "postgres:17"


@pytest.mark.parametrize("kind", ["secrets", "configs"])
@pytest.mark.parametrize(("service", "expected"), [(DB | START_FIRST, SECOND_SERVER), (FREE_DB, SILENT), (DB, SILENT)])
def test_rotation(swarm: Swarm, kind: str, service: dict[str, Any], expected: tuple[str, str]) -> None:
    swarm.run(kind, **{kind: [{"name": "file", "content": "one"}]})
    swarm.create(service | {kind: [{"source": "file"}]})
    outcome = swarm.run(kind, **{kind: [{"name": "file", "content": "two"}]})
    assert outcome.startswith(expected[0]) and expected[1] in outcome, outcome


def test_recreation_of_a_network_stops_a_database_first(swarm: Swarm) -> None:
    swarm.run("networks", networks=[{"name": "back"}])
    swarm.create(DB | START_FIRST | {"networks": [{"name": "back"}]})
    outcome = swarm.run("networks", networks=[{"name": "back", "attachable": True, "replace": "rolling"}])
    assert outcome.startswith(("silent", "warned")) and "start-first" not in outcome
    assert swarm.engine.starts == [Start("node2", {PGDATA: "db"}, 0)] * 4


def test_recreation_of_a_network_moves_a_global_service_without_a_node(swarm: Swarm) -> None:
    swarm.run("networks", networks=[{"name": "back"}])
    swarm.deploy(WEB | on("later") | {"mode": "global", "networks": [{"name": "back"}]}, wait=False)
    outcome = swarm.run("networks", networks=[{"name": "back", "attachable": True, "replace": "rolling"}])
    assert outcome.startswith(("silent", "warned")), outcome


def test_recreation_of_the_ingress_network(swarm: Swarm) -> None:
    swarm.create(DB | START_FIRST | {"publish": [{"published_port": 5432, "target_port": 5432}]})
    outcome = swarm.run("ingress_network", subnets=[{"subnet": "10.99.0.0/24"}], replace="in_use")
    assert outcome.startswith("refused") and "second database server" in outcome


def test_drain_does_not_start_a_database_on_a_share_first(swarm: Swarm) -> None:
    swarm.create(FREE_DB | START_FIRST | mount("db", **NFS))
    result = swarm.run_module("nodes", swarm.engine, {"nodes": [{"id": swarm.node("node1"), "availability": "drain"}]}, check=True)
    (step,) = result["steps"]
    assert "two tasks must not write to its database at once" in step["impact"]


def test_label_of_a_node_does_not_drive_a_service_from_its_data(swarm: Swarm) -> None:
    def label(hostname: str, **options: Any) -> str:
        nodes = [{"id": swarm.node(name), "labels": {"db": "yes" if name == hostname else "no"}} for name in ("node2", "node3")]
        return swarm.run("nodes", nodes=nodes, **options)

    label("node2")
    swarm.create(FREE_DB | {"placement": {"constraints": ["node.labels.db == yes"]}})
    outcome = label("node3")
    assert outcome.startswith("refused") and "service db: " in outcome and "run on node2" in outcome and "its volume db" in outcome, outcome
    assert label("node3", accept_data_loss=["db"]) == "silent"


def test_a_label_that_leaves_a_pinned_database_without_a_node(swarm: Swarm) -> None:
    def label(value: str, **options: Any) -> str:
        return swarm.run("nodes", nodes=[{"id": swarm.node("node2"), "labels": {"db": value}}], **options)

    label("yes")
    swarm.create(FREE_DB | {"pinned": True, "placement": {"constraints": ["node.labels.db == yes"]}})
    outcome = label("no")
    assert outcome.startswith("refused") and "it would stop" in outcome and "It is pinned there" in outcome, outcome
    assert label("no", accept_data_loss=["db"]) == "silent"


@pytest.mark.parametrize("change", [mount("db", subpath="17"), {"image": "postgres:18"}], ids=["folder", "version"])
@pytest.mark.parametrize(("state", "kind"), [("shutdown", "refused"), ("failed", "silent")], ids=["it ran", "it never ran"])
def test_database_that_is_down_after_a_failed_deploy(swarm: Swarm, monkeypatch, change: dict[str, Any], state: str, kind: str) -> None:
    swarm.create(DB)
    (task,) = swarm.engine.get("/tasks")
    earlier = task | {"DesiredState": "shutdown", "Status": task["Status"] | {"State": state}}
    get = swarm.engine.get
    monkeypatch.setattr(swarm.engine, "get", lambda path, query=None: [earlier] if path == "/tasks" else get(path, query))
    result = swarm.run_module("services", swarm.engine, {"services": [DB | change]}, check=True)
    assert ("refused" if result["failed"] else "silent") == kind
    assert ("start without its database" in result.get("msg", "")) == result["failed"]


def test_the_rule_searches_no_nodes_for_services_without_data(swarm: Swarm) -> None:
    entries = [{"name": f"web{number}", "image": "web:1"} for number in range(3)]
    with patch.object(data_change, "suitable_nodes", wraps=data_change.suitable_nodes) as search:
        assert [swarm.deploy(*entries), swarm.deploy(*entries)] == ["silent", "silent"]
    assert search.call_count == 0
