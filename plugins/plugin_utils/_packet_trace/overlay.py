# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The hops of a packet on an overlay network: the load balancer, the bridge, VXLAN and IPsec."""

from collections.abc import Iterable, Iterator

from ...module_utils._base.core.overlay_links import vxlan_of
from ...module_utils._base.core.table import Document
from ...module_utils._base.core.wording import list_names
from ...module_utils._diagnosis.evidence.cluster import Cluster, HostState
from ...module_utils._diagnosis.evidence.namespaces import bridge_of, bridges_of
from .._doctor.findings.cases import BALANCER, FORWARDING, INTERFACE, PATH, SIZE, TUNNEL
from .._doctor.findings.repairs import RESTART_FIX
from .._doctor.host_checks.checks_hosts import arrives
from .model import Hop, Steps, ends, ends_without, follow

SHOWN = 4


def listed(values: Iterable[object]) -> str:
    """Return the first values, and the number of the others."""
    return list_names([str(value) for value in values], SHOWN)


def balance(host: HostState, name: str, service: Document, to: str, mark: int | None) -> Steps[list[str]]:
    """Trace the load balancer of a network on a host. Return the backends to which IPVS sends new connections.

    `mark` is the firewall mark that the rules set on packets `to` the VIP or the published port. None if they set none.
    """
    found = host.balancer(host.networks[name])
    if found is None:
        what = "the ingress sandbox" if host.networks[name]["ingress"] else f"the load balancer of network {name}"
        yield ends_without(host, "balancer", what, BALANCER, name)
        return []
    namespace, state = found
    for problem in _balancer_problems(state):
        yield ends(host.name, "balancer", f"{problem} in {namespace}", BALANCER, RESTART_FIX, network=name)
    if state.get("nftables"):
        yield Hop(host.name, "balancer", f"{namespace} chooses a task for packets to {to} with nftables")
        return list(service["tasks"])
    if mark is None and state.get("marks") is not None:
        yield ends(host.name, "balancer", f"no rule in {namespace} marks packets to {to}", BALANCER, RESTART_FIX, network=name)
    mark = mark or service["mark"]
    yield Hop(host.name, "balancer", f"{namespace} marks packets to {to} with {mark}")
    if state.get("ipvs") is None:
        return list(service["tasks"])
    backends = state["ipvs"].get(str(mark))
    active = [address for address, weight in (backends or {}).items() if weight]
    if not active:
        seen = f"mark {mark} has no {'service' if backends is None else 'backend'} in {namespace}"
        yield ends(host.name, "IPVS", seen, BALANCER, RESTART_FIX, network=name)
    yield Hop(host.name, "IPVS", f"mark {mark} has {'the backends' if len(active) > 1 else 'one backend'}: {listed(active)}")
    if state.get("translated"):
        earlier = "".join(f", unless the earlier rule `{rule}` applies" for rule in state.get("before_snat") or ())
        yield Hop(host.name, "SNAT", f"{namespace} makes itself the source, so that it gets the reply{earlier}")
    return active


def _balancer_problems(state: Document) -> Iterator[str]:
    """Yield what prevents all connections through a load balancer."""
    for name, link in state["links"].items():
        if not link["up"]:
            yield f"interface {name} is down"
    if (state.get("parameters") or {}).get("ip_forward", "1") != "1":
        yield "net.ipv4.ip_forward is 0"
    for rule in state.get("denied") or ():
        yield f"the rule `{rule}` drops packets"


def deliver(cluster: Cluster, host: HostState, name: str, address: str, origin: str) -> Steps[str]:
    """Trace the path from a host to an address on an overlay network. `origin` is the source address, which the replies must reach.

    Returns the host with the address: "" if it is not in the play.
    """
    overlay = cluster.overlays.get(host.networks[name]["id"])
    endpoint = overlay.by_address.get(address) if overlay else None
    owner = endpoint.host if endpoint else ""
    if owner == host.name:
        yield Hop(host.name, "bridge", f"{address} is on this host, on {_bridge(host, name)} of network {name}")
        return owner
    if not owner and not any(address in service["tasks"] for service in host.networks[name]["services"].values()):
        yield ends(host.name, "IPVS", f"no running task has the address {address}", BALANCER, RESTART_FIX, network=name)
    vtep = yield from _forward(host, owner, name, address)
    other = cluster.by_address.get(vtep)
    if other is None:
        yield Hop(host.name, "route", f"{vtep} is not in this play, so the trace ends here")
        return ""
    yield from _tunnel(cluster, host, other, name)
    if owner != other.name:
        seen = f"no container on this host has the address {address}"
        yield ends(other.name, "VXLAN", seen, FORWARDING, RESTART_FIX, other=host.name, network=name)
    namespace, vxlan = _vxlan(other, name)
    yield Hop(
        other.name, "VXLAN", f"the packet arrives on {_bridge(other, name)} of network {name}", counter=f"{namespace}/{vxlan}/received"
    )
    back, _vtep = follow(_reply(cluster, other, host, name, origin))
    # the hops of a reply are those of the packet in the other direction, so only their end is shown
    yield back[-1] if back[-1].symptom else Hop(other.name, "reply", f"{origin} is behind VTEP {host.vtep}")
    yield from _measured(host, other, name)
    return owner


def _reply(cluster: Cluster, sender: HostState, receiver: HostState, name: str, origin: str) -> Steps[None]:
    yield from _forward(sender, receiver.name, name, origin)
    yield from _tunnel(cluster, sender, receiver, name)


def _vxlan(host: HostState, name: str) -> tuple[str, str]:
    """Return the namespace of a network on a host, and its VXLAN interface. Empty if they are missing."""
    found = host.network_namespace(host.networks[name]) if name in host.networks else None
    if found is None:
        return "", ""
    return found[0], vxlan_of(found[1]["links"])


def _bridge(host: HostState, name: str) -> str:
    namespace, vxlan = _vxlan(host, name)
    bridge = bridge_of(host.namespaces[namespace]["links"], vxlan) if namespace else ""
    return f"bridge {bridge}" if bridge else "the bridge"


def _forward(host: HostState, owner: str, name: str, address: str) -> Steps[str]:
    """Trace the neighbor and the forwarding entry (FDB) of an address on another host. Return its VTEP."""
    namespace, vxlan = _vxlan(host, name)
    if not namespace:
        yield ends_without(host, "bridge", f"the namespace of network {name}", INTERFACE, name)
    state = host.namespaces[namespace]
    links = state["links"]
    if not vxlan or not links[vxlan]["up"] or links[vxlan]["master"] not in bridges_of(links):
        seen = f"{vxlan or 'the VXLAN interface'} in {namespace} is missing, down or not in {bridge_of(links, vxlan) or 'a bridge'}"
        yield ends(host.name, "bridge", seen, INTERFACE, RESTART_FIX, network=name)
        return ""
    mac = state["neighbors"].get(address, "")
    if not mac:
        yield ends(host.name, "neighbor", f"no entry for {address} in {namespace}", FORWARDING, RESTART_FIX, other=owner, network=name)
    yield Hop(host.name, "neighbor", f"{address} has the MAC address {mac}")
    vtep = state["forwarding"].get(mac, "")
    if not vtep:
        yield ends(host.name, "FDB", f"no entry for {mac} in {namespace}", FORWARDING, RESTART_FIX, other=owner, network=name)
    seen = f"{mac} is behind VTEP {vtep}, with VNI {links[vxlan]['vni']}"
    yield Hop(host.name, "FDB", seen, counter=f"{namespace}/{vxlan}/sent")
    return str(vtep)


def _tunnel(cluster: Cluster, host: HostState, other: HostState, name: str) -> Steps[None]:
    """Trace the path of a VXLAN packet to another host, with IPsec for encrypted networks."""
    encrypted = host.networks[name]["encrypted"]
    if encrypted:
        yield from _encrypt(host, other, name)
    found = (host.evidence.get("reach") or {}).get(other.vtep)
    if found and found["error"]:
        yield ends(host.name, "route", f"no route to {other.vtep}: {found['error']}", PATH, other=other.name, network=name)
    if found:
        interface = (found.get("route") or {}).get("interface") or host.interface
        yield Hop(host.name, "route", f"{other.vtep} through {interface}, from {found['source']}, MTU {found['mtu']}")
    vxlan = f"{cluster.data_path_port}/udp"
    ports = ("esp", f"{vxlan} after decryption") if encrypted else (vxlan,)
    for here, peer, direction in ((host, other, "out"), (other, host, "in")):
        for denied in here.firewall.get("denied") or ():
            applies = denied["port"] in ports and denied["direction"] == direction and peer.vtep in denied["peers"]
            is_certain = not (denied["partial"] or denied.get("uncertain"))
            if applies and is_certain and not arrives(cluster, here, peer.vtep, denied):
                seen = f"{denied['port']} is closed: {denied['rule']}"
                yield ends(here.name, "firewall", seen, PATH, "Open the port between the nodes", other=peer.name, network=name)


def _encrypt(host: HostState, other: HostState, name: str) -> Steps[None]:
    """Trace the policy and the states (security associations) that encrypt a packet on one host, and decrypt it on the other one."""
    found, accepted = (node.kernel.get("ipsec") or {"states": (), "policies": ()} for node in (host, other))
    spi = next((policy["spi"] for policy in found["policies"] if policy["to"] == other.vtep), None)
    rules = host.firewall.get("encryption") or {}
    problem = ""
    if spi is None:
        problem = f"no policy for packets to {other.vtep}"
    elif not any(state["spi"] == spi and state["to"] == other.vtep for state in found["states"]):
        problem = f"no state for packets to {other.vtep} with SPI {spi:#x}"
    elif any(not rules.get(str(vni), {"marked": True})["marked"] for vni in host.networks[name]["vnis"]):
        problem = f"no rule marks the packets of network {name}, so they leave unencrypted"
    if problem or spi is None:
        yield ends(host.name, "IPsec", problem, TUNNEL, RESTART_FIX, other=other.name, network=name)
        return
    yield Hop(host.name, "IPsec", f"packets to {other.vtep} are encrypted with SPI {spi:#x}", counter=f"ipsec/{spi:#x}")
    if not any(state["spi"] == spi and state["from"] == host.vtep for state in accepted["states"]):
        seen = f"no state for packets from {host.vtep} with SPI {spi:#x}"
        yield ends(other.name, "IPsec", seen, TUNNEL, RESTART_FIX, other=host.name, network=name)


def _measured(host: HostState, other: HostState, name: str) -> Steps[None]:
    """Yield the pings over the network that the hosts sent while they were read. They show what no state of a host shows."""
    for ping in host.evidence.get("pings") or ():
        if ping["network"] != name or ping["vtep"] != other.vtep:
            continue
        if not ping["full"]:
            seen = f"no reply from {other.name} to {'packets of full size' if ping['small'] else 'pings'} over network {name}"
            yield ends(host.name, "ping", seen, SIZE if ping["small"] else PATH, other=other.name, network=name)
        yield Hop(host.name, "ping", f"{other.name} answers over network {name}, also packets of full size")
