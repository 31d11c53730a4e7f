# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans the bypass on one node: an idle container on the networks of the services, and the rules that send published ports through it.

    client -> mangle (swarm_published) -> nat: CHAIN, before Docker's rules -> FORWARD: DOCKER-USER, then ACCEPT
           -> the container on docker_gwbridge -> DNAT to the VIP and MASQUERADE -> Docker's load balancer of the overlay network

The container only keeps its network namespace open. Its image is empty, and it runs `sleep` of the host. So it needs no registry.
"""

from __future__ import annotations

import hashlib
from collections.abc import Sequence
from dataclasses import dataclass

from ..._base.core.engine_changes import EngineVersion
from ..._base.core.plan import Call, Plan, Problem, Step
from ..._base.core.table import Json
from ..._firewall.ruleset.docker_rules import published_ports
from ..._firewall.ruleset.iptables import from_iptables
from ..._services.endpoints.engines import CLOSES_OTHER_PORTS, includes
from .names import CHAIN, COMMENT, LABEL, NAME, TABLE

PROGRAM_FOLDERS = ("/bin", "/lib", "/lib64", "/usr")
IMPORT, FORWARD, RELEASE = "import", "forward", "release"
"""The actions of the steps that are not one call of the Engine."""


@dataclass(frozen=True)
class BypassRoute:
    """A published port, and the `vip` of its service on a `network`. Both are empty if the bypass cannot reach the service.

    `tasks` is the number of running tasks. A port that is not `fixed` was chosen by Docker, and can change.
    """

    service: str
    protocol: str
    published: int
    target: int
    network: str
    vip: str
    tasks: int
    fixed: bool


@dataclass(frozen=True)
class NodeBypass:
    """The bypass on a node. `started` is the start time of its container: empty if it is stopped, None if it does not exist.

    `nat` and `filter` are the tables as iptables-save prints them. `folders` are those of PROGRAM_FOLDERS that the host has.
    """

    image: bool = False
    started: str | None = None
    networks: frozenset[str] = frozenset()
    nat: str = ""
    filter: str = ""
    folders: tuple[str, ...] = ()
    nftables: bool = False


def plan_start(routes: Sequence[BypassRoute], found: NodeBypass) -> Plan[NodeBypass]:
    """Plan the start of the bypass. The ports move to the container in the last step, so a failure leaves them on the routing mesh."""
    if found.nftables:
        fix = "Set `ingress_bypass: false` to replace the ingress network with a gap"
        return Plan(found, found, problems=(Problem("bypass", "it needs iptables, and Docker uses its firewall backend nftables", fix),))
    steps = []
    if not found.image:
        steps.append(Step(IMPORT, f"image {NAME}", f"create the empty image {NAME}", import_call(NAME)))
    item = f"container {NAME}"
    if not found.started:
        if found.started is not None:
            steps += _remove_steps(found)
        steps.append(Step("create", item, f"create {item}", Call("POST", "/containers/create", {"name": NAME}, _container(found))))
        steps.append(Step("start", item, f"start {item}", Call("POST", f"/containers/{NAME}/start")))
    connected = found.networks if found.started else frozenset()
    for network in sorted({route.network for route in routes} - connected):
        call = Call("POST", f"/networks/{network}/connect", body={"Container": NAME})
        steps.append(Step("connect", item, f"connect {item} to network {network}", call))
    if steps or _comment(routes, found) not in found.nat:
        ports = ", ".join(f"{route.published}/{route.protocol}" for route in routes)
        steps.append(Step(FORWARD, "published ports", f"forward {ports or 'no ports'} through {item}", "iptables-restore"))
    return Plan(found, found, tuple(steps))


def plan_removal(found: NodeBypass) -> Plan[NodeBypass]:
    """Plan the removal of the bypass. The ports return to the routing mesh before the container goes."""
    steps = _remove_steps(found)
    if found.image:
        steps.append(Step("remove", f"image {NAME}", f"remove image {NAME}", Call("DELETE", f"/images/{NAME}")))
    return Plan(found, NodeBypass(), tuple(steps))


def _remove_steps(found: NodeBypass) -> list[Step]:
    steps = []
    if f":{CHAIN} " in found.nat or COMMENT in found.filter:
        steps.append(Step(RELEASE, "published ports", "return the published ports to the routing mesh", "iptables-restore"))
    if found.started is not None:
        call = Call("DELETE", f"/containers/{NAME}", {"force": "true"})
        steps.append(Step("remove", f"container {NAME}", f"remove container {NAME}", call))
    return steps


def import_call(name: str) -> Call:
    """Return the call that creates an image from an archive."""
    return Call("POST", "/images/create", {"fromSrc": "-", "repo": name, "tag": "latest"})


def _container(found: NodeBypass) -> Json:
    body = idle_container(NAME, NAME, found.folders, 2**31 - 1)
    return {**body, "Labels": {LABEL: "true"}, "HostConfig": {**body["HostConfig"], "Sysctls": {"net.ipv4.ip_forward": "1"}}}


def idle_container(image: str, network: str, folders: Sequence[str], seconds: int) -> Json:
    """Return a container that runs `sleep` from these folders of the host, without privileges."""
    host = {
        "NetworkMode": network,
        "Mounts": [{"Type": "bind", "Source": folder, "Target": folder, "ReadOnly": True} for folder in folders],
        "CapDrop": ["ALL"],
        "ReadonlyRootfs": True,
        "SecurityOpt": ["no-new-privileges"],
        "LogConfig": {"Type": "none"},
    }
    command = {"Cmd": ["sleep", str(seconds)], "User": "65534", "StopSignal": "SIGKILL"}
    return {"Image": image, **command, "HostConfig": host}


def _comment(routes: Sequence[BypassRoute], found: NodeBypass) -> str:
    """Return a comment that shows for which routes and which namespace the rules were written. Those of the host are the last ones."""
    written = [found.started, [(route.protocol, route.published, route.vip, route.target) for route in routes]]
    return f"{COMMENT} {hashlib.sha256(repr(written).encode()).hexdigest()[:12]}"


def container_rules(routes: Sequence[BypassRoute], address: str, interface: str) -> str:
    """Return the rules in the namespace of the container. It must not be a router between its networks.

    In an update of a single task, a node can learn of the stop before the start, and its load balancer refuses connections for a moment.
    Without this refusal, the client tries again after a second.
    """
    match = f"-i {interface} -d {address}"
    return _text(
        "*filter",
        ":FORWARD DROP [0:0]",
        "-F FORWARD",
        "-A FORWARD -p icmp -m icmp --icmp-type port-unreachable -m conntrack --ctproto tcp -j DROP",
        "-A FORWARD -m conntrack --ctstate DNAT -j ACCEPT",
        "COMMIT",
        "*nat",
        "-F PREROUTING",
        *(f"-A PREROUTING {match} {_port(route)} -j DNAT --to-destination {route.vip}:{route.target}" for route in routes),
        "-F POSTROUTING",
        f"-A POSTROUTING -m conntrack --ctorigdst {address} -j MASQUERADE",
        "COMMIT",
    )


def host_rules(routes: Sequence[BypassRoute], found: NodeBypass, address: str) -> str:
    """Return the changes that send the ports to the container. Rules of users in DOCKER-USER come first, as for the routing mesh."""
    comment = f'-m comment --comment "{_comment(routes, found)}"'
    others = [line for line in found.filter.splitlines() if line.startswith("-A FORWARD ") and COMMENT not in line]
    position = 1 + next((number for number, line in enumerate(others, 1) if line.endswith("-j DOCKER-USER")), 0)
    port_rules = [f"-A {CHAIN} {_port(route)} {comment} -j DNAT --to-destination {address}" for route in routes]
    jumps = [f"-I {hook} 1 -m addrtype --dst-type LOCAL {comment} -j {CHAIN}" for hook in ("PREROUTING", "OUTPUT")]
    return _text(
        "*filter",
        *_deletions(found.filter),
        f"-I FORWARD {position} -m conntrack --ctstate DNAT --ctreplsrc {address} {comment} -j ACCEPT",
        "COMMIT",
        "*nat",
        f":{CHAIN} - [0:0]",
        *_deletions(found.nat),
        *port_rules,
        *jumps,
        "COMMIT",
    )


def overtakes_chain(engine_version: str) -> bool:
    """Return whether an Engine moves its own jump to the top of the table nat whenever it publishes a port.

    The port then returns to the routing mesh before its load balancer exists (moby initIngressConfiguration).
    """
    return includes(CLOSES_OTHER_PORTS, EngineVersion.parse(engine_version))


def early_table(routes: Sequence[BypassRoute], address: str) -> str:
    """Return the input of nft that sends the ports to the container. Its priority is before that of iptables, and the first NAT counts."""
    lines = [f"add table ip {TABLE}", f"delete table ip {TABLE}", f"add table ip {TABLE}"]
    for hook in ("prerouting", "output"):
        lines.append(f"add chain ip {TABLE} {hook} {{ type nat hook {hook} priority -101; }}")
        for route in routes:
            lines.append(f"add rule ip {TABLE} {hook} fib daddr type local {route.protocol} dport {route.published} dnat to {address}")
    return _text(*lines)


def without_nat_rules(found: NodeBypass) -> str:
    """Return the changes that send new connections to the routing mesh again."""
    return _text("*nat", f":{CHAIN} - [0:0]", *_deletions(found.nat), f"-X {CHAIN}", "COMMIT")


def without_filter_rules(found: NodeBypass) -> str:
    """Return the changes that remove the last rule."""
    return _text("*filter", *_deletions(found.filter), "COMMIT")


def mesh_targets(nat: str) -> dict[tuple[str, int], str]:
    """Return the address to which Docker sends each published port, by protocol and port."""
    return {(protocol, port): rule.to.address for port, protocol, rule in published_ports(from_iptables(nat))}


def _deletions(table: str) -> list[str]:
    own = [line for line in table.splitlines() if line.startswith("-A ") and COMMENT in line]
    return ["-D" + line[2:] for line in own if not line.startswith(f"-A {CHAIN} ")]


def _port(route: BypassRoute) -> str:
    return f"-p {route.protocol} -m {route.protocol} --dport {route.published}"


def _text(*lines: str) -> str:
    return "".join(f"{line}\n" for line in lines)
