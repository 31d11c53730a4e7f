# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The tests of the molecule scenario `containers` compare a swarm with the inventory and its Compose files."""

import ast
import copy
import importlib
import shutil
import sys
from pathlib import Path
from types import SimpleNamespace

import pytest

CHECKOUT = Path(__file__).parents[2]
TESTS = CHECKOUT / "extensions/molecule/containers/tests"
MODULES = ("inventory", "swarm", "traffic", "test_networks", "test_ports")
FILES = {
    "inventory/hosts.yml": "swarm: {children: {swarm_managers: {hosts: {node1: }}, swarm_workers: {hosts: {node2: }}}}",
    "inventory/outside.yml": "outside: {hosts: {outsider: {}}}",
    "isolate.yml": "- {hosts: all, gather_facts: false}",
    "vars/overrides.yml": "ansible_connection: local",
    "inventory/group_vars/swarm.yml": """
swarm_stacks: [{name: shop, files: [compose.yml], env: {ADMIN_PORT: "{{ 8080 + 1 }}"}}]
swarm_networks: [{name: backend, subnet: 10.44.8.0/24, attachable: true, encrypted: true}]
swarm_services: [{name: syslog, image: "nginx:1.27", networks: [backend], publish: ["5514:514/udp"]}]
swarm_containers: [{name: exporter, image: "nginx:1.27", publish: ["9100:80", "127.0.0.1:9101:80"]}]
""",
    "compose.yml": """
services:
  web: {image: "nginx:1.27", networks: [private], deploy: {mode: global}, environment: {PASSWORD: s3cret}}
  admin: {image: "nginx:1.27", ports: ["${ADMIN_PORT}:80"]}
  edge: {image: "nginx:1.27", ports: [{target: 80, published: 8443, mode: host}]}
networks:
  private: {driver_opts: {encrypted: ""}}
""",
}


def network(subnet: str, *options: str, **fields) -> dict:
    document = {"Driver": "overlay", "Ingress": False, "Attachable": False, "IPAM": {"Config": [{"Subnet": subnet}]}}
    return {**document, "Options": dict.fromkeys(options, ""), **fields}


def service(attached: str, *ports: tuple[int, int, str, str]) -> dict:
    published = [dict(zip(("PublishedPort", "TargetPort", "Protocol", "PublishMode"), port, strict=True)) for port in ports]
    endpoint = {"Mode": "vip", "Ports": published}
    return {"Spec": {"TaskTemplate": {"Networks": [{"Target": attached}]}, "EndpointSpec": endpoint}, "Endpoint": endpoint}


CONVERGED = {
    "ingress": network("10.0.0.0/24", Ingress=True),
    "backend": network("10.44.8.0/24", "encrypted", Attachable=True),
    "shop_private": network("10.0.1.0/24", "encrypted"),
    "shop_default": network("10.0.2.0/24"),
    "syslog": service("backend", (5514, 514, "udp", "ingress")),
    "shop_web": service("shop_private"),
    "shop_admin": service("shop_default", (8081, 80, "tcp", "ingress")),
    "shop_edge": service("shop_default", (8443, 80, "tcp", "host")),
}
DRIFTS = {
    "shop_private is not encrypted, but the Compose file of shop says so": lambda found: found["shop_private"]["Options"].clear(),
    "the swarm has no service shop_admin, but the Compose file of shop defines it": lambda found: found.pop("shop_admin"),
    "shop_edge publishes 8443:80/tcp in ingress mode, but the Compose file of shop has 8443:80/tcp in host mode": lambda found: found[
        "shop_edge"
    ]["Endpoint"]["Ports"][0].update(PublishMode="ingress"),
    "shop_web has the endpoint mode dnsrr": lambda found: found["shop_web"]["Endpoint"].update(Mode="dnsrr"),
    "backend is not encrypted, but the inventory says so": lambda found: found["backend"]["Options"].clear(),
    "backend is not attachable, but the inventory says so": lambda found: found["backend"].update(Attachable=False),
    "the networks of syslog are none, but the inventory has backend": lambda found: found["syslog"]["Spec"]["TaskTemplate"].clear(),
}


def write_scenario(folder: Path, files: dict[str, str]) -> None:
    shutil.copytree(TESTS, folder / "tests")
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)


@pytest.fixture(scope="module")
def scenario(tmp_path_factory):
    """Yield a function that loads the tests for a swarm with the given networks and services. Ansible reads the inventory once."""
    folder = tmp_path_factory.mktemp("scenario")
    write_scenario(folder, FILES)
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("ANSIBLE_COLLECTIONS_PATH", str(CHECKOUT / ".build/collections"))
        patch.syspath_prepend(folder / "tests")
        for name in MODULES:
            patch.setitem(sys.modules, name, None)
            del sys.modules[name]
        swarm = importlib.import_module("swarm")

        def load(found: dict) -> SimpleNamespace:
            def docker(command: str, *names: str) -> str:
                answers = {"docker stack ls": "shop", "docker network inspect": "".join(names), "docker service ps": "Running"}
                return next((answer for start, answer in answers.items() if command.startswith(start)), "")

            patch.setattr(swarm, "host", lambda _name: SimpleNamespace(check_output=docker))
            patch.setattr(swarm, "networks", lambda: {name: document for name, document in found.items() if "Driver" in document})
            patch.setattr(swarm, "services", lambda: {name: document for name, document in found.items() if "Spec" in document})
            modules = {name: importlib.reload(importlib.import_module(name)) for name in ("test_networks", "test_ports")}
            return SimpleNamespace(inventory=sys.modules["inventory"], **modules)

        yield load


def failures(tests: SimpleNamespace) -> str:
    """Run the tests that send no packet, and return their messages."""
    networks, ports = tests.test_networks, tests.test_ports
    cases = [(ports.test_the_services_and_stacks_of_the_inventory_exist, ())]
    for test in (
        networks.test_a_network_is_as_in_the_inventory,
        ports.test_a_service_publishes_the_ports_of_the_inventory,
        ports.test_a_service_has_the_networks_of_the_inventory,
    ):
        cases += [(test, (name,)) for name in test.pytestmark[0].args[1]]
    messages = []
    for test, arguments in cases:
        try:
            test(*arguments)
        except AssertionError as error:
            messages.append(str(error))
    return "\n".join(messages)


@pytest.mark.playbook
def test_a_converged_swarm_passes(scenario) -> None:
    tests = scenario(CONVERGED)
    assert failures(tests) == ""
    assert "s3cret" not in str(tests.inventory.nodes())


@pytest.mark.playbook
@pytest.mark.parametrize("message", DRIFTS)
def test_each_drift_fails_with_a_sentence(scenario, message: str) -> None:
    found = copy.deepcopy(CONVERGED)
    DRIFTS[message](found)
    assert message in failures(scenario(found))


@pytest.mark.playbook
def test_an_empty_swarm_has_all_cases_with_traffic(scenario) -> None:
    tests = scenario({})
    assert set(tests.test_networks.ENCRYPTED) == {"backend", "shop_private"}
    assert {f"{name} {port}" for name, port in tests.test_ports.PUBLISHED} == {
        "syslog 5514/udp-ingress",
        "shop_admin 8081/tcp-ingress",
        "shop_edge 8443/tcp-host",
        "exporter 9100/tcp-container",
    }


@pytest.mark.playbook
def test_a_compose_file_that_cannot_be_read_is_no_empty_stack(scenario, tmp_path: Path, monkeypatch, capfd) -> None:
    write_scenario(tmp_path, {name: text for name, text in FILES.items() if name != "compose.yml"})
    inventory = scenario(CONVERGED).inventory
    monkeypatch.setattr(inventory, "__file__", str(tmp_path / "tests/inventory.py"))
    with pytest.raises(AssertionError, match="cannot read the inventory or one of its Compose files"):
        inventory.nodes.__wrapped__()
    assert "compose.yml" in capfd.readouterr().out


@pytest.mark.parametrize("file", sorted(TESTS.glob("*.py")), ids=lambda file: file.name)
def test_each_assertion_has_a_message_and_no_test_skips(file: Path) -> None:
    source = file.read_text()
    assert [node.lineno for node in ast.walk(ast.parse(source)) if isinstance(node, ast.Assert) and not node.msg] == []
    assert "skip" not in source
