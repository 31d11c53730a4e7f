# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks the Engine and the kernel for the bridges, the addresses and the published ports of this host."""

from __future__ import annotations

import re
import threading
from collections.abc import Iterator, Sequence
from contextlib import suppress

from ..._base.core.bridge_subnets import bridge_interface
from ..._base.core.commands import Command
from ..._base.core.docker_names import INGRESS_SANDBOX, PORT_HOLDERS, is_balancer
from ..._base.core.engine_changes import BINDS_MESH_PORTS, EngineVersion
from ..._base.core.errors import EngineError, SwarmError
from ..._base.core.table import Document
from ..._base.engine.balancers import find_balancer
from ..._base.engine.client import Engine
from ..._base.engine.plain import local_engine
from ..._base.kernel import host_network, netlink
from ..._base.kernel.namespaces import namespace_path
from ..._base.kernel.ports import listening, programs
from ..._base.system.host import Host
from ..._cluster.membership.ports import IPSEC_MARK
from ..ruleset.docker_rules import mesh_ports
from ..ruleset.iptables import from_iptables
from .facts import MESH, Binding, Bridge, Facts

ANSWER_SECONDS, LIST_SECONDS = 5.0, 1.0


class FactsReader:
    """A manager without a majority needs 20 s to list its networks. So a thread asks for that list, and the last one serves meanwhile."""

    def __init__(self, host: Host) -> None:
        self._host = host
        self._listed: Sequence[Document] = ()
        self._asking = threading.Thread(target=lambda: None)
        self._has_ingress_chain = True

    def read(self, uses_nftables: bool, mesh_rules: Sequence[str] = (), seconds: float = LIST_SECONDS) -> Facts:
        """Return the facts, or as many as the kernel has. `mesh_rules` are the ports with a rule of the routing mesh. Docker must run."""
        before, is_fresh = self._listed, not self._asking.is_alive()
        if is_fresh:
            self._asking = threading.Thread(target=self._list, daemon=True)
            self._asking.start()
            self._asking.join(seconds)
        is_complete, interfaces = is_fresh and self._listed is not before, host_network.interface_names()
        # a manager also lists the bridge networks of the swarm that this host does not have
        listed = [network for network in self._listed if bridge_interface(network) in interfaces]
        facts = Facts((), {bridge_interface(network): _bridge(network) for network in listed}, is_complete)
        with suppress(SwarmError), local_engine(ANSWER_SECONDS) as engine:
            self._has_ingress_chain = EngineVersion.parse(engine.get("/version")["Version"]) < BINDS_MESH_PORTS
            # A container that starts between these requests is unknown, and none has the ports of its earlier run.
            bindings = {
                each["Id"]: set(_bindings(each)) for each in engine.get("/containers/json") if each["State"] in ("running", "paused")
            }
            networks = list(_inspected(engine, listed))
            owners = dict(pair for network in networks for pair in _endpoints(network))
            if MESH in owners.values():
                bindings.update(self._read_mesh(uses_nftables))
            bridges = {bridge_interface(network): _bridge(network) for network in networks}
            facts = facts._replace(bridges=bridges, owners=owners, bindings=bindings, listening=set(listening()))
        if set(mesh_rules).intersection(facts.listening) - {binding.name for binding in facts.bindings.get(MESH, ())}:
            facts = facts._replace(taken={port for port, program in programs().items() if program not in PORT_HOLDERS})
        return facts._replace(interfaces=host_network.interface_names(), has_ingress_chain=self._has_ingress_chain, encrypts=_encrypts())

    def _list(self) -> None:
        with suppress(SwarmError), local_engine() as engine:
            self._listed = list(engine.get("/networks", {"filters": {"driver": ["bridge"]}}) or ())

    def _read_mesh(self, uses_nftables: bool) -> dict[str, set[Binding]]:
        """Return the ports in the namespace of the routing mesh, which no firewall tool of the host reaches."""
        program = ("nft", "list", "ruleset") if uses_nftables else ("iptables-save", "-t", "mangle")
        done = self._host.run(Command(("nsenter", f"--net={namespace_path(find_balancer(INGRESS_SANDBOX))}", *program)))
        if done.status:
            return {}
        if uses_nftables:
            ports = re.findall(r"(?<!\. )\b(tcp|udp|sctp) \. (\d+) \. ", done.output)
        else:
            ports = [(found.protocol, str(found.port)) for found in mesh_ports(from_iptables(done.output))]
        return {MESH: {Binding(protocol, "", number, number) for protocol, number in ports}}


def _encrypts() -> bool:
    with suppress(OSError):
        return any(policy["mark"] == IPSEC_MARK for policy in netlink.ipsec_policies())
    return False


def _inspected(engine: Engine, listed: Sequence[Document]) -> Iterator[Document]:
    for network in listed:
        try:
            yield engine.get(f"/networks/{network['Id']}")
        except EngineError as error:
            if error.status != 404:
                raise


def _bridge(network: Document) -> Bridge:
    values = (network.get("Options") or {}).values()
    subnets = [config["Subnet"] for config in (network.get("IPAM") or {}).get("Config") or () if config.get("Subnet")]
    return Bridge(network["Id"], subnets, {word for value in values for word in (value, *value.split(":"))})


def _endpoints(network: Document) -> Iterator[tuple[str, str]]:
    for key, endpoint in (network.get("Containers") or {}).items():
        for address in filter(None, (endpoint.get("IPv4Address"), endpoint.get("IPv6Address"))):
            yield address.partition("/")[0], MESH if is_balancer(key) else key


def _bindings(container: Document) -> Iterator[Binding]:
    for port in container.get("Ports") or ():
        # a port that is only exposed has no address
        if port.get("IP"):
            yield Binding(port["Type"], port["IP"], str(port.get("PublicPort") or ""), str(port["PrivatePort"]))
