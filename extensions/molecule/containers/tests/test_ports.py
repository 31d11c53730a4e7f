# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each port is published in its mode, and only the sources of its limit reach it."""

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
STANDALONE = ports_of_containers()
# Docker also lists the ports of stacks and of roles
PUBLISHED = [(name, port) for name, service in swarm.services().items() for port in ports_of(service["Endpoint"])]
PUBLISHED += STANDALONE
LIMITED = [(name, port) for name, port in PUBLISHED if any(inventory.limit(node, port) is not None for node in inventory.nodes())]


def test_the_services_and_stacks_of_the_inventory_exist() -> None:
    stacks = swarm.manager().check_output("docker stack ls --format '{{.Name}}'").split()
    for kind, existing in [("services", list(swarm.services())), ("stacks", stacks)]:
        for name, entry in inventory.entries(kind).items():
            assert (name in existing) == inventory.is_present(entry)


@pytest.mark.parametrize("service", inventory.entries("services"))
def test_a_service_publishes_the_ports_of_the_inventory(service: str) -> None:
    entry = inventory.entries("services")[service]
    if not inventory.is_present(entry) or entry.get("publish") is None:
        pytest.skip("the inventory defines no ports")
    published = ports_of(swarm.services()[service]["Spec"].get("EndpointSpec", {}))
    # without quotes, YAML reads 2222:22 as a number in base 60
    unquoted = {str(port.published * 60 + port.target): f"{port.published}:{port.target}" for port in published if port.target < 60}
    written = [unquoted.get(str(item), item) for item in inventory.as_list(entry["publish"])]
    assert set(published) == {port for item in written for port in inventory.ports(item)}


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
    if port.protocol == "sctp" or not port.published:
        pytest.skip("the test needs a TCP or UDP port with one number for all tasks")
    if (service, port) in STANDALONE:
        return STANDALONE[service, port]
    desired = swarm.manager().check_output("docker service ps --format '{{.DesiredState}}' %s", service)
    if "Running" not in desired and "Ready" not in desired:
        entry = inventory.entries("services").get(service, {})
        is_job = "job" in str(entry.get("mode"))
        assert is_job or not int(entry.get("replicas") or 0), f"{service} lacks the replicas of the inventory. Run `molecule converge`"
        # a job ends, and without `replicas` in the inventory, the test cannot tell whether 0 is intended
        pytest.skip("Docker wants no task of this service now")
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
