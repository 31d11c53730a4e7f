# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The first plan knows the swarm that the run will create: it refuses what the second plan refuses, and nothing else."""

import importlib
from dataclasses import asdict, dataclass, field, replace
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.bridge_subnets import LocalAddresses
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine import local_addresses
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.default_bridge import plan_default_bridge
from ansible_collections.meshwork.swarm.plugins.module_utils._site import read_plans
from ansible_collections.meshwork.swarm.plugins.module_utils._site.read import plan_modules
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.run import Run
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.on_each_host import requested_plans
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.cluster_role.tasks import first_bridge_option
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.host_role.bridges import bridge_option
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.ingress_role.tasks import ingress_options
from fakes.engine import FakeEngine, Json
from fakes.module import MODULES, Runner, simulate_host
from fakes.site import report, run_of

PLANNED = ("cluster", "nodes", "ingress_network", "networks", "volumes", "secrets", "configs", "services")
KERNEL = LocalAddresses(connected=["192.0.2.0/24", "172.17.0.0/16"], bridges=["docker0"])
INTERFACES = {"eth0": ("192.0.2.1",)}


@dataclass
class Site:
    """The manager m1 and the worker w1, which are new hosts until `create`."""

    run_module: Runner
    monkeypatch: pytest.MonkeyPatch
    engines: dict[str, FakeEngine]
    variables: dict[str, Any] = field(default_factory=dict)
    of_worker: dict[str, Any] = field(default_factory=dict)
    state: str = "inactive"
    has_docker: bool = True

    def run(self, **options: Any) -> Run:
        hosts = {}
        for number, (name, engine) in enumerate(self.engines.items(), 1):
            info = report(number, state=self.state, hostname=name if self.has_docker else "")
            if engine.swarm:
                info = report(number, engine.swarm.nodes[engine.node_id]["Spec"]["Role"], node_id=engine.node_id, node_addr=engine.address)
            bridges = [network for network in engine.local.values() if network["Driver"] == "bridge"]
            networks = [{"name": each["Name"], "interface": "br", "subnets": [each["IPAM"]["Config"][0]["Subnet"]]} for each in bridges]
            info["addresses"] = {"routes": [], "addresses": [engine.address], "nameservers": [], "mtus": {}, "networks": networks}
            info["addresses"]["_local"] = asdict(KERNEL)
            hosts[name] = {"live_manager_info": info, "ansible_host": engine.address, **(self.of_worker if name == "w1" else {})}
        return run_of(hosts, common=self.variables, **{"planning": True, **options})

    def plan(self, engine: Any = None, **options: Any) -> dict[str, Json]:
        requested = requested_plans(self.run(**options))
        assert requested.problems == []
        self.monkeypatch.setattr(read_plans, "reading_engine", lambda _options: engine or self.engines["m1"])
        for module in ("cluster", "networks"):
            simulate_host(self.monkeypatch, importlib.import_module(MODULES + module), INTERFACES)
        return plan_modules([entry for entry in requested.entries if entry["module"] in PLANNED])

    def messages(self, kind: str, engine: Any = None, **options: Any) -> list[str]:
        return [message for plan in self.plan(engine, **options).values() for message in plan[kind]]

    def apply(self, module: str, host: str, options: Json) -> None:
        result = self.run_module(module, self.engines[host], options)
        assert not result["failed"], result["msg"]

    def create(self) -> None:
        """Create the swarm with its ingress network and its bridges, and none of its other objects."""
        run = self.run(planning=False)
        ingress = ingress_options(run)
        for name in self.engines:
            if run.site[name].host_gwbridge:
                self.apply("networks", name, {"scope": "local", "networks": [{"name": "docker_gwbridge", **run.site[name].host_gwbridge}]})
        self.apply("cluster", "m1", {**run.own.cluster_settings, "_bridges": first_bridge_option(run)})
        if ingress:
            self.apply("ingress_network", "m1", ingress)
        token = self.engines["m1"].get("/swarm")["JoinTokens"]["Worker"]
        bridges = first_bridge_option(replace(run, host="w1"))
        self.apply("membership", "w1", {"remote_addrs": ["192.0.2.1:2377"], "join_token": token, "_bridges": bridges})

    def gwbridges(self) -> list[str]:
        networks = [network for engine in self.engines.values() for network in engine.local.values()]
        return [network["IPAM"]["Config"][0]["Subnet"] for network in networks if network["Name"] == "docker_gwbridge"]


@pytest.fixture
def site(run_module: Runner, monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> Site:
    monkeypatch.setattr(local_addresses, "read_kernel", lambda: KERNEL)
    monkeypatch.chdir(tmp_path)
    manager = FakeEngine("192.0.2.1", "m1")
    return Site(run_module, monkeypatch, {"m1": manager, "w1": FakeEngine("192.0.2.2", "w1", hosts=manager.hosts)})


def services(*entries: Json) -> Json:
    return {"swarm_services": [{"name": f"app{number}", "image": "app:1", **entry} for number, entry in enumerate(entries)]}


def network(**options: Any) -> Json:
    return {"swarm_networks": [{"name": "net", **options}]}


def stack(subnet: str) -> Json:
    networks = f"networks: {{own: {{ipam: {{config: [{{subnet: {subnet}}}]}}}}}}"
    Path("compose.yml").write_text(f"services: {{app: {{image: 'app:1', networks: [own]}}}}\n{networks}\n")
    return {"swarm_stacks": [{"name": "shop", "files": [str(Path("compose.yml").absolute())]}]}


def on(*constraints: str, **options: Any) -> Json:
    return {"placement": {"constraints": list(constraints)}, **options}


SMALL = network(subnet="10.31.0.0/29")
PAIR = [on(f"node.hostname == {name}", networks=["net"]) for name in ("m1", "w1")]
HOST_PORT = [{"published_port": 80, "target_port": 80, "mode": "host"}]
OWN_INGRESS = {"swarm_ingress": {"subnet": "10.20.0.0/24"}}
CASES: dict[str, tuple[Json, str]] = {
    "VNI of the ingress network": (network(subnet="10.35.0.0/24", vnis=[4096]), "VNI 4096 is in use by network ingress"),
    "VNI of a replaced one": ({**network(vnis=[4097]), **OWN_INGRESS}, "VNI 4097 is in use by network ingress"),
    "VNI that has become free": ({**network(vnis=[4096]), **OWN_INGRESS}, ""),
    "subnet of the ingress network": (network(subnet="10.0.0.0/16"), "overlaps 10.0.0.0/24 of network ingress"),
    "subnet of a replaced one": ({**network(subnet="10.20.0.0/16"), **OWN_INGRESS}, "overlaps 10.20.0.0/24 of network ingress"),
    "subnet that has become free": ({**network(subnet="10.0.0.0/16"), **OWN_INGRESS}, ""),
    "ingress network as Docker creates it": ({**network(vnis=[4097]), "swarm_ingress": {"subnet": "10.0.0.0/24"}}, ""),
    "pool of one subnet": ({**network(), "swarm_settings": {"default_addr_pool": ["10.9.0.0/24"]}}, "have 0 of 1 subnets free"),
    "pool of two subnets": ({**network(), "swarm_settings": {"default_addr_pool": ["10.9.0.0/23"]}}, ""),
    "name of a local network": ({**network(), "swarm_local_networks": [{"name": "net", "subnet": "10.50.0.0/24"}]}, "with this name"),
    "subnet of docker_gwbridge": ({**network(subnet="10.60.5.0/24"), "swarm_gwbridge": {"subnet": "10.60.0.0/16"}}, "docker_gwbridge"),
    "small network": ({**SMALL, **services(*PAIR)}, "it has 6 addresses, and its services (app0, app1) need 7"),
    "small network with one service": ({**SMALL, **services(PAIR[0])}, ""),
    "small ingress network": ({"swarm_ingress": {"subnet": "10.20.0.0/29"}, **services({"replicas": 3, "publish": ["80:80"]})}, "need 7"),
    "more ports than nodes": (services({"replicas": 3, "publish": HOST_PORT}), "only 2 of 3 tasks can run"),
    "a port for each node": (services({"replicas": 2, "publish": HOST_PORT}), ""),
    "pin without a node": (services(on("node.labels.disk == ssd", pinned=True)), "no active node can run it"),
    "pin with a label": ({**services(on("node.labels.disk == ssd", pinned=True)), "swarm_labels": {"disk": "ssd"}}, ""),
    "pin that only a member can judge": (services(on("node.platform.arch == x86_64", pinned=True)), ""),
    "missing network": (services({"networks": ["net"]}), "network 'net' does not exist"),
    "missing secret": (services({"secrets": ["key"]}), "secret 'key' does not exist"),
    "database and job": (
        services(
            {"image": "postgres:17", "mounts": ["data:/var/lib/postgresql/data"]},
            {"mode": "replicated-job", "labels": {"meshwork.swarm.schedule": "03:00"}, "mounts": ["data:/data"]},
            {"mode": "global", "mounts": ["/var/log:/logs"]},
        ),
        "",
    ),
    "all that a service uses": (
        {
            **network(),
            "swarm_secrets": [{"name": "key", "content": "x"}],
            "swarm_volumes": [{"name": "data"}],
            **services({"networks": ["net"], "secrets": ["key"], "publish": ["80:80"], "mounts": ["data:/data"]}, {"networks": ["host"]}),
        },
        "",
    ),
}


@pytest.mark.parametrize("name", CASES)
def test_the_first_plan_refuses_what_the_second_one_refuses(site: Site, name: str) -> None:
    site.variables, reason = CASES[name]
    plans = [site.messages("problems"), site.messages("problems", read_plans.NoEngine())]
    assert not site.engines["m1"].done
    site.create()
    if "swarm_local_networks" in site.variables:
        site.apply("networks", "m1", {"scope": "local", "networks": site.run().own.networks_local})
    for problems in (site.messages("problems"), *plans):
        assert [reason in problem for problem in problems] == ([True] if reason else []), problems


def test_the_network_of_a_stack_is_compared_with_those_of_the_list(site: Site) -> None:
    site.variables = {**network(subnet="10.30.0.0/16"), **stack("10.30.1.0/24")}
    (problem,) = site.messages("problems")
    assert "overlaps 10.30.0.0/16 of network net" in problem


def test_an_object_that_needs_the_swarm_can_be_created_after_it(site: Site) -> None:
    site.variables = services({"secrets": ["key"]})
    assert "`--skip-tags services,stacks`" in site.messages("problems")[0]
    assert site.messages("problems", skipped_tags=["services", "stacks"]) == []


@pytest.mark.parametrize("has_docker", [True, False])
def test_a_hostname_counts_only_if_each_host_has_reported_its_own(site: Site, has_docker: bool) -> None:
    site.variables, site.has_docker = services(on("node.hostname == db1.example.org", pinned=True)), has_docker
    assert ["no active node can run it" in problem for problem in site.messages("problems")] == [True] * has_docker


def test_a_stopped_engine_can_have_a_swarm_with_any_objects(site: Site) -> None:
    site.variables, site.state = {**network(vnis=[4096]), **services({"secrets": ["key"]})}, "unknown"
    assert site.messages("problems", read_plans.NoEngine()) == []


@pytest.mark.parametrize("source", ["list", "stack", "ingress"])
def test_docker_gwbridge_gets_a_subnet_that_no_entry_uses(site: Site, source: str) -> None:
    subnet = "172.18.5.0/24"
    site.variables = {"list": network(subnet=subnet), "stack": stack(subnet), "ingress": {"swarm_ingress": {"subnet": subnet}}}[source]
    assert "create docker_gwbridge 172.19.0.0/16" in site.plan()["cluster"]["steps"][0]["description"]
    site.create()
    assert site.gwbridges() == ["172.19.0.0/16"] * 2
    assert site.messages("problems") == []


def test_docker_chooses_the_bridges_beside_other_subnets(site: Site) -> None:
    site.variables = network(subnet="10.20.1.0/24")
    site.create()
    assert site.gwbridges() == []


def test_docker0_of_a_new_engine_gets_a_subnet_that_no_entry_uses(site: Site) -> None:
    site.variables = network(subnet="172.17.5.0/24")
    assert plan_default_bridge({}, {}, (), LocalAddresses(**bridge_option(site.run()))).added == {"bip": "172.18.0.1/16"}


def test_the_bridge_of_a_worker_counts_if_the_run_creates_it(site: Site) -> None:
    site.variables, site.of_worker = network(subnet="10.60.5.0/24"), {"engine_daemon": {"bip": "10.60.0.1/16"}}
    (problem,) = site.messages("problems")
    assert "overlaps 10.60.0.0/16 (network bridge of w1)" in problem
    assert site.messages("problems", skipped_tags=["engine"]) == []


@pytest.mark.parametrize(
    ("base", "pool", "warns"), [("10.0.0.0/8", None, True), ("10.0.0.0/9", "10.128.0.0/9", False), (None, None, False)]
)
def test_a_new_swarm_that_shares_its_pool_with_the_engine(site: Site, base: str | None, pool: str | None, warns: bool) -> None:
    site.variables["engine_daemon"] = {"default-address-pools": [{"base": base, "size": 24}]} if base else {}
    site.variables["swarm_settings"] = {"default_addr_pool": [pool]} if pool else {}
    text = "its pool 10.0.0.0/8 overlaps default-address-pools of the Engine (10.0.0.0/8)"
    assert any(text in step.get("impact", "") for step in site.plan()["cluster"]["steps"]) == warns
    site.create()
    assert site.plan()["cluster"]["warnings"] == []


@pytest.mark.parametrize(("subnet", "is_refused"), [("224.7.0.0/24", True), ("127.7.0.0/24", True), ("100.64.0.0/24", False)])
def test_addresses_that_no_host_can_have(site: Site, subnet: str, is_refused: bool) -> None:
    site.variables = network(subnet=subnet)
    assert ["multicast or loopback" in problem for problem in site.messages("problems")] == [True] * is_refused


def test_a_node_with_a_bridge_in_the_subnet_of_an_existing_network(site: Site) -> None:
    site.variables = network(subnet="10.255.255.0/24")
    site.create()
    site.apply("networks", "m1", {"networks": site.run().own.networks_list})
    site.apply("networks", "w1", {"scope": "local", "networks": [{"name": "oldapp_default", "subnets": [{"subnet": "10.255.0.0/16"}]}]})
    assert site.messages("problems") == []
    (fault,) = site.messages("faults")
    assert "(network oldapp_default of w1), so none of its tasks can run there" in fault
    assert fault.index("docker network rm") < fault.index("--availability drain")


@pytest.fixture
def without_ingress(site: Site) -> Site:
    site.create()
    engine = site.engines["m1"]
    (ingress,) = [each for each in engine.get("/networks") if each["Ingress"]]
    engine.delays.lingering = 0
    engine.do(Call("DELETE", f"/networks/{ingress['Id']}"))
    return site


@pytest.mark.parametrize(
    ("variables", "tags", "is_refused"),
    [
        (services({"publish": ["8080:8080"]}), "all", True),
        ({**services({"publish": ["8080:8080"]}), **OWN_INGRESS}, "all", False),
        ({**services({"publish": ["8080:8080"]}), **OWN_INGRESS}, "services", True),
        (services({"publish": HOST_PORT}, {}), "all", False),
    ],
)
def test_the_routing_mesh_needs_an_ingress_network(without_ingress: Site, variables: Json, tags: str, is_refused: bool) -> None:
    without_ingress.variables = variables
    problems = without_ingress.messages("problems", tags=[tags])
    assert ["no ingress network. Set `swarm_ingress`" in problem for problem in problems] == [True] * is_refused


def test_an_earlier_task_of_the_user_can_create_the_ingress_network(without_ingress: Site, run_module: Runner) -> None:
    engine = without_ingress.engines["m1"]
    options = {"services": [{"name": "web", "image": "app:1", "publish": [{"published_port": 80, "target_port": 80}]}]}
    assert not run_module("services", engine, options, check=True)["failed"]
    assert "no ingress network" in str(run_module.warnings)
    assert "no ingress network" in run_module("services", engine, options)["msg"]
