# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks of the containers on overlay networks: their interfaces, their DNS server and the rules for their published ports."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from ipaddress import ip_interface

from ....module_utils._base.core.table import Document
from ....module_utils._base.core.values import overlap
from ....module_utils._diagnosis.evidence.cluster import DEFAULT_ROUTE, GWBRIDGE, SETTLED_SECONDS, Cluster, HostState, addresses_of
from ....module_utils._diagnosis.evidence.resolvers import EMBEDDED_DNS
from ....module_utils._networks.definitions.model import NODE_LOCAL
from ....module_utils._services.endpoints.taken_ports import OTHER_TARGET, REJECTS_SAME_PORT
from ....module_utils._services.spec.dead_ports import Cause
from ..findings.cases import BALANCER, INTERFACE, NAMES, PATH, PORT, SIZE, TASKS, Case
from ..findings.model import Arguments, Finding, Repair, observed, run_on
from ..findings.repairs import RESTART, RESTART_FIX, link_mtu, link_up, repair, text
from .checks_overlay import short_name
from .checks_published import dead_port_case
from .overlay_mtu import expected_mtu

NO_LINK: Document = {}
FILTERS = ("ingress", "clsact")


def check_containers(cluster: Cluster) -> Iterator[Case]:
    """Check the containers of all hosts."""
    published = {
        (service["name"], f"{port['published']}/{port['protocol']}"): port["target"]
        for service in cluster.services
        for port in service["ports"]
        if port["mode"] == "ingress" and port["published"]
    }
    connected = {task["id"]: task["addresses"] for task in cluster.tasks if task["wanted"] == "running"}
    for host in cluster.active:
        gateway = set(addresses_of(host.links.get(host.gwbridge, {})))
        for container in host.evidence["containers"]:
            # the swarm still sends requests to a paused task. A standalone container is the user's to pause
            if container["task"] and container["state"] in ("paused", "suspended"):
                yield _paused(host, container)
            if container["host_network"]:
                continue
            found = host.container_namespace(container)
            if found is not None:
                yield from _denials(host, container, found[1])
            # Docker can still be setting up a new container
            if host.now - (container["created"] - host.skew) < SETTLED_SECONDS:
                continue
            yield from _disconnected(host, container, connected.get(str(container["task"]).rpartition(".")[2], ()))
            if found is None:
                continue
            namespace, state = found
            yield from _addresses(host, container, namespace, state)
            yield from _rules(host, container, namespace, state, published)
            yield from _other_addresses(cluster, host, container, namespace, state)
            yield from _local(host, container, namespace, state)
            way_out = _way_out(host, container, namespace, state, sorted(address for address in gateway if ":" not in address))
            for case in (*_dns(host, container, state), *way_out):
                yield replace(case, causes=case.causes | {NAMES})


def _disconnected(host: HostState, container: Document, networks: Iterable[str]) -> Iterator[Case]:
    """Report networks of a task from which its container was disconnected (`docker network disconnect --force`)."""
    for network in sorted(set(networks) - set(container["networks"])):
        impact = f"the container does not work on network {network}"
        yield _case(host, container, "F107", f"it is not connected to network {network}", "it is connected", impact, None)


def _local(host: HostState, container: Document, namespace: str, state: Document) -> Iterator[Case]:
    """Check the loopback interface, and neighbors with a fixed MAC address, which Docker does not create."""
    if state.get("loopback") is False:
        impact = "the container does not resolve names, and its programs do not reach each other"
        yield _case(host, container, "F105", "its interface lo is down", "it is up", impact, link_up("lo", namespace))
    for address, mac in (state.get("neighbors") or {}).items():
        link = link_to(state, address)
        change = repair(("ip", "neighbor", "del", address, "dev", link), namespace=namespace) if link else None
        seen, impact = f"a permanent neighbor entry sends packets for {address} to {mac}", f"the container does not reach {address}"
        yield _case(host, container, "F107", seen, "the kernel finds the MAC addresses itself", impact, change)


def link_to(state: Document, address: str) -> str:
    """Return the interface whose subnet contains an address."""
    subnets = {str(ip_interface(own).network): name for name, link in state["links"].items() for own in link["addresses"]}
    return next((name for subnet, name in subnets.items() if overlap(f"{address}/32", subnet)), "")


def _way_out(host: HostState, container: Document, namespace: str, state: Document, gateway: Sequence[str]) -> Iterator[Case]:
    """Check the connection of a container to docker_gwbridge: its interfaces on both sides, and its default route."""
    subnets = host.networks.get(GWBRIDGE, {"subnets": ()})["subnets"]
    name = next((link_to(state, address) for address in gateway if any(overlap(f"{address}/32", subnet) for subnet in subnets)), "")
    if not name:
        return
    impact = "the container does not reach other networks, and its published ports do not answer"
    route = ("ip", "route", "replace", "default", "via", gateway[0])
    leg, default = state["links"][name], state["routes"].get(DEFAULT_ROUTE)
    if not leg["up"]:
        change = repair(("ip", "link", "set", "dev", name, "up"), route, namespace=namespace)
        yield _case(host, container, "F105", f"its interface {name} to {GWBRIDGE} is down", "it is up", impact, change)
        return
    yield from _connection(host, container, leg)
    used = [host.networks[network] for network in container["networks"] if network in host.networks]
    if any(network["driver"] in NODE_LOCAL and not network.get("internal") for network in used):
        # Docker prefers the gateway of such a network, also if it has none
        return
    if default is None:
        seen = "it has no default route"
    elif default not in gateway and any(overlap(f"{default}/32", str(ip_interface(own).network)) for own in _addresses_v4(state)):
        seen = f"its default route leads to {default}"
    else:
        return
    yield _case(host, container, "F107", seen, f"a default route through {GWBRIDGE}", impact, repair(route, namespace=namespace))


def _addresses_v4(state: Document) -> list[str]:
    return [own for link in state["links"].values() for own in link["addresses"] if ":" not in own]


def _connection(host: HostState, container: Document, leg: Document) -> Iterator[Case]:
    """Check the other end of this interface, on the host."""
    bridge = host.links.get(host.gwbridge)
    name = next((name for name, link in host.links.items() if link["kind"] == "veth" and link["index"] == leg["peer"]), "")
    if not name or bridge is None:
        return
    link = host.links[name]
    impact = "the container does not reach other networks, and its published ports do not answer"
    if link["master"] != bridge["index"]:
        change = repair(("ip", "link", "set", "dev", name, "master", host.gwbridge))
        yield _case(host, container, "F105", f"its interface {name} is not in {GWBRIDGE}", "it is in the bridge", impact, change)
    elif not link["up"]:
        yield _case(host, container, "F105", f"its interface {name} on the host is down", "it is up", impact, link_up(name))


def _other_addresses(cluster: Cluster, host: HostState, container: Document, namespace: str, state: Document) -> Iterator[Case]:
    """Report addresses that belong to another container on a network."""
    own = set(container["networks"].values())
    for network in container["networks"]:
        overlay = cluster.overlays.get((host.networks.get(network) or {"id": ""})["id"])
        if not overlay:
            continue
        for name, link in state["links"].items():
            for address in link["addresses"]:
                owner = overlay.by_address.get(address.partition("/")[0])
                if owner is None or owner.address in own:
                    continue
                change = repair(("ip", "address", "del", address, "dev", name), namespace=namespace)
                user = short_name(owner.container) or "the load balancer"
                seen, impact = f"it also has the address {owner.address} of {user} on {owner.host}", "connections reach the wrong container"
                yield _case(host, container, "F23", seen, "each address belongs to one container", impact, change)


def _case(host: HostState, container: Document, identity: str, seen: str, expected: str, impact: str, change: Repair | None) -> Case:
    advice = "Replace the container. The swarm starts a new task"
    command: Arguments = ("docker", "rm", "--force", container["id"])
    if not container["task"]:
        # nothing would create it again
        advice, command = "Restart the container", ("docker", "restart", container["id"])
    finding = Finding(
        id=identity,
        host=host.name,
        subject=f"container {short_name(container['name'])}",
        seen=seen,
        expected=expected,
        cause=observed("the container is not as Docker has started it"),
        impact=impact,
        fix=text(change, advice),
        commands=() if change else run_on(host.name, command),
        repair=change,
    )
    return Case(finding, INTERFACE, frozenset((host.name,)), causes=frozenset((PATH, SIZE, PORT)))


def _paused(host: HostState, container: Document) -> Case:
    impact = "its service sends a part of the requests to a container that does not answer"
    if container["state"] == "suspended":
        return _case(host, container, "F109", "its programs are stopped (SIGSTOP)", "they run", impact, None)
    change = repair(("docker", "unpause", container["id"]), undo=(("docker", "pause", container["id"]),))
    return _case(host, container, "F109", "it is paused", "it runs", impact, change)


def _addresses(host: HostState, container: Document, namespace: str, state: Document) -> Iterator[Case]:
    """Check the interface of the container on each overlay network."""
    for network, address in container["networks"].items():
        settings = host.networks.get(network)
        if not address or settings is None or settings["driver"] != "overlay":
            continue
        impact = f"the container does not work on network {network}"
        name, link = next(((name, link) for name, link in state["links"].items() if address in addresses_of(link)), ("", NO_LINK))
        mac = (settings["endpoints"].get(address) or {}).get("mac")
        mtu = expected_mtu(host, settings)
        if not name:
            name = next((name for name, link in state["links"].items() if link["mac"] == mac), "")
            prefix = next(iter(settings["subnets"]), "/24").rpartition("/")[2]
            change = repair(("ip", "address", "add", f"{address}/{prefix}", "dev", name), namespace=namespace) if name else None
            yield _case(host, container, "F107", f"its address {address} on network {network} is missing", "it has it", impact, change)
        elif not link["up"]:
            yield _case(host, container, "F105", f"its interface {name} is down", "it is up", impact, link_up(name, namespace))
        elif _ends_on_host(host, link):
            yield _cut_off(host, container, network)
        elif mac and link["mac"] != mac:
            change = repair(("ip", "link", "set", "dev", name, "address", mac), namespace=namespace)
            yield _case(host, container, "F35", f"{name} has the MAC address {link['mac']}", mac, impact, change)
        elif mtu and link["mtu"] != mtu:
            impact = f"large packets of the container on network {network} are lost"
            change = link_mtu(name, mtu, link["mtu"], namespace)
            yield _case(host, container, "F07", f"the MTU of {name} is {link['mtu']}", str(mtu), impact, change)
        else:
            for subnet in missing_routes(state, name):
                change = repair(("ip", "route", "add", subnet, "dev", name), namespace=namespace)
                yield _case(host, container, "F107", f"it has no route to its network {network}", f"a route to {subnet}", impact, change)


def _ends_on_host(host: HostState, link: Document) -> bool:
    """Docker moves the other ends back to the host when it removes the namespace of an overlay network."""
    ends = (link["peer"], link["index"])
    return not link["carrier"] and any((other["index"], other["peer"]) == ends for other in host.links.values())


def _cut_off(host: HostState, container: Document, network: str) -> Case:
    finding = Finding(
        id="F105",
        host=host.name,
        subject=f"container {short_name(container['name'])}",
        seen=f"Docker has removed the bridge of network {network} to which it was connected",
        expected="the bridge stays while a container uses it",
        cause="Engine 29 miscounts the containers of a network when one fails to start, for example at a port that is in use",
        impact=f"the container does not work on network {network}",
        fix=RESTART_FIX,
        repair=RESTART,
    )
    return Case(finding, INTERFACE, frozenset((host.name,)), causes=frozenset((BALANCER, PATH, SIZE, PORT)))


def missing_routes(state: Document, name: str) -> list[str]:
    """Return the IPv4 subnets of an interface to which its namespace has no route. The kernel adds them together with the addresses."""
    subnets = dict.fromkeys(str(ip_interface(own).network) for own in state["links"][name]["addresses"] if ":" not in own)
    return [subnet for subnet in subnets if not subnet.endswith("/32") and subnet not in state["routes"]]


def _denials(host: HostState, container: Document, state: Document) -> Iterator[Case]:
    """Report the rules that close published ports."""
    if state.get("rejected"):
        cause = Cause(REJECTS_SAME_PORT, OTHER_TARGET)
        yield dead_port_case(host.name, f"service {container['service']}", f"port {', '.join(state['rejected'])}", cause)
    for rule in state.get("denied") or ():
        seen, impact = f"a rule in its namespace drops packets: {rule}", "clients do not reach the container"
        yield _case(host, container, "F63", seen, "no such rule", impact, None)


def _dns(host: HostState, container: Document, state: Document) -> Iterator[Case]:
    """Check that the queries of a container reach the DNS server of dockerd."""
    servers = container.get("nameservers")
    if servers is not None and servers[:1] != [EMBEDDED_DNS]:
        seen = f"its /etc/resolv.conf has {', '.join(servers) or 'no nameserver'}"
        yield _case(host, container, "F107", seen, EMBEDDED_DNS, "the container does not resolve the names of services", None)
    if state.get("dns") is False:
        seen, impact = "no rule forwards its DNS queries to dockerd", "the container does not resolve the names of services"
        yield _case(host, container, "F107", seen, "queries to 127.0.0.11 reach the DNS server of dockerd", impact, None)


def _rules(host: HostState, container: Document, namespace: str, state: Document, published: dict[tuple[str, str], int]) -> Iterator[Case]:
    """Check the target of each port of the routing mesh."""
    address = next(
        (container["networks"][name] for name, network in host.networks.items() if network["ingress"] and name in container["networks"]), ""
    )
    if not address or "redirected" not in state:
        return
    for (service, port), target in published.items():
        if service != container["service"] or state["redirected"].get(port) == target:
            continue
        number, _slash, protocol = port.partition("/")
        rule = ("iptables", "-t", "nat", "-A", "PREROUTING", "-d", f"{address}/32", "-p", protocol, "--dport", number)
        change = repair((*rule, "-j", "REDIRECT", "--to-ports", str(target)), namespace=namespace)
        impact = f"a part of the connections to port {port} fails, on all nodes"
        yield _case(host, container, "F107", f"no rule forwards port {port} to its port {target}", "the rule exists", impact, change)


def check_shaping(cluster: Cluster) -> Iterator[Case]:
    """Report interfaces on which a queue delays or drops packets. The comparison of nodes shows the filters of tc."""
    for host in cluster.active:
        for namespace, state in (("", host.kernel), *host.namespaces.items()):
            for name, kind in state["shaped"].items():
                if kind in FILTERS:
                    continue
                change = repair(("tc", "qdisc", "del", "dev", name, "root"), namespace=namespace)
                finding = Finding(
                    id="F108",
                    host=host.name,
                    subject=f"interface {name}" + (f" in {namespace}" if namespace else ""),
                    seen=f"its queue ({kind}) delays or drops packets",
                    expected="a usual queue, such as fq_codel or noqueue",
                    cause=observed(f"the interface has the queue {kind}"),
                    impact="connections through this interface are slow, or fail",
                    fix=text(change, f"Run `tc qdisc del dev {name} root`"),
                    repair=change,
                )
                causes = frozenset((PATH, SIZE, TASKS, "connect", "gossip", "node", "esp"))
                yield Case(finding, INTERFACE, frozenset((host.name,)), causes=causes)
