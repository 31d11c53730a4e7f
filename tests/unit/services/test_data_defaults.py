# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""With default settings, no deploy splits, drops or hides data, and the harmless neighbor of each case passes."""

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.request import load_stacks
from fakes import docker_cli

from .test_auto_pins import loose_on_node2, service
from .test_data_rule import ABANDON, CONCURRENT, DB, FREE_DB, NEW_ENV, NFS, PGDATA, START_FIRST, mount, on
from .test_shared_volumes import APP, Stacks

DISPOSABLE = "meshwork.swarm.disposable"
WEB = {"name": "db", "image": "web:1", "exact": True}
UPLOADS = WEB | mount("uploads", "/uploads")
SSD = {"placement": {"constraints": ["node.labels.disk == ssd"]}}


@pytest.fixture
def swarm(run_module, tmp_path):
    return Stacks(run_module, tmp_path)


def constraints(swarm):
    return service(swarm)["Spec"]["TaskTemplate"].get("Placement", {}).get("Constraints", [])


def assert_refused(outcome, text):
    assert outcome.startswith("refused") and text in outcome, outcome


def anonymous(target, **options):
    return {"mounts": [{"type": "volume", "target": target, **options}]}


def scale_with_cli(swarm, replicas):
    current = docker_cli.service_inspect(swarm.engine, "db")
    current["Spec"]["Mode"] = {"Replicated": {"Replicas": replicas}}
    docker_cli._send(swarm.engine, current)


def test_replicas_do_not_split_a_folder(swarm):
    entry = WEB | mount("/srv/uploads", "/uploads") | {"replicas": 2}
    assert_refused(swarm.deploy(entry), "where folder /srv/uploads is empty or old")
    assert swarm.deploy(entry | {"labels": {"meshwork.swarm.shared": "/srv/uploads"}}) == "silent"


@pytest.mark.parametrize(
    "mounts",
    [
        {"mounts": [{"type": "bind", "source": "/srv/www", "target": "/www", "read_only": True}]},
        mount("/etc/nginx/conf.d", "/etc/nginx/conf.d"),
        mount("/var/run/docker.sock", "/var/run/docker.sock"),
        mount("/srv/logs", "/var/log/nginx"),
        mount("logs", "/var/log/nginx"),
        mount("uploads", "/uploads", **NFS),
    ],
    ids=["read-only", "settings", "socket", "folder of logs", "volume of logs", "share"],
)
def test_mounts_without_local_data_pin_nothing_and_allow_replicas(swarm, mounts):
    assert swarm.deploy(WEB | mounts) == "silent" and not constraints(swarm)
    assert swarm.deploy(WEB | mounts | {"replicas": 3}) == "silent"


def test_the_logs_of_kafka_are_data(swarm):
    assert swarm.deploy(WEB | mount("logs", "/kafka/logs")) == "silent" and constraints(swarm)


def test_an_update_does_not_drop_an_anonymous_volume(swarm):
    entry = WEB | anonymous("/data")
    swarm.create(entry)
    assert swarm.deploy(entry | {"labels": {"team": "shop"}}) == "silent"
    assert_refused(swarm.deploy(entry | {"image": "web:2"}), "files in /data, because they are in an anonymous volume")
    assert_refused(swarm.deploy(WEB | mount("data", "/data")), f"{ABANDON}=/data")
    assert swarm.deploy(WEB | mount("data", "/data") | {"labels": {ABANDON: "/data"}}) == "silent"


def test_a_new_secret_does_not_drop_an_anonymous_volume(swarm):
    swarm.run("secrets", secrets=[{"name": "key", "content": "one"}])
    swarm.create(WEB | anonymous("/data") | {"secrets": [{"source": "key"}]})
    assert_refused(swarm.run("secrets", secrets=[{"name": "key", "content": "two"}]), "anonymous volume")


def test_a_new_secret_starts_no_second_writer_on_the_disk_of_a_plugin(swarm):
    swarm.engine.volumes["db"] = {"Name": "db", "Driver": "disks"}
    swarm.run("secrets", secrets=[{"name": "key", "content": "one"}])
    swarm.create(WEB | mount("db", "/data") | START_FIRST | {"secrets": [{"source": "key"}]})
    assert_refused(swarm.run("secrets", secrets=[{"name": "key", "content": "two"}]), "an old and a new task can write")


@pytest.mark.parametrize("target", ["/tmp", "/app/node_modules", "/var/cache/nginx", "/var/log/nginx"])
def test_an_anonymous_volume_for_temporary_files_needs_no_label(swarm, target):
    assert swarm.deploy(WEB | anonymous(target)) == swarm.deploy(WEB | anonymous(target) | NEW_ENV) == "silent"


@pytest.mark.parametrize(
    ("entry", "labels"),
    [
        (WEB | anonymous("/data"), {DISPOSABLE: "/data"}),
        (UPLOADS | START_FIRST, {CONCURRENT: "uploads"}),
        (WEB | {"image": "ours/postgres:17"}, {DISPOSABLE: PGDATA}),
    ],
    ids=["anonymous volume", "start-first", "own image of a database"],
)
def test_the_first_deploy_refuses_what_the_first_release_would(swarm, entry, labels):
    assert_refused(swarm.deploy(entry), "=".join(*labels.items()))
    assert swarm.deploy(entry | {"labels": labels}) == swarm.deploy(entry | NEW_ENV | {"labels": labels}) == "silent"


def test_a_label_of_a_node_does_not_take_the_place_of_the_pin(swarm):
    swarm.engine.managed().nodes[swarm.node("node2")]["Spec"]["Labels"]["disk"] = "ssd"
    assert swarm.deploy(FREE_DB | SSD) == "silent"
    assert constraints(swarm) == ["node.hostname == node2", "node.labels.disk == ssd"]


def test_no_pin_is_advised_for_tasks_that_run_on_several_nodes(swarm):
    swarm.engine.spreads = True
    assert swarm.deploy(WEB | {"replicas": 2}) == "silent"
    result = swarm.run_module("services", swarm.engine, {"services": [UPLOADS | {"replicas": 2}]})
    assert "Run one replica. " in result["msg"] and "pinned" not in result["msg"]


def test_a_default_pin_on_several_replicas_is_a_fault(swarm):
    entry = WEB | mount("/srv/www", "/www")
    assert swarm.deploy(entry) == "silent"
    scale_with_cli(swarm, 3)
    assert swarm.deploy({"name": "db", "replicas": 2}) == "silent"
    result = swarm.run_module("services", swarm.engine, {"services": [entry]})
    assert result["failed"] and "all its 2 replicas run on one node" in result["msg"] and "Set `replicas: 1`" in result["msg"]
    assert swarm.deploy(entry | {"pinned": True}) == "silent"


def test_abandon_counts_once(swarm):
    label = {"labels": {ABANDON: PGDATA}}
    assert swarm.deploy(DB) == swarm.deploy(DB | mount("new") | label) == "silent"
    assert_refused(swarm.deploy(DB | mount("nwe") | label), "`abandon` is from an earlier change")
    assert_refused(swarm.deploy(DB | mount("nwe") | {"labels": {ABANDON: f"{PGDATA},other"}}), "without its database")
    assert swarm.deploy(DB | mount("third") | {"labels": {ABANDON: f"{PGDATA},2027-01-08"}}) == "silent"


def test_the_hostname_in_abandon_counts_once(swarm):
    label = {"labels": {ABANDON: "node2,node3"}}
    assert swarm.deploy(DB) == swarm.deploy(DB | on("node3") | label) == "silent"
    assert_refused(swarm.deploy(DB | on("node1") | label), "no longer run on node3")


@pytest.mark.parametrize("image", ["web:1", "web:3"], ids=["revert", "hotfix"])
@pytest.mark.parametrize("failed", [mount("cache", "/cache"), anonymous("/files") | {"labels": {DISPOSABLE: "/files"}}])
def test_the_mount_of_a_failed_release_goes_without_a_label(swarm, failed, image):
    assert swarm.deploy(WEB) == "silent"
    swarm.engine.managed().failing["web:2"] = 1
    assert swarm.deploy(WEB | failed | {"image": "web:2"}, wait_timeout=20).startswith("failed")
    assert swarm.deploy(WEB | {"image": image}) == "silent" and not constraints(swarm)


def test_a_failed_release_opens_only_the_way_to_the_data_of_the_one_before(swarm):
    entry = DB | {"exact": True}
    assert swarm.deploy(entry) == "silent"
    swarm.engine.managed().failing["postgres:17.1"] = 1
    failed = entry | mount("new") | on("node3") | {"image": "postgres:17.1", "labels": {ABANDON: "db,node2"}}
    assert swarm.deploy(failed, wait_timeout=20).startswith("failed")
    assert_refused(swarm.deploy(entry | mount("bd")), "without its database")
    assert swarm.deploy(entry) == "silent" and swarm.homes() == {"db": "node2"}


@pytest.mark.parametrize(("volume", "first"), [("state-{{.Task.Slot}}", "If its servers replicate"), ("state", "Run one replica")])
def test_the_refusal_of_a_cluster_names_the_label_that_fits(swarm, volume, first):
    entry = WEB | mount(volume, "/var/lib/mysql") | {"replicas": 3}
    outcome = swarm.deploy(entry)
    assert_refused(outcome, f"is empty or old. {first}")
    assert f"{CONCURRENT}=/var/lib/mysql" in outcome
    assert swarm.deploy(entry | {"labels": {CONCURRENT: "/var/lib/mysql"}}) == "silent"


def test_a_cluster_that_grows_from_one_member_loses_its_pin(swarm):
    entry = WEB | mount("state", "/var/lib/mysql") | {"labels": {CONCURRENT: "state"}}
    assert swarm.deploy(entry) == "silent" and constraints(swarm)
    assert swarm.deploy(entry | {"replicas": 3}) == "silent" and not constraints(swarm)


@pytest.mark.parametrize(("names", "nodes"), [(["minio1", "minio2", "minio3"], 3), (["web", "worker", "cron"], 1)])
def test_a_common_folder_does_not_gather_the_members_of_a_cluster(swarm, names, nodes):
    common = mount("/srv/common", "/common")["mounts"]
    members = [WEB | {"name": name, "mounts": [*mount(name, "/data")["mounts"], *common]} for name in names]
    assert swarm.deploy(*members) == "silent"
    assert len(set(swarm.homes().values())) == nodes


@pytest.mark.parametrize(
    ("image", "was_updated", "can_replace"), [("ours/db:1", True, True), ("ours/db:1", False, False), ("web:1", True, False)]
)
def test_the_first_pin_says_if_it_can_replace_a_task(swarm, image, was_updated, can_replace):
    entry = {"name": "db", "image": image, **mount("db")}
    loose_on_node2(swarm, entry)
    stored = swarm.engine.managed().services[service(swarm)["ID"]]
    stored["PreviousSpec"] = stored["Spec"] if was_updated else None
    steps = swarm.run_module("services", swarm.engine, {"services": [entry]})["steps"]
    (impact,) = [step["impact"] for step in steps if step["item"] == "service db"]
    assert impact.startswith("replaces its task if the credentials") if can_replace else impact == ""


def test_a_config_server_of_mongodb_has_its_own_folder(swarm):
    entry = WEB | {"image": "mongo:8", "args": ["mongod", "--configsvr"]}
    assert_refused(swarm.deploy(entry | mount("db", "/data/db")), "Mount a volume at /data/configdb")
    entry |= mount("db", "/data/configdb")
    assert swarm.deploy(entry) == swarm.deploy(entry | {"image": "mongo:8.1"}) == "silent"


def test_a_service_is_not_both_pinned_and_unpinned(swarm):
    (problem,) = map(str, load_stacks({"stacks": [swarm.stack("shop", {"web": APP}) | {"unpinned": ["web"]}]}).problems)
    assert "stack shop: unpinned" in problem and "web" in problem and "is in `pinned`, too" in problem


@pytest.mark.parametrize(("image", "outcome"), [("nginx:1.27", "silent"), ("jc21/nginx-proxy-manager:2", "refused")])
def test_a_web_server_that_only_serves_files_can_start_first(swarm, image, outcome):
    entry = UPLOADS | START_FIRST | {"image": image}
    assert swarm.deploy(entry).startswith(outcome) and swarm.deploy(entry | NEW_ENV).startswith(outcome)


def test_a_first_pin_waits_if_it_can_start_a_second_writer(swarm):
    entry = {"name": "db", "image": "ours/db:1", **mount("db"), **START_FIRST}
    loose_on_node2(swarm, entry)
    stored = swarm.engine.managed().services[service(swarm)["ID"]]
    stored["PreviousSpec"] = stored["Spec"]
    assert swarm.deploy(entry) == "silent" and not constraints(swarm)
    assert swarm.deploy(entry | {"update_config": {"order": "stop-first"}}) == "silent" and constraints(swarm)


@pytest.mark.parametrize("binding", [{}, {"pinned": True}, on("node2")], ids=["automatic", "pinned", "constraint"])
def test_several_servers_on_one_volume_are_a_fault_with_each_pin(swarm, binding):
    assert swarm.deploy(FREE_DB | binding) == "silent"
    scale_with_cli(swarm, 3)
    result = swarm.run_module("services", swarm.engine, {"services": [FREE_DB | binding]})
    assert result["failed"] and "Set `replicas: 1`" in result["msg"] and "pinned: true" not in result["msg"]
    assert swarm.deploy(FREE_DB | binding | {"replicas": 1}) == "silent"


@pytest.mark.parametrize(
    ("entry", "is_refused"),
    [
        (FREE_DB | on("node2"), True),
        (FREE_DB | {"pinned": False}, True),
        (FREE_DB | on("node1") | mount("db", **NFS), True),
        (FREE_DB | on("node1"), False),
        (FREE_DB | on("node2") | mount("other"), False),
        (FREE_DB | on("node2") | {"command": ["pg_dump"]}, False),
        (FREE_DB | on("node2") | {"replicas": 0}, False),
        (FREE_DB | on("node2") | {"labels": {CONCURRENT: "db"}}, False),
    ],
)
def test_a_service_does_not_start_on_the_database_of_a_container(swarm, entry, is_refused):
    container = {"name": "pg", "host": "w1", "node": [swarm.node("node2")], "place": "db"}
    outcome = swarm.deploy(entry, _container_databases=[container])
    assert "to which container pg on w1 writes" in outcome if is_refused else outcome == "silent", outcome
