# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Volumes and folders: the module on a simulated Engine and real folders, and the mounts that the plan of the site gives to it."""

import json
import os
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.item import Item
from ansible_collections.meshwork.swarm.plugins.module_utils._services.volumes.model import read_volume
from ansible_collections.meshwork.swarm.plugins.module_utils._services.volumes.plan import Holder, RequestedVolumes, Volumes, plan_volumes
from ansible_collections.meshwork.swarm.plugins.module_utils._services.volumes.read import read_holders
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.on_each_host import requested_plans
from ansible_collections.meshwork.swarm.plugins.plugin_utils._results.common import LIVE_MANAGER_HOSTS
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.containers_role.tasks import create_containers
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.volumes_role.tasks import create_volumes
from fakes import containers
from fakes.engine import FakeEngine
from fakes.module import Runner
from fakes.site import report, run_of

NFS = {"type": "nfs", "o": "addr=192.0.2.50,password=hunter2", "device": ":/a"}
HOSTS = {"m1": {"live_manager_info": report(1, "manager")}, "w1": {"live_manager_info": report(2, "worker"), "swarm_labels": ["db"]}}


def service(*mounts: Any, **options: Any) -> dict[str, Any]:
    return {"name": "web", "image": "shop:1", "mounts": [*mounts], **options}


def mount(**driver_opts: str) -> dict[str, Any]:
    return {"source": "data", "target": "/data", "volume_options": {"driver_opts": driver_opts}}


def planned(run_module: Runner, engine: FakeEngine, host: str = "w1", **variables: Any) -> dict[str, Any]:
    """The plan of the volumes of a host in `site`."""
    result = run_module("volumes", engine, create_volumes(run_of(HOSTS, host, variables, planning=True)), check=True)
    assert "hunter2" not in json.dumps([result.get("msg"), result["steps"], result["diff"]])
    return result


@pytest.fixture
def engine() -> FakeEngine:
    return FakeEngine(on_this_host=True)


def test_volumes_and_folders_are_created_once(run_module: Runner, engine: FakeEngine, tmp_path: Path) -> None:
    folder = tmp_path / "a" / "b"
    options = {"volumes": [{"name": "data", "driver_opts": NFS}, {"path": f"{folder}/", "owner": str(os.getuid()), "mode": "0750"}]}
    steps = run_module("volumes", engine, options, check=True)["steps"]
    assert not folder.parent.exists() and steps[1]["description"] == "create volume data, driver local, type nfs, device :/a"
    assert run_module("volumes", engine, options)["steps"] == steps
    assert (engine.volumes["data"]["Options"], folder.stat().st_mode & 0o777, folder.parent.stat().st_mode & 0o777) == (NFS, 0o750, 0o755)
    assert not run_module("volumes", engine, options)["changed"]
    folder.chmod(0o700)
    assert run_module("volumes", engine, options)["steps"][0]["description"] == f"update folder {folder}: mode from 0700 to 0750"


@pytest.mark.parametrize(
    ("entry", "message"),
    [
        ({}, "Set either name or path"),
        ({"name": "/srv"}, "For a folder, use path"),
        ({"path": "srv"}, "an absolute path"),
        ({"path": "/srv", "state": "absent"}, "no run removes a folder"),
        ({"path": "/srv", "driver": "local"}, "only for volumes"),
        ({"name": "data", "owner": "0"}, "only for folders"),
        ({"path": "/srv", "owner": "nosuch"}, "this host has no user nosuch"),
        ({"path": __file__}, "is not a folder"),
        ({"name": "data", "driver_opts": {**NFS, "device": ":/b"}}, "driver_opts (device from ':/a' to ':/b')"),
    ],
)
def test_a_mistake_gives_one_message(entry: dict[str, Any], message: str, run_module: Runner, engine: FakeEngine) -> None:
    containers.create_volume(engine, {"Name": "data", "DriverOpts": NFS})
    (line,) = run_module("volumes", engine, {"volumes": [entry]})["msg"].splitlines()
    assert line.startswith("volumes[0]") and message in line and not engine.done


@pytest.mark.parametrize("existing", [None, {**NFS, "o": "addr=192.0.2.51"}])
def test_a_volume_with_other_options_than_a_mount_is_a_problem(existing: Any, run_module: Runner, engine: FakeEngine) -> None:
    containers.create_volume(engine, {"Name": "data", "DriverOpts": existing})
    assert (
        "service web: volume data exists with other options" in planned(run_module, engine, swarm_services=[service(mount(**NFS))])["msg"]
    )
    assert not planned(run_module, engine, swarm_services=[service("data:/data")])["failed"]


def test_the_mounts_of_stacks_are_compared(run_module: Runner, engine: FakeEngine, tmp_path: Path) -> None:
    compose = {"services": {"web": {"image": "shop:1", "volumes": ["data:/data"]}}, "volumes": {"data": {"driver_opts": NFS}}}
    (tmp_path / "compose.yml").write_text(json.dumps(compose))
    containers.create_volume(engine, {"Name": "shop_data"})
    result = planned(run_module, engine, swarm_stacks=[{"name": "shop", "files": [str(tmp_path / "compose.yml")]}])
    assert result["msg"].startswith("service shop_web: volume shop_data exists with other options")


def test_two_definitions_of_a_new_volume_must_agree(run_module: Runner, engine: FakeEngine) -> None:
    result = planned(run_module, engine, swarm_services=[service(mount(**NFS))], swarm_volumes=[{"name": "data"}])
    assert "volume data has other options in volumes[0] (data)" in result["msg"]


@pytest.mark.parametrize(
    ("constraint", "hosts"), [("node.labels.db == true", ["w1"]), ("node.role == manager", ["m1"]), ("node.hostname == x", [])]
)
def test_a_bind_source_must_exist_where_the_service_can_run(
    constraint: str, hosts: list[str], run_module: Runner, engine: FakeEngine
) -> None:
    services = [service("/nosuch/www:/www", placement={"constraints": [constraint]})]
    messages = {host: planned(run_module, engine, host, swarm_services=services).get("msg", "") for host in HOSTS}
    assert [host for host, message in messages.items() if "the bind source /nosuch/www does not exist" in message] == hosts


def test_a_planned_folder_is_a_bind_source(run_module: Runner, engine: FakeEngine) -> None:
    services = [service("/nosuch:/www", mount(type="none", o="bind", device="/nosuch/b"))]
    assert "/nosuch/b does not exist" in planned(run_module, engine, swarm_services=services, swarm_volumes=[{"path": "/nosuch/a"}])["msg"]
    assert not planned(run_module, engine, swarm_services=services, swarm_volumes=[{"path": "/nosuch/b"}])["failed"]


def test_a_volume_is_removed_only_when_nothing_needs_it(run_module: Runner, engine: FakeEngine) -> None:
    containers.create_volume(engine, {"Name": "data"})
    task = containers.add(engine, "web.1", **{"com.docker.swarm.service.name": "web"})
    task["Mounts"], absent = [{"Name": "data"}], [{"name": "data", "state": "absent"}]
    for services in ([], [service("data:/data")]):
        assert "in use by service web" in planned(run_module, engine, swarm_volumes=absent, swarm_services=services)["msg"]
    (step,) = planned(run_module, engine, swarm_volumes=absent, swarm_services=[service()])["steps"]
    assert step["impact"] == "its data is lost"
    containers.stop(engine, "web.1")
    assert run_module("volumes", engine, {"volumes": absent})["changed"] and not engine.volumes


def test_a_site_without_mounts_and_containers_plans_neither() -> None:
    run = run_of(HOSTS, "w1", {"swarm_services": [{"name": "web", "image": "shop:1"}]}, planning=True, tags=("volumes", "containers"))
    assert requested_plans(run).entries == [] and run.result(LIVE_MANAGER_HOSTS)["before_plan"] == []


def test_volumes_are_created_whenever_their_users_are() -> None:
    run = run_of(HOSTS, "w1", {"swarm_volumes": [{"name": "data"}, {"name": "old", "state": "absent"}]}, planning=True, tags=("services",))
    plans = {entry["name"]: entry["options"] for entry in requested_plans(run).entries}
    assert list(plans) == ["volumes", "job_timers"]
    assert plans["volumes"]["volumes"] == [{"name": "data"}]


def test_a_container_has_its_networks_in_one_place() -> None:
    variables = {"swarm_containers": [{"name": "db", "networks": ["a"]}], "swarm_attachments": [{"container": "db", "network": "b"}]}
    (problem,) = create_containers.problems(run_of(HOSTS, "w1", variables))
    assert "container db is in swarm_containers" in problem


def test_a_container_that_failed_holds_its_volumes_for_its_entry() -> None:
    failed = {"Id": "a" * 64, "Names": [f"/db.failed-{'a' * 12}"], "State": "exited", "Mounts": [{"Name": "data"}]}
    (holder,) = read_holders(SimpleNamespace(get=lambda *_query: [failed]))["data"]
    assert holder.owners == ("container db",)


ABSENT = [{"name": "data", "state": "absent"}]


def live(source: str = "data", **options: Any) -> dict[str, Any]:
    """A service without tasks, as cluster_info lists it."""
    return {"name": "web", "stack": "", "replicas": 0, "mounts": [{"type": "volume", "source": source, "target": "/d"}], **options}


@pytest.mark.parametrize(
    ("listed", "variables", "refused"),
    [
        (live(), {}, True),
        (live(placement={"constraints": ["node.labels.db == true"]}), {}, True),
        (live(placement={"constraints": ["node.role == manager"]}), {}, False),
        (live("other"), {}, False),
        (live("d{{.Node.Hostname}}"), {}, True),
        (live("d{{.Task.Slot}}"), {}, False),
        (live("{{.Task.ID}}"), {}, False),
        (live("{{.Service.Name}}"), {}, False),
        (live(), {"swarm_services": [service("data:/d")], "swarm_availability": "drain"}, True),
        (live(), {"swarm_services": [service("data:/d", replicas=0)]}, True),
        (live(), {"swarm_services": [{"name": "web", "replicas": 0}]}, True),
        (live(), {"swarm_services": [service()]}, False),
        (live(), {"swarm_services": [{"name": "web", "state": "absent"}]}, False),
        (live(stack="shop"), {"swarm_stacks": [{"name": "shop", "state": "absent"}]}, False),
    ],
)
def test_a_service_without_a_task_keeps_its_volume(
    listed: Any, variables: Any, refused: bool, run_module: Runner, engine: FakeEngine
) -> None:
    containers.create_volume(engine, {"Name": "data"})
    result = planned(run_module, engine, swarm_volumes=ABSENT, __volumes_services={"services": [listed]}, **variables)
    assert ("this volume is in use by service web" in result.get("msg", ""), result["failed"]) == (refused, refused)


def test_the_module_on_a_manager_reads_the_services(run_module: Runner) -> None:
    engine = FakeEngine()
    run_module("cluster", engine, {})
    assert run_module("services", engine, {"services": [service({"source": "data", "target": "/d"}, replicas=0)]})["changed"]
    containers.create_volume(engine, {"Name": "data"})
    assert "in use by service web" in run_module("volumes", engine, {"volumes": ABSENT})["msg"]


def test_a_worker_that_cannot_see_the_services_says_so() -> None:
    request = RequestedVolumes((Item("data", state="absent", where="volumes[0]"),))
    found = Volumes({"data": read_volume({"Name": "data"})}, services=None)
    assert "a worker cannot see" in plan_volumes(request, found).steps[0].impact
    assert "no manager has answered" in str(plan_volumes(replace(request, needs_services=True), found).problems[0])
    waiting = replace(found, holders={"data": [Holder("id", ("service web",), ended_task=True, waiting=True)]})
    assert "in use by service web" in str(plan_volumes(request, waiting).problems[0])
