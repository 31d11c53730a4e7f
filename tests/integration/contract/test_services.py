# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Services in the Engine API: refused requests, updates of single options, and the start of tasks."""

from collections.abc import Mapping
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import OutOfSequence
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.ingress.read import read_ingress
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.swarm.read import read_cluster
from ansible_collections.meshwork.swarm.plugins.module_utils._services.planner.fingerprints import NO_RELEASE
from ansible_collections.meshwork.swarm.plugins.module_utils._services.progress.read import ServiceList
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.model import SERVICE
from fakes.module import Runner
from fakes.written import nested

from .service_values import BEFORE, FULL, JOB, OTHER, equip, flat, newest
from .subjects import IMAGE, Subject


def spec(name: str, port: int = 0, mode: str = "ingress", replicas: int = 0, **template: Any) -> dict[str, Any]:
    """The body of POST /services/create."""
    ports = [{"TargetPort": 8080, "PublishedPort": port, "Protocol": "tcp", "PublishMode": mode}] if port else []
    return {
        "Name": name,
        "Labels": {},
        "Mode": {"Replicated": {"Replicas": replicas}},
        "EndpointSpec": {"Mode": "vip", "Ports": ports},
        "TaskTemplate": {"ContainerSpec": {"Image": IMAGE}, **template},
    }


@pytest.fixture(scope="module")
def equipped(swarm: Subject) -> Subject:
    """A swarm with two networks, and the service web on one of them."""
    equip(swarm)
    swarm.post("/services/create", spec("web", 8080, Networks=[{"Target": "contract-back", "Aliases": ["www"]}]))
    return swarm


def test_names_of_networks_are_converted_to_ids(equipped: Subject) -> None:
    (attachment,) = equipped.service("web")["Spec"]["TaskTemplate"]["Networks"]
    assert attachment == {"Target": equipped.network("contract-back")["Id"], "Aliases": ["www"]}


def test_name_of_a_service_is_unique(equipped: Subject) -> None:
    refusal = equipped.refused(lambda: equipped.post("/services/create", spec("web")))
    assert (refusal.status, refusal.message.endswith("service web already exists")) == (409, True)


REFUSED = [
    (spec("next", 8080), 400, "port '8080' is already in use by service 'web' (ID) as an ingress port"),
    (spec("next", 8080, "host"), 400, "port '8080' is already in use by service 'web' (ID) as an ingress port"),
    (
        {**spec("next", 8081), "EndpointSpec": {"Mode": "dnsrr", "Ports": spec("next", 8081)["EndpointSpec"]["Ports"]}},
        400,
        "EndpointSpec: port published with ingress mode can't be used with dnsrr mode",
    ),
    (
        {
            **spec("next"),
            "EndpointSpec": {"Ports": spec("x", 8082)["EndpointSpec"]["Ports"] + spec("x", 8082, "host")["EndpointSpec"]["Ports"]},
        },
        400,
        "EndpointSpec: duplicate published ports provided",
    ),
    (spec("next.one"), 400, "name must be valid as a DNS name component"),
    (spec("next", Networks=[{"Target": "nonesuch"}]), None, "network nonesuch not found"),
    (spec("next", Networks=[{"Target": "none"}]), None, "predefined swarm network: network none not found"),
    ({**spec("next"), "TaskTemplate": {"ContainerSpec": {}}}, 400, "ContainerSpec: image reference must be provided"),
]


@pytest.mark.parametrize(("body", "status", "message"), REFUSED)
def test_service_that_cannot_run_is_refused(body: dict[str, Any], status: int | None, message: str, equipped: Subject) -> None:
    refusal = equipped.refused(lambda: equipped.post("/services/create", body))
    # for a missing network, Engine 20.10 answers with 500, newer ones with 404
    assert refusal.status == status or (status is None and refusal.status in (404, 500))
    assert refusal.message.replace(equipped.service("web")["ID"], "ID").endswith(message)


def test_update_needs_the_newest_version_and_cannot_change_name_or_mode(equipped: Subject) -> None:
    web = equipped.service("web")
    path, version = f"/services/{web['ID']}/update", web["Version"]["Index"]
    assert isinstance(equipped.refused(lambda: equipped.post(path, web["Spec"], version=version - 1)), OutOfSequence)
    refusal = equipped.refused(lambda: equipped.post(path, {**web["Spec"], "Mode": {"Global": {}}}, version=version))
    assert (refusal.status, refusal.message.endswith("service mode change is not allowed")) == (501, True)
    refusal = equipped.refused(lambda: equipped.post(path, {**web["Spec"], "Name": "other"}, version=version))
    assert (refusal.status, refusal.message.endswith("renaming services is not supported")) == (501, True)


def test_missing_service_is_not_found(equipped: Subject) -> None:
    for request in (
        lambda: equipped.delete("/services/nonesuch"),
        lambda: equipped.post("/services/nonesuch/update", spec("web"), version=1),
    ):
        refusal = equipped.refused(request)
        assert (refusal.status, refusal.message) == (404, "service nonesuch not found")


def test_network_in_use_cannot_be_removed(equipped: Subject) -> None:
    web, back = equipped.service("web")["ID"], equipped.network("contract-back")["Id"]
    refusal = equipped.refused(lambda: equipped.delete("/networks/contract-back"))
    assert (refusal.status, refusal.message.endswith(f"network {back} is in use by service {web}")) == (400, True)
    refusal = equipped.refused(lambda: equipped.delete("/networks/ingress"))
    assert (refusal.status, refusal.message.endswith(f"ingress network cannot be removed because service {web} depends on it")) == (
        400,
        True,
    )
    found = read_ingress(equipped.engine)
    assert [service.name for service in found.publishing] == ["web"]


@pytest.mark.parametrize("network", ["host", "bridge"])
def test_service_can_use_predefined_networks(network: str, equipped: Subject, run_module: Runner) -> None:
    """The swarm has its own networks for them. They are in no list, and their IDs differ from those of the host's networks."""
    options = {"services": [{"name": f"on-{network}", "image": IMAGE, "networks": [{"name": network}], "env": {"PORT": "8765"}}]}
    options["wait_timeout"] = 180
    first = run_module("services", equipped.engine, options)
    assert (first["failed"], first["changed"]) == (False, True), first
    again = run_module("services", equipped.engine, options)
    assert (again["failed"], again["steps"]) == (False, []), again
    (attachment,) = equipped.service(f"on-{network}")["Spec"]["TaskTemplate"]["Networks"]
    assert attachment["Target"] != equipped.network(network)["Id"]
    assert equipped.get(f"/networks/{attachment['Target']}")["Name"] == network
    shown = read_cluster(equipped.engine, ["services"])["services"]
    assert [each["networks"][0]["name"] for each in shown if each["name"] == f"on-{network}"] == [network]
    assert not run_module("services", equipped.engine, {"services": [{"name": f"on-{network}", "state": "absent"}]})["failed"]


def test_change_of_one_option_keeps_all_others(equipped: Subject, run_module: Runner) -> None:
    """There is one service for each option. All services have all options, and the test changes one option in each."""
    api = equipped.engine.api
    others = {option: value for option, value in flat(newest(OTHER, api)).items() if option != "mode"}
    # `pinned` also changes the constraints
    assert set(others) == {row.option for row in SERVICE if row.since <= api} - {"mode", "pinned", *JOB}
    names = {option: f"full-{number}" for number, option in enumerate(sorted(others))}

    def run(entries: Mapping[str, Mapping[str, Any]]) -> Mapping[str, Any]:
        services = [nested({"name": names[option], **entry}) for option, entry in entries.items()]
        result = run_module("services", equipped.engine, {"services": services, "wait": False})
        assert not result["failed"], result["msg"]
        return result

    whole = {option: {**flat(newest(FULL, api)), **BEFORE.get(option, {})} for option in names}
    assert len(run(whole)["steps"]) == len(names)
    assert (run(whole)["changed"], run(whole)["diff"]) == (False, [])
    before = _found(equipped)
    calls = equipped.engine.calls
    assert len(run({option: {option: value} for option, value in others.items()})["steps"]) == len(names)
    # Seven lists before and after, the tasks, and two calls for the data. Each of the two images is asked for at its registry. If that
    # does not answer, as on the lab, they are looked up on the node and in the tasks.
    reads = 2 * 7 + 1 + 2 + 2 + 3
    # the rule about data inspects both images, and a local Engine is asked for the ports of the swarm
    reads += 2 + equipped.engine.on_this_host
    # the records and their key
    reads += 2
    assert equipped.engine.calls - calls <= 2 * len(names) + reads, "one call for each change, and one for its record"
    after = _found(equipped)
    for option, name in names.items():
        assert {each for each in after[name] if after[name][each] != before[name][each]} == {option}, option
    # a rollback needs the same fingerprint for the spec that was sent, and for the one that the Engine returns
    released = [option for option in names if option not in NO_RELEASE]
    run({option: {"_earlier_release": True} for option in released})
    returned = _found(equipped)
    for option in released:
        assert returned[names[option]] == before[names[option]], option
    for option in names:
        equipped.delete(f"/services/{equipped.service(names[option])['ID']}")


def _found(equipped: Subject) -> dict[str, Mapping[str, Any]]:
    return {item.name: item.values for item in ServiceList(equipped.engine).services().items}


def test_tasks_start_and_are_counted(equipped: Subject, run_module: Runner) -> None:
    equipped.post("/services/create", spec("counted", 8090, Networks=[{"Target": "contract-back"}]))
    options = {"services": [{"name": "counted", "replicas": 1}], "wait_timeout": 240}
    result = run_module("services", equipped.engine, options)
    assert (result["failed"], result["changed"]) == (False, True), result
    service = equipped.service("counted")
    assert (service["ServiceStatus"]["RunningTasks"], service["ServiceStatus"]["DesiredTasks"]) == (1, 1)
    (task,) = [each for each in equipped.get("/tasks", filters={"service": [service["ID"]]}) if each["DesiredState"] == "running"]
    assert (task["Status"]["State"], task["Slot"], task["NodeID"]) == ("running", 1, equipped.get("/nodes")[0]["ID"])
    assert service["Spec"]["TaskTemplate"]["Runtime"] == "container"
    assert "Runtime" not in task["Spec"], "so the module compares the two without it"
    assert {key for key in service["Spec"]["TaskTemplate"] if key != "Runtime"} == set(task["Spec"])
    equipped.delete(f"/services/{service['ID']}")
    assert "counted" not in [each["Spec"]["Name"] for each in equipped.get("/services")]
