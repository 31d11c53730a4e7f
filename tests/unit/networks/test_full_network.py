# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A network without free addresses can be enlarged."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import EngineError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.networks_role.tasks import swarm_network_options
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.request import load_stacks
from fakes.engine import FakeEngine
from fakes.site import run_of

from .test_recreate_plan import network, running, services

LARGER = {"networks": [{"name": "tiny", "subnets": [{"subnet": "10.20.3.0/24"}], "replace": "rolling"}]}
ALLOWED = LARGER | {"allow_interruption": True}
WAITING = {"State": "new"}
REJECTED = {"State": "rejected", "Err": "node is missing network attachments, ip addresses may be exhausted"}
CRASHED = {"State": "failed", "Err": "task: non-zero exit (1)"}


def swarm_with(run_module, *states, on=("tiny",), **replicas):
    """Return a swarm whose networks have six addresses. The last tasks have these `states`."""
    engine = FakeEngine()
    run_module("cluster", engine, {})
    entries = [{"name": name, "subnets": [{"subnet": f"10.20.{number}.0/29"}]} for number, name in enumerate(on, 3)]
    run_module("networks", engine, {"networks": entries})
    for name, count in replicas.items():
        template = {"ContainerSpec": {"Image": "app:1"}, "Networks": [{"Target": target} for target in on]}
        spec = {"Name": name, "Labels": {}, "Mode": {"Replicated": {"Replicas": count}}, "TaskTemplate": template}
        engine.do(Call("POST", "/services/create", body=spec))
    for task, status in zip(reversed(running(engine).managed().tasks), states, strict=False):
        task["Status"].update(status)
    return engine


def assert_enlarged(engine, result, before):
    assert not result["failed"], result
    assert network(engine, "tiny")["IPAM"]["Config"][0]["Subnet"] == "10.20.3.0/24"
    assert services(engine) == before


@pytest.mark.parametrize("states", [(), (WAITING, WAITING), (WAITING, REJECTED)])
def test_with_consent_no_new_task_needs_an_address_of_the_full_network(run_module, states):
    engine = swarm_with(run_module, *states, api=1, web=4)
    before, old = services(engine), network(engine, "tiny")["Id"]
    planned = run_module("networks", engine, ALLOWED, check=True)
    result = run_module("networks", engine, ALLOWED)
    assert_enlarged(engine, result, before)
    assert not any(old in str(call.body) for call in engine.done)
    assert result["steps"] == planned["steps"]
    assert "cannot reach each other" in result["steps"][0]["impact"]
    assert [step["action"] for step in result["steps"][1:6]] == ["update", "update", "wait", "wait", "remove"]


def test_the_refusal_has_a_command_that_avoids_the_interruption(run_module):
    engine = swarm_with(run_module, WAITING, WAITING, web=5)
    message = run_module("networks", engine, LARGER)["msg"]
    assert "swarm_allow_interruption=true" in message and "`docker service scale web=2`" in message
    assert not engine.done
    run_module("services", engine, {"services": [{"name": "web", "replicas": 2}]})
    before = services(engine)
    assert_enlarged(engine, run_module("networks", engine, LARGER), before)


def test_consent_interrupts_no_network_that_has_room(run_module):
    engine = swarm_with(run_module, web=2)
    assert run_module("networks", engine, ALLOWED, check=True)["steps"] == run_module("networks", engine, LARGER)["steps"]


@pytest.mark.parametrize(
    ("states", "on", "reason"),
    [((WAITING, CRASHED), ["tiny"], "Fix this service first"), ((WAITING,), ["tiny", "front"], "also get no address on front")],
)
def test_no_service_leaves_if_its_new_tasks_would_not_run(run_module, states, on, reason):
    engine = swarm_with(run_module, *states, on=on, web=5)
    assert reason in run_module("networks", engine, ALLOWED)["msg"]
    assert not engine.done


@pytest.mark.parametrize("writes", range(1, 6))
def test_the_next_run_completes_it_without_new_consent(run_module, writes):
    def refuse(call):
        if call.method != "GET" and len(engine.done) > writes and not call.path.startswith("/configs"):
            raise EngineError(call.method, 400, "refused")

    engine = swarm_with(run_module, WAITING, WAITING, api=1, web=4)
    before, old = services(engine), network(engine, "tiny")["Id"]
    engine.interfere = refuse
    assert run_module("networks", engine, ALLOWED)["failed"]
    engine.interfere = None
    assert_enlarged(engine, run_module("networks", engine, LARGER), before)
    assert not any(old in str(call.body) for call in engine.done)


def test_tasks_without_an_address_get_no_advice_about_the_order_of_updates(run_module):
    engine = swarm_with(run_module, web=5)
    run_module("services", engine, {"services": [{"name": "web", "replicas": 5, "networks": [{"name": "tiny"}]}]})
    assert not run_module.warnings


def test_the_consent_reaches_the_networks_of_the_inventory_and_of_stacks(tmp_path):
    run = run_of({"node1": {"swarm_networks": LARGER["networks"], "swarm_allow_interruption": True}})
    assert swarm_network_options(run)["allow_interruption"]
    path = tmp_path / "shop.yml"
    path.write_text("services: {web: {image: app}}")
    request = load_stacks({"stacks": [{"name": "shop", "files": [str(path)]}], "allow_interruption": True})
    assert {entry["options"]["allow_interruption"] for entry in request.entries if entry["module"] == "networks"} == {True}
