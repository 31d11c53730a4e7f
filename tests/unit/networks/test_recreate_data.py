# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Services with data on a network that is recreated."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from fakes.module import Runner

from .test_recreate_plan import REQUESTED, running, updates, with_services

VOLUME = {"Type": "volume", "Source": "db", "Target": "/var/lib/postgresql/data"}
NFS = {**VOLUME, "VolumeOptions": {"DriverConfig": {"Name": "local", "Options": {"type": "nfs", "o": "addr=192.0.2.9"}}}}


def replaced(run_module: Runner, mount: dict[str, Any], image: str = "postgres:17", **more: Any) -> tuple[set[str], str]:
    """The orders of the updates that replace the task of db, and the impacts."""
    engine = with_services()
    template = {"ContainerSpec": {"Image": image, "Mounts": [mount]}, "Networks": [{"Target": "back"}]}
    template["Placement"] = {"Constraints": ["node.hostname == node1"]}
    spec = {"Name": "db", "Mode": {"Replicated": {"Replicas": 1}}, "TaskTemplate": template, **more}
    engine.do(Call("POST", "/services/create", body=spec))
    result = run_module("networks", running(engine), {"networks": [REQUESTED]})
    impacts = [step["impact"] for step in result["steps"]]
    assert not result["failed"], result
    return {(body.get("UpdateConfig") or {}).get("Order", "stop-first") for body in updates(engine, "db")[:4]}, "\n".join(impacts)


@pytest.mark.parametrize("mount", [VOLUME, NFS, {"Type": "bind", "Source": "/srv/db", "Target": "/var/lib/postgresql/data"}])
def test_two_tasks_never_write_to_the_same_data(run_module: Runner, mount: dict[str, Any]) -> None:
    orders, result = replaced(run_module, mount)
    assert orders == {"stop-first"} and "db writes to" in result


@pytest.mark.parametrize(
    ("mount", "more"),
    [
        ({**VOLUME, "ReadOnly": True}, {}),
        (VOLUME, {"Labels": {"meshwork.swarm.disposable": "db"}}),
        (VOLUME, {"Labels": {"meshwork.swarm.concurrent": "db"}, "UpdateConfig": {"Order": "start-first"}}),
    ],
)
def test_other_services_start_first(run_module: Runner, mount: dict[str, Any], more: dict[str, Any]) -> None:
    orders, result = replaced(run_module, mount, **more)
    assert orders == {"start-first"} and "writes to" not in result


def test_a_database_stops_first_whatever_its_order_is(run_module: Runner) -> None:
    assert replaced(run_module, VOLUME, UpdateConfig={"Order": "start-first"})[0] == {"stop-first"}


def test_the_plan_names_a_service_behind_traefik(run_module: Runner) -> None:
    assert "Traefik sends requests" in replaced(run_module, VOLUME, Labels={"traefik.enable": "true"})[1]
