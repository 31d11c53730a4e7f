# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A simulated swarm whose services publish ports, for the tests of the ingress network."""

import copy
from typing import Any

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call

from . import documents
from .engine import Delays, FakeEngine
from .module import Runner

REQUESTED: dict[str, Any] = {"subnets": [{"subnet": "10.44.0.0/24"}], "mtu": 1400, "replace": "in_use", "wait_timeout": 30}
TCP = {"Protocol": "tcp", "TargetPort": 80, "PublishedPort": 8080, "PublishMode": "ingress"}
HOST = {"Protocol": "tcp", "TargetPort": 9100, "PublishMode": "host"}
UDP = {"Protocol": "udp", "TargetPort": 53, "PublishedPort": 5353, "PublishMode": "ingress"}


def published() -> FakeEngine:
    """A swarm with two services that publish ports through the ingress network, and one without ports."""
    engine = FakeEngine(delays=Delays(task_stop=4))
    engine.do(Call("POST", "/swarm/init", body={"Spec": {"Name": "default"}, "SubnetSize": 24}))
    for _read in range(3):
        engine.get("/networks")
    modes: dict[str, tuple[Any, list[Any]]] = {
        "web": ({"Replicated": {"Replicas": 2}}, [HOST, TCP]),
        "dns": ({"Global": {}}, [UDP]),
        "quiet": ({"Replicated": {"Replicas": 1}}, []),
    }
    for name, (mode, ports) in modes.items():
        template = {"ContainerSpec": {"Image": "nginx:1.27", "Env": ["A=1"]}, "RestartPolicy": {"Condition": "any"}}
        endpoint = {"Mode": "vip", **({"Ports": ports} if ports else {})}
        spec = {"Name": name, "Labels": {"com.docker.stack.namespace": "shop"}, "Mode": mode, "TaskTemplate": template}
        engine.do(Call("POST", "/services/create", body={**spec, "EndpointSpec": endpoint}))
    for _read in range(5):
        engine.get("/networks")
    engine.done.clear()
    return engine


def specs(engine: FakeEngine) -> dict[str, Any]:
    return {each["Spec"]["Name"]: copy.deepcopy(each["Spec"]) for each in engine.managed().services.values()}


def subnets(engine: FakeEngine) -> list[str]:
    networks = [each for each in engine.get("/networks") if each["Ingress"]]
    return [config["Subnet"] for each in networks for config in each["IPAM"]["Config"]]


def on_mesh(engine: FakeEngine) -> list[str]:
    """The names of the services with running tasks on the ingress network."""
    (mesh,) = [each["Id"] for each in engine.get("/networks") if each["Ingress"]]
    names = {each["ID"]: each["Spec"]["Name"] for each in engine.managed().services.values()}
    running = [task for task in engine.managed().tasks if task["Status"]["State"] == "running"]
    return sorted(names[task["ServiceID"]] for task in running if documents.on_network(task, mesh))


class Killed(BaseException):
    """The module is killed."""


def is_interrupted(run_module: Runner, engine: FakeEngine, options: dict[str, Any], calls: int) -> bool:
    """Run the module, and kill it after this number of calls. False if it ended before."""
    engine.done.clear()

    def kill(_call: Call) -> None:
        if len(engine.done) > calls:
            raise Killed

    engine.interfere = kill
    try:
        result = run_module("ingress_network", engine, options)
    except Killed:
        return True
    finally:
        engine.interfere = None
    assert not result["failed"], result["msg"]
    return False
