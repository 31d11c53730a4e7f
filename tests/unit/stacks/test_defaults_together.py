# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where pins, digests, whole entries and removals meet."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._site.read import plan_modules
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.containers_role.tasks import create_containers
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.services_role.options import services_options
from fakes.container_host import Host
from fakes.releases import CheckedStack, http_server
from fakes.scheduling import SchedulingEngine
from fakes.site import run_of
from fakes.week import App

from .test_releases import REGISTRY, shop

__all__ = ["shop"]

NFS = {"type": "nfs", "o": "addr=192.0.2.1", "device": ":/uploads"}


def succeeds(result):
    assert not result["failed"], result["msg"]
    return result


def steps(result):
    return [f"{step['description']} ({step['impact']})" for step in succeeds(result)["steps"]]


def site(run_module, engine, *entries):
    options = services_options(run_of({"m1": {"swarm_services": list(entries)}}))
    return run_module("services", engine, {"services": options["services"]})


def images(shop):
    return {service["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"] for service in shop.engine.get("/services")}


def forget_pins(engine):
    """Version 1 has pinned only databases."""
    for service in engine.managed().services.values():
        for spec in filter(None, (service["Spec"], service.get("PreviousSpec"))):
            spec["Labels"].pop("io.meshwork.swarm.pinned", None)
            spec["TaskTemplate"].get("Placement", {}).pop("Constraints", None)
    for task in engine.managed().tasks:
        task["Spec"].get("Placement", {}).pop("Constraints", None)
    for node in engine.managed().nodes.values():
        node["Spec"]["Labels"] = {}


@pytest.mark.parametrize(
    ("module", "options"),
    [
        ("secrets", {"secrets": [{"name": "key", "content": "new"}]}),
        ("networks", {"networks": [{"name": "back", "encrypted": True, "replace": "rolling"}]}),
        ("ingress_network", {"mtu": 1400, "replace": "in_use"}),
    ],
    ids=["secret", "network", "ingress"],
)
def test_replicas_on_an_nfs_volume_stop_no_other_module(run_module, module, options):
    engine = SchedulingEngine.with_three_nodes()
    succeeds(run_module("volumes", engine, {"volumes": [{"name": "uploads", "driver_opts": NFS}]}))
    succeeds(run_module("networks", engine, {"networks": [{"name": "back"}]}))
    succeeds(run_module("secrets", engine, {"secrets": [{"name": "key", "content": "old"}]}))
    web = {"name": "web", "image": "web:1", "replicas": 3, "mounts": ["uploads:/uploads"], "secrets": ["key"], "networks": ["back"]}
    for image in ("web:1", "web:2"):
        succeeds(site(run_module, engine, {**web, "image": image, "publish": ["8080:80"]}))
    succeeds(run_module(module, engine, options))


def app_with_files(run_module, tmp_path):
    app = App(run_module, tmp_path)
    app.engine = SchedulingEngine.with_three_nodes()
    run_module("cluster", app.engine, {})
    app.compose = {"services": {"web": {"image": "${APP_IMAGE}", "volumes": ["files:/files"]}}, "volumes": {"files": {}}}
    del app.entry["pinned"]
    return app


def test_a_container_keeps_the_network_of_another_call(run_module):
    host = Host(run_module)

    def role_containers():
        options = create_containers(run_of({"m1": {"swarm_containers": [{"name": "web", "image": "shop:1"}]}}))
        return run_module("containers", host.engine, {"containers": options["containers"]})

    succeeds(role_containers())
    succeeds(run_module("attachments", host.engine, {"attachments": [{"container": "web", "network": "front"}]}))
    assert steps(role_containers()) == []


@pytest.mark.parametrize(
    ("before", "after"),
    [
        ({"labels": {"meshwork.swarm.disposable": "pages"}}, {"labels": {}}),
        ({"mounts": ["pages:/data:ro"]}, {}),
    ],
    ids=["label deleted", "ro deleted"],
)
def test_a_late_pin_names_the_node_on_which_the_service_runs(run_module, before, after):
    engine = SchedulingEngine.with_three_nodes()
    wiki = {"name": "wiki", "image": "wiki:1", "mounts": ["pages:/data"]}
    succeeds(site(run_module, engine, wiki | before))
    done = steps(site(run_module, engine, wiki | after))
    assert {start.hostname for start in engine.starts} == {"node1"}, done


def test_the_first_plan_knows_an_nfs_volume_of_the_inventory(run_module):
    web = {"name": "web", "image": "web:1", "replicas": 3, "mounts": ["uploads:/uploads"]}
    variables = {"swarm_volumes": [{"name": "uploads", "driver_opts": NFS}], "swarm_services": [web]}
    options = services_options(run_of({"m1": variables}, planning=True))
    succeeds(run_module("services", SchedulingEngine.with_three_nodes(), options, check=True))


@pytest.mark.parametrize("playbook", [App.rollback, App.restart])
def test_an_old_task_on_another_node_stops_no_rollback_or_restart_and_stays_a_fault(run_module, tmp_path, playbook):
    """In version 1, each update could move a service with a volume."""
    app = app_with_files(run_module, tmp_path)
    succeeds(app.deploy())
    succeeds(app.deploy(APP_IMAGE="app:2"))
    forget_pins(app.engine)
    app.engine.managed().tasks[0]["NodeID"] = list(app.engine.managed().nodes)[2]
    assert "without the data" in str(succeeds(playbook(app))["warnings"])
    assert app.engine.starts[-1].hostname == "node2"
    plan = plan_modules(app.load().entries)["stack_services"]
    assert "it runs on node2 without the data that it had on node3" in str([plan["problems"], plan.get("faults")])


def test_a_release_with_a_moved_tag_runs_one_build(shop):
    image = f"{REGISTRY}/app:latest"
    for build in ("one", "two"):
        shop.registry.builds[image] = build
        service = {"image": image, "environment": {"RELEASE": build}}
        services = {"web": {**service, "volumes": ["uploads:/uploads"]}, "migrate": {**service, "deploy": {"mode": "replicated-job"}}}
        shop.compose = {"services": services, "volumes": {"uploads": {}}}
        assert not shop.plan().problems
        assert not shop.apply().get("failed")
    assert len(images(shop)) == 1


def test_a_failed_release_removes_no_service(run_module, tmp_path):
    """The stack has no `prune`. The release drops a service, and the one that takes over its work crashes."""
    with http_server() as server:
        stack = CheckedStack(run_module, server, tmp_path)
        stack.services["worker"] = {"image": "worker:1"}
        succeeds(stack.deploy("1"))
        del stack.services["worker"]
        assert stack.deploy("crash")["failed"]
        assert stack.running() == {"web": "1", "worker": "1"}


@pytest.mark.parametrize(
    ("more", "is_refused"), [({}, True), ({"publish": []}, False), ({"labels": {"meshwork.swarm.concurrent": "db"}}, False)]
)
def test_a_global_database_is_refused_behind_one_port(run_module, more, is_refused):
    db = {"name": "db", "image": "postgres:17", "mode": "global", "mounts": ["db:/var/lib/postgresql/data"], "publish": ["5432:5432"]}
    result = site(run_module, SchedulingEngine.with_three_nodes(), db | more)
    assert ("each node gets its own database" in result.get("msg", "")) == is_refused == result["failed"]


def test_an_unknown_capability_is_refused(run_module):
    result = site(run_module, SchedulingEngine.with_three_nodes(), {"name": "web", "image": "web:1", "cap_drop": ["NET_RAWW", "all"]})
    assert "cap_drop has the unknown capability NET_RAWW, so no task can start. Use NET_RAW." in result["msg"]


def test_a_variable_that_is_passed_through_does_not_lose_its_value(shop, monkeypatch):
    shop.compose = {"services": {"web": {"image": f"{REGISTRY}/web:1", "environment": ["DB_PASSWORD", "OPTIONAL"]}}}
    monkeypatch.setenv("DB_PASSWORD", "hunter2hunter2")
    shop.deploy("1")
    monkeypatch.delenv("DB_PASSWORD")
    (problem,) = shop.plan().problems
    assert "the variable DB_PASSWORD is not set, so the service would lose its value" in str(problem)


def test_an_old_label_does_not_choose_the_copy_of_a_later_incident(run_module):
    engine = SchedulingEngine.with_three_nodes()
    wiki = {"name": "wiki", "image": "wiki:1", "mounts": ["pages:/data"], "labels": {"meshwork.swarm.keep": "node3"}}
    succeeds(site(run_module, engine, wiki))
    forget_pins(engine)
    node3 = list(engine.managed().nodes.values())[2]
    node3["Spec"]["Labels"] = {"io.meshwork.swarm.pinned.wiki": "true"}
    assert "from an earlier choice" in str(site(run_module, engine, wiki)["faults"])
    succeeds(site(run_module, engine, wiki | {"labels": {"meshwork.swarm.keep": "node3,2027-01-05"}}))
    assert engine.starts[-1].hostname == "node3"


def test_all_replicas_of_a_reader_follow_the_volume(run_module):
    engine = SchedulingEngine.with_three_nodes()
    files = {"name": "files", "image": "files:1", "mounts": ["uploads:/data"]}
    entries = [files, {"name": "web", "image": "web:1", "replicas": 3, "mounts": ["uploads:/data:ro"]}]
    succeeds(site(run_module, engine, *entries))
    assert (len(engine.starts), len({start.hostname for start in engine.starts})) == (4, 1)
    assert steps(site(run_module, engine, *entries)) == []
