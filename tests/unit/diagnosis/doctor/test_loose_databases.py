# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A running database on an anonymous volume, as its host reads it, and as doctor and the plan of site report it."""

from dataclasses import asdict
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._services.local_data.read_containers import read_loose_database
from ansible_collections.meshwork.swarm.plugins.module_utils._services.local_data.risks import LooseDatabase
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.volumes_role.tasks import loose_databases
from fakes.evidence import recorded
from fakes.site import report, run_of

from .findings import diagnose
from .test_data import containers, service

HOME = "/var/lib/postgresql"
PGDATA = f"{HOME}/data"
IMAGE = {"Entrypoint": ["docker-entrypoint.sh"], "Cmd": ["postgres"], "Env": [f"PGDATA={PGDATA}"], "Volumes": {PGDATA: {}}}
LOOSE = LooseDatabase("web", PGDATA, PGDATA, [HOME], known_by_name=False)


@pytest.mark.parametrize(
    ("config", "written", "expected"),
    [({}, True, LOOSE), ({}, False, None), ({"Cmd": ["pg_dump"]}, True, None), ({"Env": [f"PGDATA={HOME}/17"]}, True, None)],
    ids=["server", "empty volume", "client", "other folder"],
)
def test_host_reads_the_mounts_and_the_image(tmp_path: Path, config: dict[str, Any], written: bool, expected: Any) -> None:
    if written:
        (tmp_path / "PG_VERSION").touch()
    mounts = [
        {"Type": "volume", "Name": "db", "Destination": HOME},
        {"Type": "volume", "Name": "a" * 64, "Source": str(tmp_path), "Destination": PGDATA},
    ]
    listed = {"Id": "c", "ImageID": "i", "Labels": {"com.docker.swarm.service.name": "web"}, "Mounts": mounts}
    answers = {"/containers/c/json": {"Config": {**IMAGE, "Image": "ours:1", **config}}, "/images/i/json": {"Config": IMAGE}}
    engine: Any = SimpleNamespace(get=answers.get)
    assert read_loose_database(engine, listed) == expected


def test_doctor_names_both_paths() -> None:
    hosts = recorded()
    containers(hosts, "web")["node2"]["loose_database"] = asdict(LOOSE)
    (found,) = diagnose(hosts)
    assert (found.id, found.host) == ("F150", "node2")
    assert f"at {HOME}, and the image needs it at {PGDATA}" in found.cause
    service(hosts, "web")["abandoned"] = [PGDATA]
    assert diagnose(hosts) == ()


def test_doctor_names_replicas_under_the_default_pin() -> None:
    hosts = recorded()
    service(hosts, "web")["pinned_for_data"] = True
    (found,) = diagnose(hosts)
    assert (found.id, found.subject) == ("F151", "service web")


@pytest.mark.parametrize(
    ("impact", "options", "kinds"),
    [
        ("", {}, ["faults"]),
        ("replaces 1 task", {}, ["problems"]),
        ("replaces 1 task", {"labels": {"meshwork.swarm.abandon": PGDATA}}, ["problems"]),
        ("replaces 1 task", {"labels": {"meshwork.swarm.abandon": PGDATA}, "mounts": [f"new:{LOOSE.target}"]}, []),
        ("replaces 1 task", {"labels": {"meshwork.swarm.disposable": PGDATA}}, []),
    ],
)
def test_site_uses_the_report_of_a_worker(impact: str, options: dict[str, Any], kinds: list[str]) -> None:
    hosts = {"m1": {"live_manager_info": report(1, "manager")}, "w1": {"live_manager_info": report(2, "worker")}}
    run = run_of(hosts, "m1", {"swarm_services": [{"name": "web", "image": "ours:1", **options}]}, planning=True)
    plans: Any = {
        "m1": {"services": {"steps": [{"item": "service web", "impact": impact}]}},
        "w1": {"volumes": {"results": {"_loose_databases": [asdict(LOOSE)]}}},
    }
    assert [kind for kind, texts in loose_databases(run, plans).items() if texts] == kinds


@pytest.mark.parametrize(("action", "impact", "count"), [("create", "", 1), ("update", "replaces 1 task", 1), ("update", "", 0)])
def test_no_step_starts_a_service_below_a_share_that_is_not_mounted(action: str, impact: str, count: int) -> None:
    hosts = {"m1": {"live_manager_info": report(1, "manager")}, "w1": {"live_manager_info": report(2, "worker")}}
    plans: Any = {
        "m1": {"services": {"steps": [{"item": "service web", "action": action, "impact": impact}]}},
        "w1": {"volumes": {"results": {"_unmounted": {"service web": "/mnt/share"}}}},
    }
    problems = loose_databases(run_of(hosts, "m1", {}, planning=True), plans)["problems"]
    assert ["/mnt/share is not mounted on w1" in problem for problem in problems] == [True] * count
