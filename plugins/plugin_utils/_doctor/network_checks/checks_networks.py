# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks of the networks of the swarm against each other and against the addresses and MTUs of all hosts."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from ipaddress import ip_network

from ....module_utils._base.core.engine_changes import EngineVersion
from ....module_utils._base.core.table import Document
from ....module_utils._base.core.values import overlap
from ....module_utils._cluster.membership.leftovers import leftovers
from ....module_utils._diagnosis.evidence.cluster import SETTLED_SECONDS, Cluster, HostState
from ....module_utils._networks.definitions.address_plan import IPV6_HEADER
from ....module_utils._networks.definitions.model import container_mtu, underlay_mtu
from ....module_utils._networks.definitions.plan import FIRST_WITHOUT_SUBNETS
from ....module_utils._networks.definitions.pools import DefaultPools
from ....module_utils._operations.ingress.names import NAME as BYPASS
from ..findings.cases import BALANCER, CONNECT, ESP, EVERYTHING, NETWORK, NODE, PATH, PORT, RULES, SIZE, TASKS, Case
from ..findings.model import HINT, UNKNOWN, Finding, Note, observed
from ..findings.repairs import RESTART, RESTART_FIX
from .network_fixes import mtu_fix, subnet_fix

SWARM = "swarm"


def _case(finding: Finding, network: str, *causes: str) -> Case:
    return Case(finding, NETWORK, frozenset(), frozenset((network,)), frozenset(causes))


def check_allocation(cluster: Cluster) -> Iterator[Case]:
    """Report networks without a subnet or VNI, and those without free addresses. The API does not report why (moby/moby#34493)."""
    now = max((host.now for host in cluster.active), default=0.0)
    overlays = [network for network in cluster.networks if network["driver"] in ("", "overlay")]
    for network in overlays:
        name = network["name"]
        is_overdue = now - network["created"] > SETTLED_SECONDS
        if not _is_allocated(network) and (is_overdue or _logged_failure(network, cluster)):
            identity, cause, fix = _allocation_fault(network, overlays, cluster)
            seen, expected = "the swarm has not allocated a subnet or VNI", "it does so within seconds"
            impact = f"tasks on network {name} do not start"
            yield _case(Finding(identity, SWARM, f"network {name}", seen, expected, cause, impact, fix), name, TASKS, NETWORK)
        elif any(":" in subnet for subnet in network["subnets"]) and _leader_lacks_ipv6(cluster):
            yield _stranded(network)
    waiting = {task["service"] for task in cluster.tasks if task["wanted"] == "running" and task["state"] in ("new", "pending")}
    rejected = {task["service"] for task in cluster.tasks if "exhausted" in task["error"] or "available IP" in task["error"]}
    for network in overlays:
        if not network["subnets"] or network["capacity"]["free"] != 0:
            continue
        users = [service["name"] for service in cluster.services if network["name"] in service["networks"] or network["ingress"]]
        stuck = sorted((waiting | rejected).intersection(users))
        if stuck:
            finding = Finding(
                id="F19",
                host=SWARM,
                subject=f"network {network['name']}",
                seen=f"all {network['capacity']['size']} addresses of {', '.join(network['subnets'])} are in use",
                expected="free addresses for new tasks",
                cause="each service with a virtual IP, each task and each node on the network uses one address",
                impact=f"tasks of {', '.join(stuck)} do not start",
                fix=f"{subnet_fix(network, 'a larger subnet')}, or run fewer tasks",
            )
            yield _case(finding, network["name"], TASKS)


def _is_allocated(network: Document) -> bool:
    return bool(network["subnets"] and network["vnis"])


def _logged_failure(network: Document, cluster: Cluster) -> str:
    """Return what a manager has logged about the allocation of a network, as a cause. Empty while the allocation has not failed."""
    for host in cluster.active:
        logged = (host.evidence.get("allocation_errors") or {}).get(network["id"])
        if logged:
            return f'Docker on {host.name} reports "{logged}"'
    return ""


def _leader_lacks_ipv6(cluster: Cluster) -> bool:
    versions = [EngineVersion.parse(node.get("engine_version")) for node in cluster.nodes if node["leader"]]
    return any(version.major >= FIRST_WITHOUT_SUBNETS for version in versions)


def _stranded(network: Document) -> Case:
    """Report a network whose allocation now fails.

    The API still shows the subnets that an older leader allocated, and the running tasks work.
    """
    finding = Finding(
        id="F17",
        host=SWARM,
        subject=f"network {network['name']}",
        seen=f"it has the IPv6 subnet {', '.join(subnet for subnet in network['subnets'] if ':' in subnet)}",
        expected="",
        cause=f"the leader runs Docker {FIRST_WITHOUT_SUBNETS} or newer, which cannot allocate it (moby/moby#52469)",
        impact=f"new tasks on network {network['name']} do not start",
        fix="Move its services to a network without an IPv6 subnet, and remove this one",
    )
    return _case(finding, network["name"], TASKS)


def _allocation_fault(network: Document, others: Sequence[Document], cluster: Cluster) -> tuple[str, str, str]:
    """Return the ID, the cause and the fix."""
    for other in others:
        if other["id"] == network["id"]:
            continue
        if any(overlap(one, two) for one in network["subnets"] for two in other["subnets"]):
            return "F16", f"its subnet overlaps the one of network {other['name']}", "Remove it, and create it with another subnet"
        if set(network["vnis"]).intersection(other["vnis"]):
            return "F16", f"its VNI is in use by network {other['name']}", "Remove it, and create it without a VNI or with another one"
    pools = DefaultPools(tuple(cluster.swarm["pools"]), cluster.swarm["subnet_size"])
    if pools.size and not pools.free([subnet for other in others for subnet in other["subnets"]]):
        return (
            "F18",
            f"the default address pools ({pools}) are full",
            "Remove unused networks, or create it with a subnet outside of the pools",
        )
    logged = _logged_failure(network, cluster)
    if logged:
        return "F17", logged, f"Correct its definition, and remove it with `docker network rm {network['name']}`"
    return (
        "F17",
        f"{UNKNOWN}. Only the log of the leader has the reason, such as a subnet that overlaps one from the pools",
        f"Search the log of the leader for `Failed allocation for network {network['id']}`",
    )


def check_names(cluster: Cluster) -> Iterator[Case]:
    """Report duplicate networks, a missing ingress network, and IPv6 without a subnet."""
    for name, count in Counter(network["name"] for network in cluster.networks).items():
        if count > 1:
            ids = ", ".join(network["id"][:12] for network in cluster.networks if network["name"] == name)
            seen, impact = f"{count} networks have this name ({ids})", "services can use different networks, and do not reach each other"
            fix = "Remove the unused one by its ID: `docker network rm ID`"
            yield _case(Finding("F82", SWARM, f"network {name}", seen, "one network", "it was created twice", impact, fix), name, TASKS)
    yield from _ingress(cluster)


def ipv6_hints(cluster: Cluster) -> Iterator[Note]:
    """Name the networks whose IPv6 has no effect between nodes. They work with IPv4."""
    fix = "Recreate the network with an IPv6 subnet, or without IPv6"
    for network in cluster.networks:
        # the API shows no subnets at all until a network is allocated
        if network["ipv6"] and network["subnets"] and not any(":" in subnet for subnet in network["subnets"]):
            if _leader_lacks_ipv6(cluster):
                fix = "Recreate the network with `enable_ipv6: false`. The Engine of the leader cannot allocate IPv6 subnets"
            text = f"IPv6 is on without a subnet, so containers on different nodes reach each other only over IPv4. {fix}"
            yield Note(HINT, SWARM, f"network {network['name']}", text)


def _ingress(cluster: Cluster) -> Iterator[Case]:
    publishing = [service["name"] for service in cluster.services if any(port["mode"] == "ingress" for port in service["ports"])]
    ingress = [network["name"] for network in cluster.networks if network["ingress"]]
    if cluster.networks and len(ingress) != 1:
        if ingress:
            identity, seen = "F54", f"the swarm has {len(ingress)} ingress networks"
            cause = "another ingress network was created"
            fix = "Remove the one that no service uses, with `docker network rm` on a manager"
        else:
            identity, seen = "F52", "the swarm has no ingress network"
            cause = observed("the routing mesh needs an ingress network")
            fix = "Set `swarm_ingress` if the inventory lacks it, and run the playbook site with `--tags ingress`"
        impact = f"the published ports of {', '.join(publishing)} do not answer" if publishing else "services cannot publish ports"
        finding = Finding(
            id=identity,
            host=SWARM,
            subject="ingress network",
            seen=seen,
            expected="one",
            cause=cause,
            impact=impact,
            fix=fix,
        )
        yield Case(finding, NETWORK, causes=frozenset((TASKS, BALANCER, PORT, PATH, SIZE, "rules")))


def check_mtu(cluster: Cluster) -> Iterator[Case]:
    """Report networks whose packets are too large for the interfaces between the nodes."""
    known = {host.name: host.links[host.interface]["mtu"] for host in cluster.active if host.interface}
    if not known:
        return
    usual = Counter(known.values()).most_common(1)[0][0]
    listed = [(network["name"], network) for network in cluster.networks if network["driver"] == "overlay"]
    used = [(name, network) for host in cluster.active for name, network in host.overlay_networks]
    needed = {name: underlay_mtu(network["mtu"], network["encrypted"]) for name, network in used + listed if network["mtu"]}
    # a network that is too large for all hosts is its own problem
    largest = max((size for size in needed.values() if size <= usual), default=0)
    for host in cluster.active:
        mtu = known.get(host.name, largest)
        if mtu < largest:
            yield _smaller_card(host, mtu, usual, largest)
    # the plan accepts only an MTU that fits each host
    room = min(known[host.name] - (IPV6_HEADER if ":" in host.vtep else 0) for host in cluster.active if host.interface)
    networks = dict(used + listed)
    for name in sorted(name for name, size in needed.items() if size > usual):
        yield _larger_network(name, networks[name], usual, needed[name], room)


def _smaller_card(host: HostState, mtu: int, usual: int, needed: int) -> Case:
    finding = Finding(
        id="F07",
        host=host.name,
        subject=f"interface {host.interface}",
        seen=f"its MTU is {mtu}, but overlay networks send packets of up to {needed} bytes",
        expected=f"{usual}, as on the other nodes",
        cause="the interface of this host has another MTU",
        impact="large packets to and from this node are lost, so that connections hang",
        fix=f"Set the MTU of {host.interface} to {usual}, if its network supports that. Otherwise set a smaller `mtu` for the networks",
    )
    return Case(finding, NETWORK, frozenset((host.name,)), causes=frozenset((SIZE, PATH, ESP)))


def _larger_network(name: str, network: Document, usual: int, needed: int, room: int) -> Case:
    fits = container_mtu(room, network["encrypted"])
    finding = Finding(
        id="F07",
        host=SWARM,
        subject=f"network {name}",
        seen=f"it sends packets of up to {needed} bytes, but the MTU between the nodes is {usual}",
        expected=f"an MTU of {fits} or less",
        cause="Docker assumes an MTU of 1500 between the nodes",
        impact=f"large packets on network {name} are fragmented or lost, so that connections hang",
        fix=mtu_fix(network, fits),
    )
    # no problem of a host explains it, and hidden behind one, it would not explain the lost packets
    return replace(_case(finding, name, SIZE), proven=True)


def check_node_local_networks(cluster: Cluster) -> Iterator[Case]:
    """Report networks such as macvlan: each node assigns addresses from its own config-only network, so the ranges must differ."""
    for network in cluster.networks:
        if not network["config_from"]:
            continue
        ranges = [
            (host.name, own) for host in cluster.active for own in (host.networks.get(network["config_from"]) or {"ranges": ()})["ranges"]
        ]
        users = [service for service in cluster.services if network["name"] in service["networks"]]
        tasks = sum(service["replicas"] if service["mode"] == "replicated" else len(cluster.active) for service in users)
        if tasks <= 1 and not any(service["order"] == "start-first" for service in users):
            # the same single address on each host follows this task
            ranges = [(host, own) for host, own in ranges if ip_network(own, strict=False).num_addresses > 1]
        for index, (one, first) in enumerate(ranges):
            others = [other for other, second in ranges[index + 1 :] if other != one and overlap(first, second)]
            if others:
                finding = Finding(
                    id="F81",
                    host=SWARM,
                    subject=f"network {network['name']}",
                    seen=f"{one} and {', '.join(others)} assign addresses from the same range ({first})",
                    expected="each node has its own ip_range",
                    cause="the nodes do not know which addresses the others have assigned",
                    impact="containers on different nodes get the same address",
                    fix="Set a different `ip_range` for each host, and `replace: rolling`, in swarm_local_networks",
                )
                yield _case(finding, network["name"], TASKS)
                break


def check_duplicate_names(cluster: Cluster) -> Iterator[Case]:
    """Report local networks with the name of another network."""
    for host in cluster.active:
        for key in host.networks:
            name, _space, identity = key.partition(" (")
            if identity:
                fix = f"Run `docker network rm {identity.rstrip(')')}` on this host, if no container uses it"
                seen, cause = (
                    f"the host has another network with this name ({identity.rstrip(')')})",
                    "a local network was created with the same name",
                )
                impact = "containers can be connected to the wrong network"
                yield _case(Finding("F82", host.name, f"network {name}", seen, "one network", cause, impact, fix), name, TASKS)


def check_bypass(cluster: Cluster) -> Iterator[Case]:
    """Report the temporary network and containers that carry the published ports while `site` replaces the ingress network."""
    hosts = [host.name for host in cluster.active if any(container["name"] == BYPASS for container in host.evidence["containers"])]
    if hosts or any(network["name"] == BYPASS for network in cluster.networks):
        finding = Finding(
            id="F123",
            host=SWARM,
            subject="ingress network",
            seen=f"the temporary {'container' if hosts else 'network'} {BYPASS} exists",
            expected="the routing mesh forwards the published ports",
            cause="a replacement of the ingress network is running, or was interrupted",
            impact="a temporary container on each node forwards the published ports until Docker restarts there",
            fix="Run the playbook site with `--tags ingress -e ingress_replace=in_use`, which completes the replacement",
        )
        # a restart of Docker would stop the only way to these ports
        yield Case(finding, NETWORK, causes=frozenset((NETWORK, BALANCER, PORT, RULES)))


def check_leftovers(cluster: Cluster) -> Iterator[Case]:
    """Report hosts that have kept containers or networks of an earlier swarm."""
    held = {host.name: (host.evidence.get("host") or {}).get("_held") for host in cluster.hosts}
    for host in cluster.hosts:
        kept = leftovers(held[host.name], held.get(cluster.live))
        if not kept:
            continue
        finding = Finding(
            id="F117",
            host=host.name,
            subject="leftovers of an earlier swarm",
            seen=f"Docker still has {kept}",
            expected="only networks and tasks of the current swarm",
            cause="the host has left a swarm that did not work, or the swarm was restored from a backup that is older than a network",
            impact="tasks on networks with the same names do not start on this host",
            fix=RESTART_FIX if host.active else "Run the playbook site, which restarts Docker before the host joins",
            repair=RESTART if host.active else None,
        )
        yield Case(finding, NETWORK, frozenset((host.name,)), causes=EVERYTHING - {NODE, CONNECT, NETWORK})
