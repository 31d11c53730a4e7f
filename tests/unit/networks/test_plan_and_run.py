# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a run creates is what its plan showed, also if the plan was made before there was a swarm."""

import importlib
import ipaddress
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine import client
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.definitions.model import read_network, subnets_of
from ansible_collections.meshwork.swarm.plugins.module_utils._site.read import plan_modules
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.run import Run
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.ingress_role.tasks import ingress_options
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.networks_role.tasks import swarm_network_options
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.services_role.options import stacks_options
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.request import load_stacks
from fakes.engine import FakeEngine
from fakes.module import INTERFACES, Runner, simulate_host
from fakes.site import report, run_of

NUMBERS = (1, 2)
COMPOSE = "services: {app: {image: 'nginx:1.27', networks: [inner]}}\nnetworks: {inner: {}}\n"


@dataclass
class Hosts:
    """Two hosts with 10.0.0.N on wg0. `route_mtu` is that of their routes to each other."""

    routes: list[str]
    mtu: int = 1420
    route_mtu: int = 0
    variables: dict[str, Any] = field(default_factory=dict)

    def run(self, stack: Path, members: bool, planning: bool, preflight: bool = True) -> Run:
        hosts = {}
        for number in NUMBERS:
            own, peer = f"10.0.0.{number}", f"10.0.0.{3 - number}"
            addresses = {
                "routes": [{"subnet": subnet.format(peer=peer), "interface": "wg0"} for subnet in self.routes],
                "addresses": [own],
                "nameservers": [],
                "mtus": {"eth0": 1500, "wg0": self.mtu},
                "networks": [],
                "_interfaces": {"wg0": [own]},
                "_paths": [{"interface": "wg0", "mtu": self.route_mtu or self.mtu, "peers": [peer]}] if members else [],
            }
            info = {**report(number, "manager" if members else ""), "addresses": addresses, "interfaces": {"wg0": [own]}}
            sent = {"preflight_host": {"facts": {"sent": {"peer": {"mtu": self.route_mtu or self.mtu}}}}} if preflight else {}
            hosts[f"m{number}"] = {
                "live_manager_info": info,
                **sent,
                **({} if planning else {"site_phase": {}, "site_plan": {"roles": [], "_includes": [{"role": "cluster"}]}}),
            }
        common = {
            "swarm_address": "wg0",
            "swarm_networks": [{"name": "back", "attachable": True}, {"name": "secret", "encrypted": True}],
            "swarm_stacks": [{"name": "shop", "files": [str(stack)]}],
        }
        return run_of(hosts, common={**common, **self.variables}, planning=planning)


CASES = {
    "wireguard with /32": (Hosts(["{peer}/32"]), 1370),
    "a route with a smaller MTU": (Hosts(["10.0.0.0/24"], 1500, 1400), 1350),
    "hosts in the first subnet of the pool": (Hosts(["10.0.0.0/24"], 1500), 1450),
    "a route to the whole pool": (Hosts(["10.0.0.0/8"], 1450), 1400),
    "hosts at both ends of a small pool": (
        Hosts(["{peer}/32", "10.0.7.0/24"], variables={"swarm_settings": {"default_addr_pool": ["10.0.0.0/21"], "subnet_size": 25}}),
        1370,
    ),
    "an ingress network without a subnet": (Hosts(["{peer}/32"], variables={"swarm_ingress": {"mtu": 1370}}), 1370),
}


def entries(run: Run, *names: str) -> list[dict[str, Any]]:
    """The modules that create networks, with their options."""
    stack = [each for each in load_stacks(stacks_options(run)).entries if each["module"] == "networks"]
    found = {
        "ingress": [{"name": "ingress", "module": "ingress_network", "options": ingress_options(run)}],
        "networks": [{"name": "networks", "module": "networks", "options": swarm_network_options(run)}],
        "stacks": stack,
    }
    return [entry for name in names or found for entry in found[name] if entry["options"]]


def created(results: Any) -> list[str]:
    return [step["description"] for result in results for step in result["steps"] if step["action"] == "create"]


def plan(monkeypatch: pytest.MonkeyPatch, engine: FakeEngine, run: Run) -> list[dict[str, Any]]:
    monkeypatch.setattr(client, "Engine", lambda _host, _timeout: engine)
    simulate_host(monkeypatch, importlib.import_module(client.__name__.replace("_engine.client", "_recreation.apply")), INTERFACES)
    return list(plan_modules(entries(run)).values())


@pytest.fixture
def stack(tmp_path: Path) -> Path:
    (tmp_path / "compose.yml").write_text(COMPOSE)
    return tmp_path / "compose.yml"


@pytest.mark.parametrize("name", CASES)
def test_a_first_run_creates_what_its_plan_showed(name: str, stack: Path, run_module: Runner, monkeypatch: pytest.MonkeyPatch) -> None:
    (hosts, mtu), engine = CASES[name], FakeEngine()
    planned = plan(monkeypatch, engine, hosts.run(stack, members=False, planning=True))
    assert [problem for each in planned for problem in each["problems"]] == []

    assert not run_module("cluster", engine, hosts.variables.get("swarm_settings", {}))["failed"]
    work = entries(hosts.run(stack, members=False, planning=False), "ingress") + entries(hosts.run(stack, members=True, planning=False))
    applied = [run_module(entry["module"], engine, entry["options"]) for entry in work]
    assert [result.get("msg") for result in applied if result["failed"]] == []
    assert created(applied) == created(planned)

    found = {each["Name"]: read_network(each) for each in engine.get("/networks") if each["Driver"] == "overlay"}
    assert {name: found[name].values["mtu"] for name in ("ingress", "back", "shop_inner")} == dict.fromkeys(found.keys() - {"secret"}, mtu)
    subnets = [ipaddress.ip_network(subnet) for network in found.values() for subnet in subnets_of(network)]
    assert not [subnet for subnet in subnets for number in NUMBERS if ipaddress.ip_address(f"10.0.0.{number}") in subnet]
    assert created(plan(monkeypatch, engine, hosts.run(stack, members=True, planning=True, preflight=False))) == []


@pytest.mark.parametrize("name", CASES)
def test_a_later_network_fits_without_the_preflight(name: str, stack: Path, run_module: Runner, monkeypatch: pytest.MonkeyPatch) -> None:
    (hosts, mtu), engine = CASES[name], FakeEngine()
    run_module("cluster", engine, hosts.variables.get("swarm_settings", {}))
    (entry,) = entries(hosts.run(stack, members=True, planning=False, preflight=False), "networks")
    back, _secret = run_module("networks", engine, entry["options"])["networks"]
    assert back["mtu"] == mtu
    assert not ipaddress.ip_network(back["subnets"][0]["subnet"]).overlaps(ipaddress.ip_network("10.0.0.0/30"))


def test_a_pool_inside_the_network_of_the_hosts_is_a_warning(stack: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    hosts = Hosts(["10.0.0.0/16"], 1500, variables={"swarm_settings": {"default_addr_pool": ["10.0.0.0/20"]}})
    plans = list(plan(monkeypatch, FakeEngine(), hosts.run(stack, False, True)))
    assert not any(phase["problems"] for phase in plans)
    text = "have no free subnet outside of 10.0.0.0/16 (route on wg0 of m1, m2). Set a subnet"
    assert sum(text in warning for phase in plans for warning in phase["warnings"]) == 3
