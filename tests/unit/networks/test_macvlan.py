# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Networks with a config-only network: the plan of `site` and its modules, on one simulated manager."""

import importlib
from dataclasses import dataclass
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import EngineError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine import client
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.swarm.read import read_cluster
from ansible_collections.meshwork.swarm.plugins.module_utils._site.read import plan_modules
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.run import Run
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.on_each_host import requested_plans
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.phases import PHASES
from fakes import versions
from fakes.engine import FakeEngine, Json
from fakes.module import INTERFACES, Runner, simulate_host
from fakes.scheduling import SchedulingEngine
from fakes.site import report, run_of

APPLY = "ansible_collections.meshwork.swarm.plugins.module_utils._operations.network_replacement.apply"
CONFIG = {"name": "b-config", "config_only": True, "subnet": "10.96.50.0/24", "gateway": "10.96.50.1", "driver_opts": {"parent": "eth0.50"}}
CORRECTED = {**CONFIG, "gateway": "10.96.50.254"}
NETWORK = {"name": "b", "driver": "macvlan", "config_from": "b-config"}
SERVICE = {"name": "b", "image": "app:1", "networks": ["b"], "endpoint_mode": "dnsrr", "replicas": 2}
GONE = [{"name": "b", "state": "absent"}]
CONFIG_GONE = [{"name": "b-config", "state": "absent"}]
OTHERS = {"swarm_networks": [{"name": "front"}], "swarm_services": [{"name": "web", "image": "app:1"}]}


@dataclass
class Manager:
    engine: FakeEngine
    run_module: Runner
    monkeypatch: pytest.MonkeyPatch

    def _run(self, tags: str, variables: Json, **options: Any) -> Run:
        seen = read_cluster(self.engine, ["local_networks"])
        info = {**report(1, "manager", node_id=self.engine.node_id), "local_networks": seen["local_networks"]}
        return run_of({"m1": {"live_manager_info": info, **variables}}, tags=tags.split(","), **options)

    def plan(self, tags: str = "networks,services", **variables: Any) -> dict[str, Json]:
        run = self._run(tags, variables, planning=True, check_mode=True)
        entries = [entry for entry in requested_plans(run).entries if entry["module"] in ("networks", "services", "_config_users")]
        self.monkeypatch.setattr(client, "Engine", lambda _host, _timeout: self.engine)
        self.monkeypatch.setattr(f"{APPLY.rsplit('.', 3)[0]}._site.read_plans.reading_engine", lambda _options: self.engine)
        return plan_modules(entries)

    def problems(self, tags: str = "networks,services", **variables: Any) -> list[str]:
        return [problem for plan in self.plan(tags, **variables).values() for problem in plan["problems"]]

    def site(self, tags: str = "networks,services", until: str = "", **variables: Any) -> list[str]:
        """Apply the phases that have steps. Return these, which are the planned ones."""
        plans = self.plan(tags, **variables)
        assert [problem for plan in plans.values() for problem in plan["problems"]] == []
        phases = [phase for phase in PHASES if plans.get(phase.name, {}).get("steps")]
        shown = {"site_phase": {}, "site_plan": {"roles": [phase.role for phase in phases], "_includes": []}}
        run = self._run(tags, {**variables, **shown})
        applied = []
        for phase in phases:
            result = self.run_module(phase.module, self.engine, phase.options(run))
            assert not result["failed"], result["msg"]
            assert [step["item"] for step in result["steps"]] == [step["item"] for step in plans[phase.name]["steps"]]
            applied += [" ".join(step["description"].split()[:4]).partition(":")[0] for step in result["steps"]]
            if phase.name == until:
                break
        return applied

    def names(self) -> set[str]:
        return {network["Name"] for network in self.engine.get("/networks")} & {"b", "b-config"}

    def gateway(self, name: str = "b-config") -> str:
        return next(network for network in self.engine.get("/networks") if network["Name"] == name)["IPAM"]["Config"][0]["Gateway"]

    def spec(self) -> Json:
        (service,) = self.engine.get("/services")
        return service["Spec"]


@pytest.fixture
def empty(run_module: Runner, monkeypatch: pytest.MonkeyPatch) -> Manager:
    # the API of Engine 29 does not show the gateway of a config-only network
    engine = SchedulingEngine(version=versions.OLDEST)
    assert run_module("cluster", engine, {})["changed"]
    simulate_host(monkeypatch, importlib.import_module(APPLY), INTERFACES)
    return Manager(engine, run_module, monkeypatch)


@pytest.fixture
def manager(empty: Manager) -> Manager:
    empty.site(swarm_local_networks=[CONFIG], swarm_networks=[NETWORK], swarm_services=[SERVICE])
    return empty


def test_one_run_removes_the_service_its_network_and_the_config_only_network(manager: Manager) -> None:
    steps = manager.site(swarm_local_networks=CONFIG_GONE, swarm_networks=GONE, swarm_services=GONE)
    assert steps == ["remove service b", "remove macvlan network b", "remove config-only network b-config"]
    assert manager.names() == set()


def test_a_network_waits_for_the_stack_that_the_run_removes(empty: Manager) -> None:
    empty.site(swarm_local_networks=[CONFIG], swarm_networks=[NETWORK])
    template = {"ContainerSpec": {"Image": "app:1"}, "Networks": [{"Target": "b"}]}
    spec = {"Name": "shop_b", "Labels": {"com.docker.stack.namespace": "shop"}, "TaskTemplate": template, "Mode": {"Global": {}}}
    empty.engine.do(Call("POST", "/services/create", body=spec))
    gone = {"swarm_local_networks": CONFIG_GONE, "swarm_networks": GONE}
    assert "in use by service shop_b" in empty.problems("networks,stacks", **gone)[0]
    plans = empty.plan("networks,stacks", swarm_stacks=[{"name": "shop", "state": "absent"}], **gone).values()
    assert [problem for plan in plans for problem in plan["problems"]] == []
    assert [step["item"] for plan in plans for step in plan["steps"]] == ["service shop_b", "network b", "network b-config"]


def test_no_service_stops_for_subnets_that_the_engine_hides(manager: Manager) -> None:
    manager.engine.version = versions.NEWEST
    assert manager.site(swarm_local_networks=[{**CONFIG, "replace": "rolling"}], swarm_networks=[NETWORK]) == []


def test_exclusive_removes_the_network_of_an_absent_config_only_network(manager: Manager) -> None:
    manager.site(swarm_local_networks=CONFIG_GONE, networks_exclusive=True, services_exclusive=True, **OTHERS)
    assert (manager.names(), manager.spec()["Name"]) == (set(), "web")


def test_exclusive_names_a_network_whose_creator_it_cannot_know(manager: Manager) -> None:
    plans = manager.plan(networks_exclusive=True, services_exclusive=True, **OTHERS)
    assert any("network b: `exclusive` keeps it" in warning for warning in plans["networks"]["warnings"])
    manager.site(networks_exclusive=True, services_exclusive=True, **OTHERS)
    assert manager.names() == {"b", "b-config"}


@pytest.mark.parametrize(
    ("tags", "variables", "words"),
    [
        ("networks,services", {"swarm_networks": GONE}, "network b: it is in use by service b."),
        ("networks,services", {"swarm_networks": GONE, "swarm_services": [SERVICE]}, "network b: it is in use by service b."),
        ("networks", {"swarm_networks": GONE, "swarm_services": GONE}, "network b: it is in use by service b."),
        ("networks,services", {"swarm_services": GONE}, "network b-config: these networks use it in config_from: b."),
    ],
)
def test_the_plan_refuses_a_removal_while_a_user_stays(manager: Manager, tags: str, variables: Json, words: str) -> None:
    assert words in manager.problems(tags, swarm_local_networks=CONFIG_GONE, **variables)[0]


@pytest.mark.parametrize(("refusals", "fails"), [(3, False), (10**6, True)])
def test_the_removal_waits_until_the_node_has_released_the_network(empty: Manager, refusals: int, fails: bool) -> None:
    empty.site(swarm_local_networks=[CONFIG])
    attempts = iter(range(refusals))

    def in_use(call: Call) -> None:
        if call.path.startswith("/networks/") and next(attempts, None) is not None:
            raise EngineError(str(call), 403, 'configuration network "b-config" is in use')

    empty.engine.interfere = in_use
    result = empty.run_module("networks", empty.engine, {"scope": "local", "networks": CONFIG_GONE})
    assert (result["failed"], bool(empty.names())) == (fails, fails)
    assert ("Timed out after 120 s waiting for the users of network b-config" in result.get("msg", "")) == fails


@pytest.mark.parametrize("mode", [{}, {"mode": "global", "replicas": None}])
def test_a_gateway_is_corrected_while_a_service_uses_it(empty: Manager, mode: Json) -> None:
    empty.site(swarm_local_networks=[CONFIG], swarm_networks=[NETWORK], swarm_services=[{**SERVICE, **mode}])
    before = empty.spec()
    corrected = {"swarm_local_networks": [{**CORRECTED, "replace": "rolling"}], "swarm_networks": [NETWORK]}
    assert "downtime" in empty.plan(**corrected)["stop_config_users"]["steps"][0]["impact"]
    steps = empty.site(**corrected)
    assert [step.split()[0] for step in steps] == ["stop", "remove", "create", "start"]
    assert (empty.gateway(), empty.spec()["Mode"], empty.spec()["Labels"]) == ("10.96.50.254", before["Mode"], before["Labels"])
    assert not (empty.spec()["TaskTemplate"].get("Placement") or {}).get("Constraints")
    assert empty.site(**corrected) == []


@pytest.mark.parametrize("policy", ["never", "unused"])
def test_services_stop_only_with_consent(manager: Manager, policy: str) -> None:
    (problem,) = manager.problems(swarm_local_networks=[{**CORRECTED, "replace": policy}], swarm_networks=[NETWORK])
    assert "`replace: rolling`" in problem


@pytest.mark.parametrize("phase", ["stop_config_users", "local_networks"])
def test_the_next_run_starts_the_services_of_an_interrupted_one(manager: Manager, phase: str) -> None:
    corrected = {"swarm_local_networks": [{**CORRECTED, "replace": "rolling"}], "swarm_networks": [NETWORK]}
    manager.site("networks", until=phase, **corrected)
    assert manager.spec()["Mode"] == {"Replicated": {"Replicas": 0}}
    manager.site("networks", **corrected)
    assert (manager.gateway(), manager.spec()["Mode"]) == ("10.96.50.254", {"Replicated": {"Replicas": 2}})


def test_unused_is_enough_if_the_run_removes_the_service(manager: Manager) -> None:
    manager.site(swarm_local_networks=[{**CORRECTED, "replace": "unused"}], swarm_networks=GONE, swarm_services=GONE)
    assert (manager.gateway(), manager.names(), manager.engine.get("/services")) == ("10.96.50.254", {"b-config"}, [])


def test_a_local_network_follows_its_config_only_network(empty: Manager) -> None:
    bridge = {"name": "b", "driver": "bridge", "config_from": "b-config"}
    empty.site(swarm_local_networks=[{**CONFIG, "driver_opts": {}}, bridge])
    empty.site(swarm_local_networks=[{**CORRECTED, "driver_opts": {}, "replace": "unused"}, bridge])
    assert empty.gateway("b") == "10.96.50.254"
    empty.site(swarm_local_networks=[*CONFIG_GONE, *GONE])
    assert empty.names() == set()


def test_a_local_network_takes_the_subnet_of_an_absent_one(empty: Manager) -> None:
    empty.site(swarm_local_networks=[{"name": "b", "subnet": "10.99.1.0/24"}])
    steps = empty.site(swarm_local_networks=[*GONE, {"name": "c", "subnet": "10.99.1.0/24"}])
    assert steps == ["remove bridge network b", "create bridge network c"]
