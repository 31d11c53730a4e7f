# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each service has its networks and its ports, each in its mode. Only the sources of a limit reach a port."""

from contextlib import ExitStack
from ipaddress import IPv4Network, IPv6Network, ip_address, ip_network

import inventory
import pytest
import swarm
from inventory import Entry, Port
from swarm import OUTSIDER, Task, address, host
from traffic import TCPDUMP, capture, connects, send_udp, temporary


def ports_of(endpoint: Entry) -> list[Port]:
    ports = endpoint.get("Ports", [])
    return [Port(port.get("PublishedPort", 0), port["TargetPort"], port["Protocol"], port["PublishMode"]) for port in ports]


def ports_of_spec(service: Entry) -> list[Port]:
    return ports_of(service.get("Spec", {}).get("EndpointSpec", {}))


def defined_ports(service: str) -> list[Port]:
    """Return the ports in the entry of a service. Without quotes, YAML reads 2222:22 as a number in base 60, which has two meanings."""
    published = ports_of_spec(swarm.services().get(service, {}))
    unquoted = {port.published * 60 + port.target: f"{port.published}:{port.target}" for port in published if port.target < 60}
    written = [unquoted.get(item, item) if isinstance(item, int) else item for item in inventory.as_list(SERVICES[service]["publish"])]
    return [port for item in written for port in inventory.ports(item)]


def other_ports() -> list[tuple[str, Port]]:
    """Return the ports that only Docker knows: those of roles, and those whose number it has chosen."""
    found = []
    for name, service in swarm.services().items():
        ports = [port for port in ports_of(service["Endpoint"]) if name not in WITH_PORTS or port not in ports_of_spec(service)]
        desired = swarm.manager().check_output("docker service ps --format '{{.DesiredState}}' %s", name) if ports else ""
        if "Running" in desired or "Ready" in desired:
            found += [(name, port) for port in ports]
    return [*found, *STANDALONE]


def ports_of_containers() -> dict[tuple[str, Port], list[Task]]:
    """Return the ports that standalone containers publish at the address of their node."""
    found: dict[tuple[str, Port], list[Task]] = {}
    for node in inventory.nodes():
        for container in swarm.inspect(host(node), "container", "--filter is-task=false"):
            for exposed, bindings in container["NetworkSettings"]["Ports"].items():
                target, protocol = exposed.split("/")
                for binding in bindings or ():
                    if binding["HostIp"] in ("0.0.0.0", address(node)):
                        port = Port(int(binding["HostPort"]), int(target), protocol, "container")
                        found.setdefault((container["Name"].lstrip("/"), port), []).append(swarm.task(node, container))
    return found


UNTESTED = "meshwork.swarm.untested-ports"
NO_LIMIT = "The inventory allows this client. If a role limits the port, repeat its swarm_published in the inventory"
MOST_ATTEMPTS = 3
SERVICES = {name: entry for name, entry in inventory.entries("services").items() if inventory.is_present(entry)}
WITH_PORTS = [name for name, entry in SERVICES.items() if entry.get("publish") is not None]
WITH_NETWORKS = [name for name, entry in SERVICES.items() if entry.get("networks") is not None or entry.get("endpoint_mode")]
STANDALONE = ports_of_containers()
CONTAINERS = [
    (node, str(entry["name"]), port)
    for node, settings in inventory.nodes().items()
    for entry in settings["containers"]
    for port in inventory.container_ports(entry)
]
DEFINED = [(name, port) for name in WITH_PORTS if inventory.has_tasks(SERVICES[name]) for port in defined_ports(name)]
DEFINED += [(name, port) for _node, name, port in CONTAINERS]
# the clients speak TCP and UDP, and need one number for all tasks
PUBLISHED = [(name, port) for name, port in dict.fromkeys(DEFINED + other_ports()) if port.published and port.protocol != "sctp"]
LIMITED = [(name, port) for name, port in PUBLISHED if any(inventory.limit(node, port) is not None for node in inventory.nodes())]


def test_the_services_and_stacks_of_the_inventory_exist() -> None:
    stacks = swarm.manager().check_output("docker stack ls --format '{{.Name}}'").split()
    wrong = []
    for kind, existing in [("service", list(swarm.services())), ("stack", stacks)]:
        for name, entry in inventory.entries(f"{kind}s").items():
            if inventory.is_present(entry) and name not in existing:
                wrong.append(f"the swarm has no {kind} {name}, but {entry['origin']} defines it")
            elif name in existing and not inventory.is_present(entry):
                wrong.append(f"{kind} {name} exists, but {entry['origin']} removes it")
    assert not wrong, "; ".join(wrong)


@pytest.mark.parametrize("service", WITH_PORTS)
def test_a_service_publishes_the_ports_of_the_inventory(service: str) -> None:
    found, defined = (
        {f"{port.published or 'any'}:{port.target}/{port.protocol} in {port.mode} mode" for port in ports}
        for ports in (ports_of_spec(swarm.service(service)), defined_ports(service))
    )
    assert found == defined, f"{service} publishes {listed(found)}, but {SERVICES[service]['origin']} has {listed(defined)}"


@pytest.mark.parametrize("service", WITH_NETWORKS)
def test_a_service_has_the_networks_of_the_inventory(service: str) -> None:
    entry = SERVICES[service]
    origin = entry["origin"]
    if entry.get("networks") is not None:
        found, defined = swarm.networks_of(service), inventory.networks(entry)
        assert found == defined, f"the networks of {service} are {listed(found)}, but {origin} has {listed(defined)}"
    if entry.get("endpoint_mode"):
        mode = swarm.service(service)["Spec"].get("EndpointSpec", {}).get("Mode") or "vip"
        assert mode == entry["endpoint_mode"], f"{service} has the endpoint mode {mode}, but {origin} has {entry['endpoint_mode']}"


def listed(names: set[str]) -> str:
    return ", ".join(sorted(names)) or "none"


@pytest.mark.parametrize(("service", "port"), PUBLISHED, ids=str)
def test_a_port_is_open_for_its_clients(service: str, port: Port) -> None:
    tasks = tasks_behind(service, port)
    if needs_listener(service, port, tasks[0]):
        assert listens(tasks[0], port), f"no program listens on port {port.target}. If that is intended, set the label {UNTESTED}"
    for node in nodes_with(port, tasks):
        for client in clients(node, port, allowed=True):
            assert reaches(client, address(client), node, port, tasks), f"{node} is closed for {client}. {NO_LIMIT}"
        for source in distant_sources(node, port):
            with (
                temporary(OUTSIDER, "address", f"{source}/32 dev lo"),
                temporary(node, "route", f"{source} via {address(OUTSIDER)}"),
            ):
                assert reaches(OUTSIDER, source, node, port, tasks), f"{node} is closed for {source}, which the inventory allows"


@pytest.mark.parametrize(("service", "port"), LIMITED, ids=str)
def test_a_limited_port_is_closed_for_others(service: str, port: Port) -> None:
    tasks = tasks_behind(service, port)
    # the routing mesh takes the tasks in turn, and one that does not answer looks like a closed port
    attempts = min(len(tasks), MOST_ATTEMPTS) if port.mode == "ingress" else 1
    for node in nodes_with(port, tasks):
        for client in clients(node, port, allowed=False) * attempts:
            assert not reaches(client, address(client), node, port, tasks), f"{node} is open for {client}"


def tasks_behind(service: str, port: Port) -> list[Task]:
    if port.mode == "container":
        tasks = STANDALONE.get((service, port), [])
        lacking = {node for node, *case in CONTAINERS if case == [service, port]} - {task.node for task in tasks}
        assert not lacking, f"no container {service} publishes port {port.published}/{port.protocol} on {listed(lacking)}"
        return tasks
    # the routing mesh also answers where host mode should
    assert port in ports_of(swarm.service(service)["Endpoint"]), (
        f"{service} does not publish port {port.published}/{port.protocol} to {port.target} in {port.mode} mode"
    )
    tasks = swarm.tasks(f"label=com.docker.swarm.service.name={service}")
    assert tasks, f"no task of {service} runs"
    return tasks


def needs_listener(service: str, port: Port, task: Task) -> bool:
    """A program opens the ports of a range, as for FTP, only while it uses them."""
    targets = {other.target for name, other in PUBLISHED if name == service}
    in_range = any(targets.issuperset(range(first, first + 3)) for first in range(port.target - 2, port.target + 1))
    labels = {**task.labels, **swarm.services().get(service, {}).get("Spec", {}).get("Labels", {})}
    untested = inventory.untested_ports(labels.get(UNTESTED, ""))
    return port.protocol == "tcp" and not in_range and untested.isdisjoint((port.published, port.target))


def listens(task: Task, port: Port) -> bool:
    return bool(host(task.node).check_output(f"{task.enter} ss --no-header --listening --tcp sport {port.target}"))


def nodes_with(port: Port, tasks: list[Task]) -> list[str]:
    """The routing mesh has a port on each node, and host mode only where a task runs."""
    return list(inventory.nodes()) if port.mode == "ingress" else [task.node for task in tasks]


def allowed_subnets(node: str, port: Port) -> list[IPv4Network | IPv6Network]:
    sources = inventory.limit(node, port)
    if sources is None:
        sources = [address(OUTSIDER), "peers"]
    if "peers" in sources:
        sources = [*sources, *map(address, inventory.nodes())]
    return [ip_network(source, strict=False) for source in sources if source != "peers"]


def clients(node: str, port: Port, allowed: bool) -> list[str]:
    """Choose among the outsider and one peer."""
    peers = [name for name in inventory.nodes() if name != node]
    subnets = allowed_subnets(node, port)
    return [name for name in [OUTSIDER, *peers[:1]] if any(ip_address(address(name)) in subnet for subnet in subnets) == allowed]


def distant_sources(node: str, port: Port) -> list[str]:
    """Return an address of each allowed subnet that is behind the router of the node. The outsider borrows it."""
    overlays = [ip_network(subnet) for network in swarm.networks() for subnet in swarm.subnets(network)]
    samples = [subnet[subnet.num_addresses // 2] for subnet in allowed_subnets(node, port) if subnet.version == 4]
    samples = [sample for sample in samples if not any(sample in overlay for overlay in overlays)]
    return [str(sample) for sample in samples if " via " in host(node).check_output(f"ip route get {sample}")]


def reaches(client: str, source: str, node: str, port: Port, tasks: list[Task]) -> bool:
    """A TCP server must accept the connection. For UDP, or if no program listens, the packet must arrive in a task."""
    if port.protocol == "tcp" and listens(tasks[0], port):
        return connects(client, source, address(node), port.published)
    # the routing mesh hides the client, and changes the port only inside of the task
    ingress = [subnet for name, network in swarm.networks().items() if network["Ingress"] for subnet in swarm.subnets(name)]
    seen_as, number = (ingress[0], port.published) if port.mode == "ingress" else (source, port.target)
    watch = f"{TCPDUMP} -i any src net {seen_as} and {port.protocol} dst port {number}"
    send = connects if port.protocol == "tcp" else send_udp
    with ExitStack() as stack:
        captures = [stack.enter_context(capture(task.node, f"{task.enter} {watch}")) for task in tasks]
        send(client, source, address(node), port.published)
    return any(captures)
