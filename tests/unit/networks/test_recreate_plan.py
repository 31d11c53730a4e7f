# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Networks that are recreated while services use them, on a simulated Engine."""

import copy
from typing import Any

import pytest
from ansible.module_utils.basic import AnsibleModule
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core import reconcile
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import Interrupted
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.read_controller import Controller
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine import client
from fakes.engine import FakeEngine
from fakes.module import Runner
from fakes.refusal import NO_LEADER
from fakes.scheduling import SchedulingEngine

from ..base.core.test_reconcile import new_swarm

PARALLEL = "0-parallel-to-back"
REQUESTED = {"name": "back", "encrypted": True, "replace": "rolling"}
HEALTHCHECK = {"Test": ["CMD", "true"]}


def running(engine: FakeEngine) -> FakeEngine:
    """Wait until all tasks run."""
    for _read in range(6):
        engine.get("/services")
    engine.done.clear()
    engine.calls = 0
    return engine


def with_services() -> FakeEngine:
    """A network with two services: one of a stack, with aliases and its own settings, and one that publishes a port."""
    engine = new_swarm()
    for name, labels in (("other", {}), ("back", {"team": "blue"})):
        engine.do(Call("POST", "/networks/create", body={"Name": name, "Driver": "overlay", "Attachable": True, "Labels": labels}))
    running(engine)
    shop = {
        "Name": "shop_api",
        "Labels": {"com.docker.stack.namespace": "shop"},
        "Mode": {"Replicated": {"Replicas": 2}},
        "TaskTemplate": {
            "ContainerSpec": {"Image": "api:1", "Hosts": ["192.0.2.1 ldap", "192.0.2.2 web"], "Healthcheck": HEALTHCHECK},
            "Networks": [
                {"Target": "back", "Aliases": ["api"], "DriverOpts": {"some": "thing"}},
                {"Target": "other", "Aliases": ["api"]},
            ],
        },
        "UpdateConfig": {"Parallelism": 2, "FailureAction": "continue", "Order": "stop-first"},
        "EndpointSpec": {"Mode": "vip"},
    }
    web = {
        "Name": "web",
        "Mode": {"Global": {}},
        "TaskTemplate": {"ContainerSpec": {"Image": "nginx:1.27"}, "Networks": [{"Target": "back"}]},
        "EndpointSpec": {"Mode": "vip", "Ports": [{"Protocol": "tcp", "TargetPort": 80, "PublishedPort": 80, "PublishMode": "ingress"}]},
    }
    for spec in (shop, web):
        engine.do(Call("POST", "/services/create", body=spec))
    return running(engine)


def services(engine: FakeEngine) -> dict[str, Any]:
    """The specs with the names of their networks instead of IDs."""
    names = {each["Id"]: each["Name"] for each in engine.get("/networks")}
    specs = {each["Spec"]["Name"]: copy.deepcopy(each["Spec"]) for each in engine.get("/services")}
    for spec in specs.values():
        for each in spec["TaskTemplate"]["Networks"]:
            each["Target"] = names[each["Target"]]
    return specs


def network(engine: FakeEngine, name: str = "back") -> dict[str, Any]:
    found: dict[str, Any] = next(each for each in engine.get("/networks") if each["Name"] == name)
    return found


def test_only_the_network_changes(run_module: Runner) -> None:
    engine = with_services()
    before, old = services(engine), network(engine)
    result = run_module("networks", engine, {"networks": [REQUESTED]})
    assert (result["failed"], result["changed"]) == (False, True), result
    new = network(engine)
    assert new["Id"] != old["Id"] and "encrypted" in new["Options"]
    assert (new["Labels"]["team"], new["Attachable"]) == ("blue", True), "options that are not set stay"
    assert new["IPAM"]["Config"][0]["Subnet"] == old["IPAM"]["Config"][0]["Subnet"]
    assert services(engine) == before
    assert PARALLEL not in [each["Name"] for each in engine.get("/networks")]
    again = run_module("networks", engine, {"networks": [REQUESTED]})
    assert (again["failed"], again["changed"]) == (False, False), again


def test_check_mode_returns_the_same_steps(run_module: Runner) -> None:
    engine = with_services()
    planned = run_module("networks", engine, {"networks": [REQUESTED]}, check=True)
    assert not engine.done
    done = run_module("networks", engine, {"networks": [REQUESTED]})
    assert planned["steps"] == done["steps"]
    assert planned["steps"][0]["impact"] == "8 rolling updates follow, 4 for each service: web (1 task), shop_api (2 tasks)"


def updates(engine: FakeEngine, name: str) -> list[Any]:
    identity = next(each["ID"] for each in engine.get("/services") if each["Spec"]["Name"] == name)
    return [call.body for call in engine.done if call.path == f"/services/{identity}/update"]


def test_services_that_return_later_get_the_addresses_of_the_earlier_ones(run_module: Runner) -> None:
    engine = with_services()
    run_module("networks", engine, {"networks": [{**REQUESTED, "replace_order": ["web", "shop_api"]}]})
    hosts = [body["TaskTemplate"]["ContainerSpec"].get("Hosts") for body in updates(engine, "shop_api")]
    own = ["192.0.2.1 ldap", "192.0.2.2 web"]
    assert all(each == own for each in hosts), "the entry of the user for web stays"

    engine = with_services()
    run_module("networks", engine, {"networks": [{**REQUESTED, "replace_order": ["shop_api", "web"]}]})
    hosts = [body["TaskTemplate"]["ContainerSpec"].get("Hosts") for body in updates(engine, "web")]
    api, alias = hosts[2]
    assert (hosts[:2], hosts[3:]) == ([None, None], [None, None])
    assert api.split()[1:] == ["shop_api", "io.meshwork.swarm.journal.moved"]
    assert alias == api.replace("shop_api", "api")


def test_a_client_keeps_the_old_address_of_an_alias_until_it_leaves_the_old_network(run_module: Runner) -> None:
    engine = with_services()
    (old,) = (each["Id"] for each in engine.get("/networks") if each["Name"] == "back")
    (api,) = (each for each in engine.get("/services") if each["Spec"]["Name"] == "shop_api")
    (address,) = (each["Addr"].partition("/")[0] for each in api["Endpoint"]["VirtualIPs"] if each["NetworkID"] == old)
    run_module("networks", engine, {"networks": [{**REQUESTED, "replace_order": ["web", "shop_api"]}]})
    joined, *later = (body["TaskTemplate"]["ContainerSpec"].get("Hosts") for body in updates(engine, "web"))
    assert [entry.split()[:2] for entry in joined] == [[address, "shop_api"], [address, "api"]]
    assert later and not any(later)


def test_updates_are_start_first_during_the_replacement(run_module: Runner) -> None:
    engine = with_services()
    run_module("networks", engine, {"networks": [REQUESTED]})
    moving = [body.get("UpdateConfig") for body in updates(engine, "shop_api")]
    assert all(each == {"Parallelism": 2, "FailureAction": "pause", "Order": "start-first"} for each in moving[:-1])
    assert moving[-1] == {"Parallelism": 2, "FailureAction": "continue", "Order": "stop-first"}
    assert [body.get("UpdateConfig") for body in updates(engine, "web")][-1] is None


class Killed(Exception):
    """The module is killed."""


def interrupt(run_module: Runner, engine: FakeEngine, calls: int, **options: Any) -> None:
    """Run the module, and kill it after this number of calls."""

    def kill(_call: Call) -> None:
        if len(engine.done) > calls:
            raise Killed

    engine.interfere = kill
    with pytest.raises(Killed):
        run_module("networks", engine, {"networks": [{**REQUESTED, **options}]})
    engine.interfere = None
    engine.done.clear()


@pytest.mark.parametrize("after", range(1, 14))
def test_the_next_run_completes_an_interrupted_replacement(after: int, run_module: Runner) -> None:
    """After each call. The module `services` with exact labels can run between the two."""
    engine = with_services()
    before = services(engine)
    interrupt(run_module, engine, after)
    exact = run_module("services", engine, {"services": [{"name": "web", "labels": {}}]})
    assert not exact["failed"], exact
    result = run_module("networks", engine, {"networks": [REQUESTED], "exclusive": True})
    assert (result["failed"], result["changed"]) == (False, True), result
    assert services(engine) == before
    assert "encrypted" in network(engine)["Options"] and network(engine)["Labels"]["team"] == "blue"
    assert PARALLEL not in [each["Name"] for each in engine.get("/networks")]


def test_an_interrupted_replacement_needs_the_option_to_continue(run_module: Runner) -> None:
    engine = with_services()
    interrupt(run_module, engine, 4)
    result = run_module("networks", engine, {"networks": [{"name": "back", "encrypted": True}], "exclusive": True})
    assert result["msg"] == (
        "networks[0] (back): a replacement of this network was interrupted. Services on its parallel network 0-parallel-to-back: "
        "web, shop_api. Set `replace: rolling` until it is complete."
    )
    assert not engine.done


def test_an_unused_network_is_recreated(run_module: Runner) -> None:
    engine = with_services()
    requested = {"name": "other", "encrypted": True, "replace": "unused"}
    refused = run_module("networks", engine, {"networks": [requested]})
    assert "The network is in use by shop_api. Set `replace: rolling`" in refused["msg"]
    for each in engine.get("/services"):
        engine.do(Call("DELETE", f"/services/{each['ID']}"))
    result = run_module("networks", engine, {"networks": [requested]})
    assert [step["action"] for step in result["steps"]] == ["remove", "create"], result
    assert "encrypted" in network(engine, "other")["Options"]


def test_unchanged_networks_need_no_more_calls(run_module: Runner) -> None:
    engine = with_services()
    run_module("networks", engine, {"networks": [REQUESTED]}, check=True)
    few = engine.calls
    for number in range(20):
        engine.do(Call("POST", "/networks/create", body={"Name": f"n{number}", "Driver": "overlay"}))
    running(engine)
    run_module(
        "networks", engine, {"networks": [REQUESTED, *({"name": f"n{number}", "replace": "rolling"} for number in range(20))]}, check=True
    )
    assert engine.calls == few


def failing(engine: FakeEngine) -> None:
    """Make all new tasks fail."""

    def fail(call: Call) -> None:
        if engine.swarm is not None and call.path.endswith("/update"):
            engine.swarm.delays.task_start = 10**6

    engine.interfere = fail


def test_a_timeout_shows_the_tasks_of_the_service(run_module: Runner) -> None:
    engine = with_services()
    failing(engine)
    result = run_module("networks", engine, {"networks": [REQUESTED], "wait_timeout": 5})
    assert result["msg"] == "Timed out after 5 s: service web: 0 of 1 tasks running, task preparing on node1", result
    assert [step["action"] for step in result["steps"]] == ["create", "update"]


def test_the_wait_includes_the_stop_grace_period_of_old_tasks(run_module: Runner) -> None:
    engine = with_services()
    assert engine.swarm is not None
    engine.swarm.delays.task_stop = 40
    slow = {"networks": [REQUESTED], "wait_timeout": 5}
    assert run_module("networks", copy.deepcopy(engine), slow)["msg"].endswith("1 old tasks still stopping")
    for service in engine.swarm.services.values():
        service["Spec"]["TaskTemplate"]["ContainerSpec"]["StopGracePeriod"] = 60 * 10**9
    for task in engine.swarm.tasks:
        task["Spec"]["ContainerSpec"]["StopGracePeriod"] = 60 * 10**9
    result = run_module("networks", engine, slow)
    assert not result["failed"], result["msg"]


def test_a_paused_update_is_retried_by_the_next_run(run_module: Runner) -> None:
    engine = with_services()
    failing(engine)
    run_module("networks", engine, {"networks": [REQUESTED], "wait_timeout": 5})
    assert engine.swarm is not None
    web = next(each for each in engine.swarm.services.values() if each["Spec"]["Name"] == "web")
    web["UpdateStatus"] = {"State": "paused"}
    engine.swarm.update_outcome = "paused"
    planned = run_module("networks", engine, {"networks": [REQUESTED]}, check=True)
    assert planned["steps"][0]["description"] == "update service web: retry the paused update"
    again = run_module("networks", engine, {"networks": [REQUESTED]})
    assert again["msg"] == (
        "Docker paused an update. service web: 0 of 1 tasks running, update paused, task preparing on node1. "
        "`docker service ps --no-trunc web` shows the cause. Run the same command again to retry the update and continue the replacement. "
        "If the service needs a change, deploy it first with `site --tags services` or the role services."
    )
    engine.swarm.services[web["ID"]]["Spec"]["Labels"]["com.docker.stack.namespace"] = "shop"
    in_stack = run_module("networks", engine, {"networks": [REQUESTED]})
    assert in_stack["msg"].endswith("make it in the Compose file, and first with `docker service update web`.")


def test_after_a_rollback_the_service_stays_on_its_network(run_module: Runner) -> None:
    """With failure_action rollback, all tasks run in the end, but on their previous networks."""
    engine = with_services()
    before = services(engine)
    assert engine.swarm is not None
    engine.swarm.update_outcome = "rollback_completed"
    failed = run_module("networks", engine, {"networks": [REQUESTED]})
    assert failed["msg"].startswith("Docker rolled back an update. service web: 1 of 1 tasks running, update rollback_completed"), failed
    assert services(engine)["web"]["TaskTemplate"]["Networks"] == before["web"]["TaskTemplate"]["Networks"]
    engine.swarm.update_outcome = ""
    web = next(each["ID"] for each in engine.get("/services") if each["Spec"]["Name"] == "web")
    new = copy.deepcopy(next(each for each in engine.swarm.tasks if each["ServiceID"] == web))
    ending = {**new, "ID": "ending", "DesiredState": "shutdown"}
    engine.swarm.tasks.append(ending)
    engine.swarm.stopping.append((engine.swarm.now + 12, ending))
    again = run_module("networks", engine, {"networks": [REQUESTED]})
    assert not again["failed"], f"an old task that is still stopping must not stop the run: {again}"
    assert services(engine) == before


def test_a_manual_rollback_does_not_isolate_the_service(run_module: Runner) -> None:
    engine = with_services()
    before = services(engine)
    old = network(engine)["Id"]

    def roll_back(call: Call) -> None:
        """When both services are on the parallel network, web returns to the old network only."""
        joined = [each for each in engine.done if each.path.endswith("/update")]
        if len(joined) == 2 and engine.swarm is not None:
            engine.interfere = None
            web = next(each for each in engine.swarm.services.values() if each["Spec"]["Name"] == "web")
            engine.do(Call("POST", f"/services/{web['ID']}/update", {"version": web["Version"]["Index"]}, on_old_network(web["Spec"])))

    def on_old_network(spec: dict[str, Any]) -> dict[str, Any]:
        return {**spec, "TaskTemplate": {**spec["TaskTemplate"], "Networks": [{"Target": old}]}}

    engine.interfere = roll_back
    result = run_module("networks", engine, {"networks": [REQUESTED]})
    assert not result["failed"], result
    bodies = updates(engine, "web")
    assert all(body["TaskTemplate"]["Networks"] for body in bodies), "the service is on no network"
    assert services(engine) == before


def test_a_local_network_with_the_same_name_is_ignored(run_module: Runner) -> None:
    engine = with_services()
    before = services(engine)
    namesake = {**copy.deepcopy(network(engine)), "Id": "f" * 64, "Scope": "local", "Driver": "bridge", "Options": {}}
    listed = engine.get

    def get(path: str, query: Any = None) -> Any:
        return [*listed(path, query), namesake] if path == "/networks" else listed(path, query)

    engine.get = get  # type: ignore[method-assign]
    result = run_module("networks", engine, {"networks": [REQUESTED]})
    assert not result["failed"], result
    engine.get = listed  # type: ignore[method-assign]
    assert services(engine) == before


def test_services_join_the_parallel_network_after_its_allocation(run_module: Runner) -> None:
    engine = with_services()
    interrupt(run_module, engine, 1)
    assert engine.swarm is not None
    parallel = next(each for each in engine.swarm.networks.values() if each["Name"] == PARALLEL)
    parallel["IPAM"]["Config"] = []
    failed = run_module("networks", engine, {"networks": [REQUESTED], "wait_timeout": 5})
    assert failed["msg"] == f"Timed out after 5 s: wait until network {PARALLEL} has a subnet", failed
    assert not engine.done, "no service is changed"


def test_an_interrupted_replacement_of_an_unlisted_network_is_a_warning(run_module: Runner, monkeypatch: pytest.MonkeyPatch) -> None:
    engine = with_services()
    interrupt(run_module, engine, 4)
    warnings: list[str] = []
    monkeypatch.setattr(AnsibleModule, "warn", lambda _module, text: warnings.append(text))
    result = run_module("networks", engine, {"networks": [{"name": "other"}]})
    assert result["changed"] is False
    assert warnings == [
        "network back: its replacement is not complete, and the network is not in the list. "
        "Unless another run is replacing it now, add it with `replace: rolling` to move its services back and to remove 0-parallel-to-back."
    ]


def test_a_network_with_the_name_none_is_not_a_replacement(run_module: Runner) -> None:
    """Only a network with our label is a parallel network."""
    engine = with_services()
    engine.do(Call("POST", "/networks/create", body={"Name": "None", "Driver": "overlay"}))
    running(engine)
    result = run_module("networks", engine, {"networks": [{"name": "None", "replace": "rolling"}]}, check=True)
    assert (result["changed"], result["failed"]) == (False, False), result


@pytest.mark.parametrize("calls", [4, 6, 7])
def test_the_module_services_keeps_the_networks_of_moving_services(calls: int, run_module: Runner, monkeypatch: pytest.MonkeyPatch) -> None:
    """While both services are on both networks, after they have left the old one, and after its removal. A new image can be the fix."""
    engine = with_services()
    before = services(engine)
    interrupt(run_module, engine, calls)
    between = services(engine)["shop_api"]
    warnings: list[str] = []
    monkeypatch.setattr(AnsibleModule, "warn", lambda _module, text: warnings.append(text))
    changed = {
        "name": "shop_api",
        "stack": "shop",
        "image": "api:2",
        "networks": [{"name": "back", "aliases": ["api"]}, {"name": "other", "aliases": ["api"]}],
        "update_config": {"order": "stop-first"},
    }
    result = run_module("services", engine, {"services": [changed]})
    assert (result["failed"], result["changed"]) == (False, True), result
    after = services(engine)["shop_api"]
    assert after["TaskTemplate"]["ContainerSpec"]["Image"] == "api:2"
    assert (after["TaskTemplate"]["Networks"], after["UpdateConfig"]) == (between["TaskTemplate"]["Networks"], between["UpdateConfig"])
    assert [each for each in warnings if "interrupted" in each] == [
        "services[0] (shop_api): networks and update_config are not compared until the interrupted replacement of network back is "
        "complete. The playbook site completes it, unless its tags leave out networks."
    ]
    assert not run_module("networks", engine, {"networks": [REQUESTED]})["failed"]
    assert services(engine)["shop_api"]["TaskTemplate"]["Networks"] == before["shop_api"]["TaskTemplate"]["Networks"]


def test_the_module_services_keeps_the_hosts_of_moving_services(run_module: Runner) -> None:
    """When services return to the network, their hosts files have the new addresses. Otherwise, requests would use the old ones."""
    engine = with_services()
    interrupt(run_module, engine, 9, replace_order=["shop_api", "web"])
    between = services(engine)["web"]["TaskTemplate"]["ContainerSpec"]["Hosts"]
    assert [each.split()[1] for each in between] == ["shop_api", "api"]
    result = run_module("services", engine, {"services": [{"name": "web", "hosts": {}}]})
    assert (result["failed"], result["changed"]) == (False, False), result
    assert services(engine)["web"]["TaskTemplate"]["ContainerSpec"]["Hosts"] == between


def test_an_unused_network_keeps_its_options_if_the_leader_is_lost(run_module: Runner) -> None:
    """The old network is gone when the run plans again, and the inventory does not say that it is encrypted."""
    engine = new_swarm()
    body = {"Name": "back", "Driver": "overlay", "Attachable": True, "Options": {"encrypted": ""}}
    engine.do(Call("POST", "/networks/create", body=body))
    running(engine)
    lost: list[Call] = []

    def lose_leader(call: Call) -> None:
        if call.path == "/networks/create" and not lost:
            lost.append(call)
            engine.managed().electing = 10
            raise client._refused(str(call), 500, NO_LEADER)

    engine.interfere = lose_leader
    result = run_module("networks", engine, {"networks": [{"name": "back", "mtu": 1300, "replace": "unused"}]})
    assert lost and not result["failed"], result
    assert ("encrypted" in network(engine)["Options"], network(engine)["Attachable"]) == (True, True)
    assert [step["action"] for step in result["steps"]] == ["remove", "create"]


def test_an_unused_network_is_restored_if_docker_refuses_the_new_one(run_module: Runner) -> None:
    """The next run could not know that it is encrypted."""
    engine = new_swarm()
    body = {"Name": "back", "Driver": "overlay", "Attachable": True, "Labels": {"team": "blue"}, "Options": {"encrypted": ""}}
    engine.do(Call("POST", "/networks/create", body=body))
    old = network(running(engine))

    def refuse(call: Call) -> None:
        if call.path == "/networks/create" and "com.docker.network.driver.mtu" in call.body["Options"]:
            raise client._refused(str(call), 400, "invalid MTU")

    engine.interfere = refuse
    result = run_module("networks", engine, {"networks": [{"name": "back", "mtu": 1300, "replace": "unused"}]})
    assert result["msg"].endswith("(POST /networks/create): invalid MTU (HTTP 400). The previous network back is restored."), result
    new = network(running(engine))
    assert new["Id"] != old["Id"] and "encrypted" in new["Options"]
    assert {key: new[key] for key in ("Attachable", "Labels", "IPAM")} == {key: old[key] for key in ("Attachable", "Labels", "IPAM")}


def test_a_network_of_a_stack_still_belongs_to_the_stack(run_module: Runner) -> None:
    """With the label of this collection, `exclusive` would remove it as soon as the list does not have it."""
    engine = new_swarm()
    labels = {"com.docker.stack.namespace": "shop"}
    engine.do(Call("POST", "/networks/create", body={"Name": "shop_back", "Driver": "overlay", "Labels": labels}))
    running(engine)
    result = run_module("networks", engine, {"networks": [{"name": "shop_back", "encrypted": True, "replace": "unused"}]})
    assert (result["failed"], result["changed"]) == (False, True), result
    assert network(engine, "shop_back")["Labels"] == labels


def test_an_unused_network_is_created_again_after_the_end_of_ansible(run_module: Runner, monkeypatch: pytest.MonkeyPatch) -> None:
    """The next run could not know the options of the removed network."""
    engine = new_swarm()
    engine.do(Call("POST", "/networks/create", body={"Name": "back", "Driver": "overlay", "Options": {"encrypted": ""}}))
    running(engine)

    class Ending(Controller):
        """Ansible ends as soon as the network is removed."""

        def check(self) -> None:
            if any(call.method == "DELETE" and call.path.startswith("/networks/") for call in engine.done):
                raise Interrupted("")

    monkeypatch.setattr(reconcile, "Controller", Ending)
    run_module("networks", engine, {"networks": [{"name": "back", "mtu": 1300, "replace": "unused"}]})
    assert "encrypted" in network(engine)["Options"]


@pytest.mark.parametrize(("fixed", "order"), [(["lan"], "stop-first"), ([], "start-first")])
def test_a_service_with_a_fixed_address_never_has_two_tasks(run_module: Runner, fixed: list[str], order: str) -> None:
    engine = SchedulingEngine.with_three_nodes()
    run_module("networks", engine, {"networks": [{"name": "lan"}, {"name": "side"}]})
    template = {"ContainerSpec": {"Image": "app:1"}, "Networks": [{"Target": "lan"}, {"Target": "side"}]}
    spec = {"Name": "dns", "Labels": {}, "Mode": {"Replicated": {"Replicas": 1}}, "TaskTemplate": template}
    engine.do(Call("POST", "/services/create", body=spec))
    options = {"networks": [{"name": "side", "encrypted": True, "replace": "rolling"}], "_site": {"fixed_addresses": fixed}}
    result = run_module("networks", running(engine), options)
    assert not result["failed"], result
    moves = [call.body for call in engine.done if call.path.endswith("/update") and call.path.startswith("/services/")]
    assert {body.get("UpdateConfig", {}).get("Order", "stop-first") for body in moves[:4]} == {order}
