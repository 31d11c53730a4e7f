# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks of the load balancer that each node has for each overlay network: virtual IPs, firewall marks, IPVS and DNS records."""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Any

from ....module_utils._base.core.docker_names import INGRESS_SANDBOX
from ....module_utils._base.core.table import Document
from ....module_utils._base.core.values import overlap
from ....module_utils._cluster.membership.ports import GOSSIP_PORT
from ....module_utils._diagnosis.evidence.cluster import DEFAULT_ROUTE, MESH, WAITING_SECONDS, Cluster, HostState, addresses_of
from ....module_utils._diagnosis.evidence.namespaces import is_balancer_hidden
from ....module_utils._services.secrets.use import IN_PROGRESS
from ..findings.cases import BALANCER, INTERFACE, PATH, PORT, SIZE, UNDERLAY, Case
from ..findings.model import Arguments, Finding, Repair, observed
from ..findings.repairs import RESTART, RESTART_FIX, link_up, parameter, repair, rule_removal, text
from .checks_containers import link_to, missing_routes
from .checks_modes import unresolved_names

PARAMETERS: Mapping[str, tuple[str, str, str]] = {
    "ip_forward": ("1", "F28", "virtual IPs and published ports do not answer on this node"),
    "vs/conntrack": ("1", "F29", "connections to virtual IPs fail, since the kernel does not translate the addresses of replies"),
    "vs/expire_nodest_conn": ("1", "F29", "clients send to stopped tasks after an update"),
    "vs/expire_quiescent_template": ("1", "F29", "clients send to stopped tasks after an update"),
    "vs/conn_reuse_mode": ("0", "F29", "new connections to virtual IPs can wait for a second"),
}
"""Parameters with their value (moby, libnetwork/osl/sandbox_linux.go and service_linux.go), with the ID and the impact."""
STARTING_SECONDS = 120.0
"""For about a minute after its start, an Engine can know services that it has not added (seen with Engine 26.1)."""
UNHEALTHY_SECONDS = 600.0
type Deviation = tuple[str, tuple[Arguments, ...]]
"""What is wrong, and the commands that correct it."""
type Running = Mapping[tuple[str, str], bool]
"""The service and the address of each running task. False during an update: the task can have stopped since the manager was read."""


def check_balancers(cluster: Cluster) -> Iterator[Case]:
    """Check the load balancers of all hosts."""
    updating = {service["name"] for service in cluster.services if service["updating"] in IN_PROGRESS}
    running = {
        (task["service"], address): task["service"] not in updating
        for task in cluster.tasks
        if task["state"] == task["wanted"] == "running"
        for address in task["addresses"].values()
    }
    # an Engine without the name of a service lacks its load balancer, too. To add that would not restore the name
    changing = _changing(cluster).union(unresolved_names(cluster))
    ingress = any(network["ingress"] for network in cluster.networks)
    # a namespace that was not read is not missing
    for host in cluster.active:
        if host.evidence.get("unread_namespaces"):
            continue
        if _lacks_sandbox(host, ingress):
            yield _without_sandbox(host)
        for name, network in host.overlay_networks:
            found = host.balancer(network)
            if found is None:
                yield from _without_namespace(host, name, network)
                continue
            namespace, state = found
            yield from _parameters(host, name, namespace, state)
            yield from _denied(host, name, namespace, state)
            yield from _interfaces(host, name, network, namespace, state)
            if network["ingress"]:
                yield from _connection(host, name, network, namespace, state)
            if _has_unbound_service(network, state):
                yield from _unbound(host, name)
            elif state.get("ipvs") is not None or state.get("marks"):
                steady = {key: service for key, service in network["services"].items() if key not in changing}
                yield from _services(host, name, {**network, "services": steady}, namespace, state, running)


def _changing(cluster: Cluster) -> set[str]:
    """Return the services whose tasks start or end now, or become unhealthy. The Engines and kernels are read at different moments."""
    return {task["service"] for task in cluster.tasks if task["age"] < WAITING_SECONDS} | {
        task["service"] for task in cluster.tasks if task["age"] < UNHEALTHY_SECONDS and cluster.ending(task).get("failed_check")
    }


def check_dns(cluster: Cluster) -> Iterator[Case]:
    """Report addresses that only the DNS server of an Engine still has. Without a live manager, new tasks would look the same."""
    used = {address for task in cluster.tasks if task["wanted"] != "shutdown" for address in task["addresses"].values()}
    changing = _changing(cluster)
    if not cluster.live:
        return
    for host in cluster.active:
        known = {address for network in host.networks.values() for service in network["services"].values() for address in service["tasks"]}
        stale = [
            f"tasks.{record['service']} on network {record['network']} returns {address}"
            for record in host.evidence.get("dns") or ()
            for address in record["addresses"]
            if address not in used and address not in known and record["service"] not in changing
        ]
        if stale:
            finding = Finding(
                id="F49",
                host=host.name,
                subject="DNS server of the Engine",
                seen=f"{'; '.join(stale)}, where no task runs",
                expected="it returns only the addresses of running tasks",
                cause=observed("the Engine has kept the record of a task that has ended"),
                impact="containers on this node that connect to tasks directly, such as proxies, fail for a part of their connections",
                fix=RESTART_FIX,
                repair=RESTART,
            )
            yield Case(finding, BALANCER, frozenset((host.name,)))


def _has_unbound_service(network: Document, state: Document) -> bool:
    """Return whether the Engine has no firewall mark for a service. It then fails to list the services, or reports the mark 0 for IPVS."""
    services = network["services"].values() if state.get("ipvs") is not None else ()
    return bool(network.get("services_unknown")) or any(service["vip"] and service["tasks"] and not service["mark"] for service in services)


def _unbound(host: HostState, network: str) -> Iterator[Case]:
    if (host.evidence["units"].get("docker", {}).get("uptime") or STARTING_SECONDS) >= STARTING_SECONDS:
        seen, cause = "the Engine knows a service, but has not added it", observed("the Engine has no firewall mark for the service")
        yield _case(host, network, "F49", seen, "it has each service on the network", RESTART, cause=cause)


def _lacks_sandbox(host: HostState, swarm_has_ingress: bool) -> bool:
    """Return whether the ingress sandbox is missing, or not connected to both docker_gwbridge and the ingress network."""
    ingress = [network for network in host.networks.values() if network["ingress"]]
    if not (ingress or swarm_has_ingress):
        return False
    if host.sandbox is None:
        return not any(is_balancer_hidden(network, host.namespaces) for network in ingress)
    return sum(bool(link["addresses"]) for link in host.sandbox["links"].values()) < 2


def _without_namespace(host: HostState, name: str, network: Document) -> Iterator[Case]:
    """Report a load balancer that the API lists. If it is still connected, its traffic works, so mend restarts nothing."""
    if all(endpoint["name"] for endpoint in network["endpoints"].values()):
        return
    identity = "F54" if network["ingress"] else "F114"
    case = _case(host, name, identity, "its network namespace is missing", "the namespace exists", RESTART)
    if not is_balancer_hidden(network, host.namespaces):
        if not network["ingress"]:
            yield case
    elif any(map(host.balancer, host.networks.values())):
        # this Engine mounts its other load balancers
        seen = "its network namespace is not mounted"
        impact = "it still forwards connections, but Docker cannot add new tasks to it"
        yield replace(case, finding=replace(case.finding, seen=seen, impact=impact, repair=None))


def _case(host: HostState, network: str, identity: str, seen: str, expected: str, found: Repair | None, **texts: str) -> Case:
    finding = Finding(
        id=identity,
        host=host.name,
        subject=f"load balancer of network {network}",
        seen=seen,
        expected=expected,
        cause=texts.get("cause", observed("the load balancer is not as Docker creates it")),
        impact=texts.get("impact", f"services on network {network} do not answer at their virtual IPs for containers on this node"),
        fix=text(found, RESTART_FIX),
        repair=found or RESTART,
    )
    return Case(finding, BALANCER, frozenset((host.name,)), frozenset((network,)), frozenset((BALANCER, PATH, SIZE, PORT)))


def _without_sandbox(host: HostState) -> Case:
    finding = Finding(
        id="F54",
        host=host.name,
        subject="ingress sandbox",
        seen=f"the namespace {INGRESS_SANDBOX} is missing",
        expected="each node has it, for the routing mesh",
        cause="dockerd creates it only when it starts or gets an ingress network, and does not try again",
        impact="ports that services publish do not answer on this node",
        fix="Run the playbook site, or restart Docker on this node",
        repair=RESTART,
    )
    causes = frozenset((BALANCER, PATH, SIZE, PORT, INTERFACE))
    if holder := host.evidence.get("gossip_holder"):
        # neither a restart nor a new join helps before, and the join would leave the host outside of the swarm
        cause = f"{holder} uses port {GOSSIP_PORT}/tcp, so Docker cannot start the networks of the swarm"
        fix = "Stop this program, or give it another port. Then restart Docker on this node"
        finding, causes = replace(finding, cause=cause, fix=fix, repair=None), causes | UNDERLAY
    return Case(finding, BALANCER, frozenset((host.name,)), causes=causes, closes=(host.name, MESH))


def _parameters(host: HostState, network: str, namespace: str, state: Document) -> Iterator[Case]:
    found: Mapping[str, str] = state.get("parameters") or {}
    for name, (value, identity, impact) in PARAMETERS.items():
        # Docker sets the parameters of IPVS together with the first service in the namespace
        unused = name.startswith("vs/") and not state.get("ipvs")
        if found.get(name, value) != value and not unused:
            key = f"net/ipv4/{name}"
            change = parameter(key, value, found[name], namespace)
            cause = observed("the parameter has another value than Docker needs")
            yield _case(
                host,
                network,
                identity,
                f"{key.replace('/', '.')} is {found[name]} in {namespace}",
                value,
                change,
                cause=cause,
                impact=impact,
            )


def _denied(host: HostState, network: str, namespace: str, state: Document) -> Iterator[Case]:
    """Report rules that drop packets. Docker creates none in this namespace."""
    for rule in state.get("denied") or ():
        change = rule_removal(rule, namespace)
        yield _case(
            host,
            network,
            "F63",
            f"a rule in {namespace} drops packets: {rule}",
            "no such rule",
            change,
            cause=observed("the rule is none of Docker's"),
        )


def _interfaces(host: HostState, network: str, settings: Document, namespace: str, state: Document) -> Iterator[Case]:
    """Report interfaces that are missing or down, or that have lost the address of the load balancer or its route."""
    for name, link in state["links"].items():
        if not link["up"]:
            seen = f"interface {name} in {namespace} is down"
            yield _case(host, network, "F105", seen, "it is up", link_up(name, namespace))
            continue
        for subnet in missing_routes(state, name):
            change = repair(("ip", "route", "add", subnet, "dev", name), namespace=namespace)
            yield _case(host, network, "F49", f"{namespace} has no route to {subnet}", "it has one", change)
    for address, mac in (state.get("neighbors") or {}).items():
        seen, link = f"a permanent neighbor entry in {namespace} sends packets for {address} to {mac}", link_to(state, address)
        change = repair(("ip", "neighbor", "del", address, "dev", link), namespace=namespace)
        yield _case(host, network, "F49", seen, "the kernel finds the MAC addresses itself", change)
    for address, endpoint in settings["endpoints"].items():
        name = next((name for name, link in state["links"].items() if link["mac"] == endpoint["mac"]), "")
        if not name and not endpoint["name"]:
            case = _case(host, network, "F114", f"its interface is missing in {namespace}", "it has one", RESTART)
            yield replace(case, closes=(host.name, address))
        if name and not endpoint["name"] and address not in addresses_of(state["links"][name]):
            prefix = next((subnet for subnet in settings["subnets"] if overlap(f"{address}/32", subnet)), "/24").rpartition("/")[2]
            change = repair(("ip", "address", "add", f"{address}/{prefix}", "dev", name), namespace=namespace)
            yield _case(host, network, "F49", f"its address {address} is missing in {namespace}", "it has it", change)


def _connection(host: HostState, network: str, settings: Document, namespace: str, state: Document) -> Iterator[Case]:
    """Check the connection of the ingress sandbox to docker_gwbridge on the host."""
    impact = "ports that services publish do not answer on this node"
    gateway = next((address for address in addresses_of(host.links.get(host.gwbridge, {})) if ":" not in address), "")
    if gateway and DEFAULT_ROUTE not in state["routes"]:
        change = repair(("ip", "route", "add", "default", "via", gateway), namespace=namespace)
        yield _case(host, network, "F49", f"{namespace} has no default route", "one through docker_gwbridge", change, impact=impact)
    overlay = set(settings["endpoints"])
    legs = [link for link in state["links"].values() if not overlay.intersection(addresses_of(link))]
    bridge = host.links.get(host.gwbridge)
    for leg in legs:
        other = next(((name, link) for name, link in host.links.items() if link["kind"] == "veth" and link["index"] == leg["peer"]), None)
        if other is None or bridge is None:
            continue
        name, link = other
        if link["master"] != bridge["index"]:
            change = repair(("ip", "link", "set", "dev", name, "master", host.gwbridge))
        elif not link["up"]:
            change = link_up(name)
        else:
            continue
        seen = f"interface {name} of the ingress sandbox is {'down' if not link['up'] else 'not in docker_gwbridge'}"
        yield _case(host, network, "F105", seen, "it is up and in docker_gwbridge", change, impact=impact)


def _services(host: HostState, network: str, settings: Document, namespace: str, state: Document, running: Running) -> Iterator[Case]:
    """Compare the kernel with the services that the Engine of this host knows."""
    deviations = [
        deviation for name, service in settings["services"].items() for deviation in _service(name, service, settings, state, running)
    ]
    if state.get("marks") is not None and any(service["vip"] and service["tasks"] for service in settings["services"].values()):
        deviations += _translation(settings, state)
    if not deviations:
        return
    commands = tuple(dict.fromkeys(command for _seen, repair_commands in deviations for command in repair_commands))
    change = None if settings["direct_routing"] else repair(*commands, namespace=namespace)
    seen = "; ".join(dict.fromkeys(what for what, _commands in deviations))
    cause = observed("the kernel does not have what the Engine knows of the service")
    yield _case(host, network, "F49", seen, "IPVS sends connections to the running tasks only", change, cause=cause)


def _service(name: str, service: Document, settings: Document, state: Mapping[str, Any], running: Running) -> Iterator[Deviation]:
    vip, mark, tasks = service["vip"], str(service["mark"]), service["tasks"]
    if not vip or not tasks:
        return
    link = next(
        (name for name, interface in state["links"].items() if set(settings["endpoints"]).intersection(addresses_of(interface))), "eth0"
    )
    has_vip = any(vip in addresses_of(interface) for interface in state["links"].values())
    # the routing mesh marks packets by their port, and Engine 29.7 drops its virtual IP after a change of the ports
    if not has_vip and not settings["ingress"]:
        yield f"virtual IP {vip} of {name} is missing", (("ip", "address", "add", f"{vip}/32", "dev", link),)
    if state.get("marks") is not None and state["marks"].get(vip) != service["mark"]:
        rule = ("iptables", "-t", "mangle", "-A", "INPUT", "-d", f"{vip}/32", "-j", "MARK", "--set-mark", mark)
        yield f"no rule marks packets to {name}", (rule,)
    if state.get("ipvs") is None:
        return
    backends = state["ipvs"].get(mark)
    if backends is None:
        commands = (("ipvsadm", "-A", "-f", mark, "-s", "rr"), *(("ipvsadm", "-a", "-f", mark, "-r", task, "-m") for task in tasks))
        yield f"IPVS has no service for {name}", commands
        return
    for address in sorted(set(tasks) - set(backends)):
        yield f"IPVS sends nothing to task {address} of {name}", (("ipvsadm", "-a", "-f", mark, "-r", address, "-m"),)
    for address in sorted(task for task in tasks if running.get((name, task)) and backends.get(task) == 0):
        commands = (("ipvsadm", "-d", "-f", mark, "-r", address), ("ipvsadm", "-a", "-f", mark, "-r", address, "-m"))
        yield f"IPVS sends nothing to task {address} of {name}, since its weight is 0", commands
    # if the Engine has lost the record of a running task (F46), the kernel is right
    for address in sorted(
        backend for backend, weight in backends.items() if weight and backend not in tasks and (name, backend) not in running
    ):
        yield f"IPVS sends connections of {name} to {address}, where no task runs", (("ipvsadm", "-d", "-f", mark, "-r", address),)


def _translation(settings: Document, state: Document) -> Iterator[Deviation]:
    """Check the rules for the published ports, and the one that sends the replies of tasks through the load balancer."""
    mesh_services = settings["services"] if settings["ingress"] else {}
    for name, service in mesh_services.items():
        for port in service["ports"]:
            number = port.rpartition(" ")[2]
            marked = {key.partition("/")[0]: mark for key, mark in state["ports"].items()}
            if service["tasks"] and marked.get(number) != service["mark"]:
                mark = ("iptables", "-t", "mangle", "-A", "PREROUTING", "-p", "tcp", "--dport", number, "-j", "MARK", "--set-mark")
                yield f"no rule marks packets to port {number} of {name}", ((*mark, str(service["mark"])),)
    own = next((address for address, endpoint in settings["endpoints"].items() if not endpoint["name"]), "")
    for subnet in settings["subnets"]:
        if own and overlap(f"{own}/32", subnet) and not settings["direct_routing"] and subnet not in state["translated"]:
            rule = ("iptables", "-t", "nat", "-A", "POSTROUTING", "-d", subnet, "-m", "ipvs", "--ipvs", "-j", "SNAT", "--to-source", own)
            yield f"no rule translates the source address of packets to {subnet}", (rule,)
