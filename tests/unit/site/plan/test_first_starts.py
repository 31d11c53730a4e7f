# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What only the plans of all hosts together show about the first start of a service."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.item import STACK_LABEL
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.swarm import read_info
from ansible_collections.meshwork.swarm.plugins.module_utils._services.local_data.homes import UNREAD
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.takeover import DEFINED_BY, INVENTORY
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.across_hosts import _judge_backups_later
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.containers_role.databases import container_databases
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.services_role.options import volume_nodes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.stacks_role.renamed import renamed_services, renamed_stacks
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.volumes_role.folders import empty_folders
from fakes.engine import FakeEngine
from fakes.site import report, run_of


def hosts(**of_manager):
    manager = {"live_manager_info": report(1, "manager", live_manager=True), **of_manager}
    return {"m1": manager, "w1": {"live_manager_info": report(2, "worker")}}


def creating(name, **more):
    return {"phase": "services", "steps": [{"item": f"service {name}", "action": "create"}], **more}


@pytest.mark.parametrize(
    ("has_files", "entry", "is_refused"),
    [
        ((False, True), {}, True),
        ((True, False), {}, False),
        ((True, True), {}, False),
        ((False, False), {}, False),
        ((False, True), {"labels": {"meshwork.swarm.disposable": "/srv/wiki"}}, False),
        ((False, True), {"mounts": ["/srv/wiki:/data:ro"]}, False),
    ],
)
def test_a_new_service_is_not_pinned_beside_the_files_of_its_folder(has_files, entry, is_refused):
    run = run_of(hosts(), common={"swarm_services": [{"name": "wiki", "image": "wiki:1", "mounts": ["/srv/wiki:/data"], **entry}]})
    plans = {
        host: {"volumes": {"steps": [], "results": {"_has_files": {"service wiki": {"/srv/wiki": has}}}}}
        for host, has in zip(("m1", "w1"), has_files, strict=True)
    }
    plans["m1"]["services"] = creating("wiki", _pins={"wiki": f"node.id == {run.info_of('m1')['membership']['node_id']}"})
    assert ["only w1 can give it the files in /srv/wiki" in text for text in empty_folders(run, plans)] == [True] * is_refused


def with_state(name, sources, **more):
    """The hosts, whose manager reports one service with local data."""
    found = hosts()
    service = {"name": name, "stack": "", "team": "", "of_inventory": True, "sources": sources, "runs": True, **more}
    found["m1"]["live_manager_info"]["_with_state"] = [service]
    return found


@pytest.mark.parametrize(
    ("old", "entry", "selection", "is_refused"),
    [
        ({}, {}, {}, True),
        ({}, {}, {"stack": ["docs"]}, True),
        ({"of_inventory": False}, {}, {}, True),
        ({"of_inventory": False}, {}, {"stack": ["docs"]}, False),
        ({"name": "wiki_cache"}, {}, {}, False),
        ({"team": "docs"}, {}, {}, False),
        ({}, {"service_labels": {"db": {"meshwork.swarm.abandon": "wiki"}}}, {}, False),
    ],
)
def test_a_stack_does_not_start_empty_under_a_new_name(tmp_path, old, entry, selection, is_refused):
    file = tmp_path / "wiki.yml"
    file.write_text("services: {db: {image: 'wiki:1', volumes: ['db:/data']}}\nvolumes: {db: {}}\n")
    swarm = with_state(**{"name": "wiki_db", "sources": ["wiki_db"], "stack": "wiki", **old})
    run = run_of(swarm, common={"swarm_stacks": [{"name": "docs", "files": [str(file)], **entry}]}, selection=selection)
    assert ["stack wiki has the same services and no entry" in text for text in renamed_stacks(run)] == [True] * is_refused


@pytest.mark.parametrize(
    ("old", "entry", "others", "is_refused"),
    [
        ({}, {}, [], True),
        ({"stack": "shop"}, {}, [], True),
        ({"runs": False}, {}, [], False),
        ({"of_inventory": False}, {}, [], False),
        ({}, {}, [{"name": "wiki", "state": "absent"}], False),
        ({}, {}, [{"name": "wiki", "replicas": 1}], False),
        ({}, {"mounts": ["wiki:/data:ro"]}, [], False),
        ({}, {"labels": {"meshwork.swarm.concurrent": "wiki"}}, [], False),
    ],
)
def test_a_new_name_gives_a_volume_no_second_writer(old, entry, others, is_refused):
    docs = {"name": "docs", "image": "wiki:2", "mounts": ["wiki:/data"], **entry}
    run = run_of(with_state("wiki", ["wiki"], **old), common={"swarm_services": [docs, *others]})
    problems = renamed_services(run, run.own.services_list)
    assert ["service docs" in text and "volume wiki" in text and "`state: absent`" in text for text in problems] == [True] * is_refused


def test_a_new_name_does_not_change_the_volume_of_a_template():
    source = "{{.Service.Name}}-data"
    services = [{"name": "pg", "image": "postgres:17", "mounts": [{"source": source, "target": "/var/lib/postgresql/data"}]}]
    (problem,) = renamed_services(run_of(with_state("db", [source])), services)
    assert "service pg" in problem and "write db in place of the template" in problem


def test_the_volume_of_a_template_is_not_that_of_another_team():
    source = "{{.Service.Name}}-data"
    services = [{"name": "wiki", "image": "wiki:1", "team": "docs", "mounts": [{"source": source, "target": "/data"}]}]
    assert list(renamed_services(run_of(with_state("db", [source], team="shop")), services)) == []
    assert list(renamed_services(run_of(with_state("db", [source], team="docs")), services))


def test_a_stack_that_runs_gets_its_first_volume_beside_a_stack_of_the_same_file(run_module, tmp_path):
    engine = FakeEngine()
    run_module("cluster", engine, {})
    for stack, mounts in (("live", [{"Type": "volume", "Source": "live_db", "Target": "/data"}]), ("test", [])):
        template = {"ContainerSpec": {"Image": "wiki:1", "Mounts": mounts}}
        spec = {"Name": f"{stack}_db", "Labels": {STACK_LABEL: stack}, "TaskTemplate": template, "Mode": {"Replicated": {"Replicas": 1}}}
        engine.do(Call("POST", "/services/create", body=spec))
    swarm = hosts()
    read = run_module("cluster_info", engine, {"gather": ["_ports"]})
    swarm["m1"]["live_manager_info"].update({name: value for name, value in read.items() if name.startswith("_")})
    file = tmp_path / "wiki.yml"
    file.write_text("services: {db: {image: 'wiki:1', volumes: ['db:/data']}}\nvolumes: {db: {}}\n")

    def problems(name):
        return list(renamed_stacks(run_of(swarm, common={"swarm_stacks": [{"name": name, "files": [str(file)]}]})))

    assert problems("test") == []
    assert problems("renamed")


@pytest.mark.parametrize(
    ("kind", "source", "is_refused"),
    [("bind", "/mnt/nas/media", False), ("volume", "media", False), ("bind", "/srv/media", True), ("volume", "wiki", True)],
)
def test_a_share_can_get_a_second_writer(run_module, monkeypatch, kind, source, is_refused):
    engine = FakeEngine()
    run_module("cluster", engine, {})
    template = {"ContainerSpec": {"Image": "wiki:1", "Mounts": [{"Type": kind, "Source": source, "Target": "/data"}]}}
    spec = {"Name": "wiki", "Labels": {DEFINED_BY: INVENTORY}, "TaskTemplate": template, "Mode": {"Replicated": {"Replicas": 1}}}
    engine.do(Call("POST", "/services/create", body=spec))
    engine.volumes["media"] = {"Name": "media", "Driver": "local", "Options": {"type": "nfs", "o": "addr=nas", "device": ":/media"}}
    engine.on_this_host = True
    monkeypatch.setattr(read_info, "filesystems", lambda: {"/": "ext4", "/mnt/nas": "nfs4"})
    swarm = hosts()
    swarm["m1"]["live_manager_info"].update(read_info.read_services_with_state(engine))
    run = run_of(swarm, common={"swarm_services": [{"name": "thumbs", "image": "thumbs:1", "mounts": [f"{source}:/data"]}]})
    assert bool(list(renamed_services(run, run.own.services_list))) == is_refused


@pytest.mark.parametrize(("worker", "expected"), [({"msg": "No route to host"}, {"_volume_nodes": {UNREAD: ["n2"]}}), ({}, {})])
def test_the_manager_learns_which_nodes_did_not_answer(worker, expected):
    swarm = hosts()
    swarm["w1"]["live_manager_info"] = worker
    run = run_of(swarm)
    run.info_of("m1")["nodes"] = [{"id": "n1"}, {"id": "n2"}]
    assert volume_nodes(run, [{"name": "db", "mounts": [{"source": "db"}]}]) == expected


@pytest.mark.parametrize(
    ("running", "entry", "tags", "places"),
    [
        ({"db": "db"}, None, ["all"], ["db"]),
        ({}, {}, ["all"], ["db"]),
        ({"db": "db"}, {"mounts": ["other:/var/lib/postgresql/data"]}, ["all"], ["other"]),
        ({"db": "db"}, {"state": "absent"}, ["all"], []),
        ({"db": "db"}, {"state": "stopped"}, ["all"], []),
        ({"db": "db"}, {"state": "absent"}, ["services"], ["db"]),
        ({}, {"command": ["pg_dump"]}, ["all"], []),
    ],
)
def test_the_manager_learns_which_containers_will_run_a_database(running, entry, tags, places):
    db = {"name": "db", "image": "postgres:17", "mounts": ["db:/var/lib/postgresql/data"]}
    own = hosts()
    own["w1"]["live_manager_info"]["_databases"] = running
    own["w1"]["swarm_containers"] = [] if entry is None else [db | entry]
    found = container_databases(run_of(own, planning=True, tags=tags), [db]).get("_container_databases", [])
    assert [(each["name"], each["host"], each["node"][0], each["place"]) for each in found] == [("db", "w1", "n2", each) for each in places]


@pytest.mark.parametrize("deploys", [True, False])
def test_a_deploy_can_mend_the_fault_of_a_backup(deploys):
    plans = {"m1": {"services": creating("db")} if deploys else {}, "w1": {"volume_backups": {"faults": ["no dump"], "pending": []}}}
    _judge_backups_later(plans, "m1")
    assert (bool(plans["w1"]["volume_backups"]["pending"]), bool(plans["w1"]["volume_backups"]["faults"])) == (deploys, not deploys)
