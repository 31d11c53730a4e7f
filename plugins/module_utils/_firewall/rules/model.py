# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of the module `firewall`, and its rules independent of the backend."""

from __future__ import annotations

import ipaddress
import re
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from typing import Any, NamedTuple

from ..._base.core.errors import InvalidOption, OptionErrors, at, entry_at
from ..._cluster.membership.ports import DATA_PATH_PORT, GOSSIP_PORT, MANAGEMENT_PORT

FAMILIES = (4, 6)

OPTIONS: dict[str, Any] = {
    "state": {"type": "str", "choices": ["present", "absent", "confirmed"], "default": "present"},
    "backend": {"type": "str", "choices": ["auto", "firewalld", "ufw", "nftables", "iptables"], "default": "auto"},
    "role": {"type": "str", "choices": ["manager", "worker", "edge"]},
    "peers": {"type": "list", "elements": "str"},
    "exclusive": {"type": "bool", "default": True},
    "data_path_port": {"type": "int"},
    "encrypted": {"type": "bool"},
    "vrrp": {"type": "bool"},
    "start_firewalld": {"type": "bool", "default": False},
    "block_others": {"type": "bool", "default": True},
    "persistent": {"type": "bool", "default": True},
    "block_local_vxlan": {"type": "bool"},
    "confirm_within": {"type": "int", "default": 0},
    "published": {
        "type": "list",
        "elements": "dict",
        "options": {
            "port": {"type": "str", "required": True},
            "protocol": {"type": "str", "choices": ["tcp", "udp", "sctp"], "default": "tcp"},
            "sources": {"type": "list", "elements": "str", "required": True},
        },
    },
}
ESP = "ESP"
"""The subject of the rule for encrypted networks."""
INSIDE_IPSEC = " inside IPsec"
DATA_PATH = ("encryption", "data-path")
"""The purposes of the rules for the packets of containers."""
REPLIES = "replies from {} to peers"
PEERS = "peers"
"""The source that stands for the addresses of all peers."""
ANY_SOURCE = {4: "0.0.0.0/0", 6: "::/0"}


@dataclass(frozen=True)
class PeerRule:
    """Peers can reach this port or protocol.

    `port` is None for a protocol without ports. With `ipsec`, the rule matches only packets that IPsec has authenticated.
    """

    purpose: str
    protocol: str
    port: int | None
    description: str
    ipsec: bool = False

    @property
    def subject(self) -> str:
        """The port or protocol as users write it: "7946/udp"."""
        if self.port is None:
            return self.protocol.upper()
        return f"{self.port}/{self.protocol}" + (INSIDE_IPSEC if self.ipsec else "")

    def shown(self) -> dict[str, Any]:
        """Return the rule as a return value of the module."""
        return {
            "purpose": self.purpose,
            "protocol": self.protocol,
            "port": self.port,
            "ipsec": self.ipsec,
            "description": self.description,
        }


class Opening(NamedTuple):
    """This host can send the `subject` of a rule to an `address`, or else to all peers, and on an `interface`, or else on all."""

    subject: str
    address: str = ""
    interface: str = ""

    def entry(self, text: str) -> Entry:
        """Return the rule of a backend for this opening."""
        interface = f" on {self.interface}" if self.interface else ""
        return Entry(text, "allow", f"{self.subject} to {self.address or PEERS}{interface}", opening=self)


MANAGEMENT = PeerRule("management", "tcp", MANAGEMENT_PORT, "cluster management, on managers")
VRRP = PeerRule("floating", "vrrp", None, "floating addresses (keepalived)")


@dataclass(frozen=True)
class Published:
    """A published port, in the routing mesh or in host mode, and the only clients that can reach it.

    `sources` are subnets by address family (4 and 6), sorted by number. With `peers`, all peers can reach it, too.
    A range begins at `port`, and has `count` ports.
    """

    protocol: str
    port: int
    sources: Mapping[int, tuple[str, ...]]
    peers: bool = False
    count: int = 1

    @property
    def ports(self) -> range:
        return range(self.port, self.port + self.count)

    @property
    def subject(self) -> str:
        """The port as users write it: "8080/tcp"."""
        return f"{range_text(self.ports)}/{self.protocol}"

    @property
    def is_public(self) -> bool:
        """Whether the entry only says that the port is open on purpose. One that names only IPv4 closes it for IPv6."""
        return all(ANY_SOURCE[family] in self.sources[family] for family in FAMILIES)

    def covers(self, port: int, protocol: str) -> bool:
        """Return whether the limit applies to a port."""
        return protocol == self.protocol and port in self.ports

    def shown(self) -> dict[str, Any]:
        """Return the limit as an entry of the option `published`."""
        sources = [source for family in FAMILIES for source in self.sources[family]]
        if self.peers:
            sources.append(PEERS)
        return {"port": range_text(self.ports), "protocol": self.protocol, "sources": sources}


def port_range(value: object) -> range:
    """Return the ports of 8080, "8000-8009", or "8000:8009" as iptables writes it. The range is empty if the value is not valid."""
    found = re.fullmatch(r"([0-9]+)(?:[-:]([0-9]+))?", str(value).strip())
    if not found:
        return range(0)
    first, last = int(found[1]), int(found[2] or found[1])
    return range(first, last + 1) if first >= 1 and last <= 65535 else range(0)


def range_text(ports: range, separator: str = "-") -> str:
    """Return "8080" or "8000-8009"."""
    return str(ports[0]) if len(ports) == 1 else f"{ports[0]}{separator}{ports[-1]}"


@dataclass(frozen=True)
class Entry:
    """One rule in the syntax of a backend. Two entries are equal if their `text` is.

    `verb` is "allow", "loopback" (allow this host itself) or "block". It is empty for a rule that this module did not create.
    `subject` names the ports for users. A rule for a published port also has its `port`, and the `sources` that it allows.
    One for packets to the ports of the peers has its `opening`.
    """

    text: str
    verb: str = field(default="", compare=False)
    subject: str = field(default="", compare=False)
    port: tuple[range, str] | None = field(default=None, compare=False)
    sources: tuple[str, ...] = field(default=(), compare=False)
    opening: Opening | None = field(default=None, compare=False)


@dataclass(frozen=True)
class Layer:
    """The rules of this module for one address family, in force or at boot.

    `peers` are the members of the set of peers, `entries` the rules for the ports of the swarm, `published` those for published ports,
    `output` those for packets that this host sends. Each is None if its set or chain does not exist. `attached` is true if packets pass
    these rules. `removed` are the former peers. Only the files for the boot have them, so that a saved set cannot admit them again.
    """

    peers: tuple[str, ...] | None = None
    entries: tuple[Entry, ...] | None = None
    attached: bool = False
    published: tuple[Entry, ...] | None = None
    output: tuple[Entry, ...] | None = None
    removed: tuple[str, ...] = ()
    outgoing: tuple[Entry, ...] | None = None
    """The rules that let this host reach its peers. Only a host that filters its output has them."""

    @property
    def empty(self) -> bool:
        return self == Layer()


@dataclass(frozen=True)
class Desired:
    """The requested rules.

    `peers` are canonical addresses by address family (4 and 6), sorted by number. Only peers can reach the `restricted` ports. Only the
    kernel can send to the UDP port `kernel_only_port`; 0 allows all programs.
    """

    present: bool
    peers: Mapping[int, tuple[str, ...]] = field(default_factory=dict)
    rules: tuple[PeerRule, ...] = ()
    restricted: tuple[tuple[str, int], ...] = ()
    persistent: bool = True
    published: tuple[Published, ...] = ()
    confirm_within: int = 0
    kernel_only_port: int = 0
    opens_output: bool = False
    openings: tuple[Opening, ...] | None = None
    """What the outgoing rules allow. Without them, each port opens towards all peers."""

    @property
    def sent(self) -> tuple[PeerRule, ...]:
        """What this host sends to its peers. A worker connects to the managers, too."""
        rules = [rule for rule in self.rules if not rule.ipsec and rule != MANAGEMENT]
        is_node = any(rule.port for rule in rules)
        return (MANAGEMENT, *rules) if is_node else tuple(rules)

    def opened(self, family: int) -> list[tuple[PeerRule, Opening]]:
        """Return the outgoing rules of an address family. The data path has the most packets, so it comes first."""
        if self.openings is None:
            return [(rule, Opening(rule.subject)) for rule in self.sent]
        own = sorted({opening for opening in self.openings if opening.address in self.peers[family]})
        rules = sorted(self.sent, key=lambda rule: rule.purpose not in DATA_PATH)
        return [(rule, opening) for rule in rules for opening in own if opening.subject == rule.subject]

    @property
    def answered(self) -> tuple[PeerRule, ...]:
        """The ports from which this host replies to its peers."""
        return tuple(rule for rule in self.rules if rule.protocol == "tcp")

    @property
    def peer_count(self) -> str:
        """The number of peers: "1 peer", "3 peers"."""
        number = sum(len(addresses) for addresses in self.peers.values())
        return f"{number} peer" + ("" if number == 1 else "s")


def parse_firewall(options: Mapping[str, Any]) -> Desired:
    """Parse the requested rules from the options of the module. Raises InvalidOption."""
    if options["state"] == "absent":
        return Desired(present=False, peers={4: (), 6: ()})
    port = options["data_path_port"]
    if port is None:
        port = DATA_PATH_PORT
    if not 1024 <= port <= 49151:
        raise InvalidOption("data_path_port", "a port from 1024 to 49151, as for `docker swarm init --data-path-port`", port)
    if port == GOSSIP_PORT:
        raise InvalidOption("data_path_port", f"a port other than {GOSSIP_PORT}, which the nodes use to communicate", port)
    if (options.get("confirm_within") or 0) < 0:
        raise InvalidOption("confirm_within", "a number of seconds, or 0 to turn the rollback off", options["confirm_within"])
    role = options.get("role")
    if not role:
        raise InvalidOption("role", "manager or worker", role)
    node_rules = () if role == "edge" else swarm_rules(role == "manager", port, bool(options["encrypted"]))
    restricted = (("tcp", MANAGEMENT_PORT), ("tcp", GOSSIP_PORT), ("udp", port), ("udp", GOSSIP_PORT))
    rules = (*node_rules, VRRP) if options.get("vrrp") else tuple(node_rules)
    desired = Desired(
        present=True,
        peers=parse_peers(options.get("peers") or ()),
        rules=rules,
        restricted=restricted if options["block_others"] and node_rules else (),
        persistent=bool(options["persistent"]),
        published=parse_published(options.get("published") or ()),
        confirm_within=options.get("confirm_within") or 0,
        kernel_only_port=port if options.get("block_local_vxlan") else 0,
        opens_output=bool(options.get("opens_output")),
        openings=options.get("openings"),
    )
    _check_swarm_ports(desired)
    return desired


def _check_swarm_ports(desired: Desired) -> None:
    """Raise InvalidOption if a limit closes a port of the swarm for its nodes. Limits apply before the rules that allow the peers."""
    peers = [ipaddress.ip_address(peer) for addresses in desired.peers.values() for peer in addresses]
    for limit in desired.published:
        covered = [
            rule.subject for rule in desired.rules if rule.protocol == limit.protocol and rule.port in limit.ports and not rule.ipsec
        ]
        if limit.peers or not covered or len(peers) < 2:
            continue
        allowed = [any(peer in ipaddress.ip_network(source) for source in limit.sources[peer.version]) for peer in peers]
        # an entry for this very port can name only the network that carries it
        if not (any(allowed) if limit.count == 1 else all(allowed)):
            expected = f"ports other than {' and '.join(covered)}, on which the nodes must reach each other"
            raise InvalidOption("published", expected, limit.subject, f'Or add "{PEERS}" to the sources of this entry')


def parse_published(entries: Sequence[Mapping[str, Any]]) -> tuple[Published, ...]:
    """Parse the published ports, and sort them by number. Raises SwarmError for all entries that are not valid."""
    found: list[Published] = []
    taken: dict[str, bytearray] = defaultdict(lambda: bytearray(2**16))
    errors = OptionErrors()
    for index, entry in enumerate(entries):
        with errors.collect():
            limit = _parse_limit(entry_at("published", index), entry)
            ports, protocol = limit.ports, limit.protocol
            if shared := re.compile(b"\1+").search(taken[protocol], ports.start, ports.stop):
                where, subject = at(entry_at("published", index), "port"), f"{range_text(range(*shared.span()))}/{protocol}"
                raise InvalidOption(where, "each port only once", subject, "List all its sources in one entry")
            taken[protocol][ports.start : ports.stop] = b"\1" * len(ports)
            found.append(limit)
    errors.check()
    return tuple(sorted(found, key=lambda limit: (limit.port, limit.protocol)))


def _parse_limit(where: str, entry: Mapping[str, Any]) -> Published:
    ports = port_range(entry["port"])
    # "80:8080" is the syntax of `publish`, and would close all ports between the two
    if not ports or ":" in str(entry["port"]):
        raise InvalidOption(at(where, "port"), "a port from 1 to 65535, or a range such as 8000-8009", entry["port"])
    sources: dict[int, list[str]] = {family: [] for family in FAMILIES}
    for number, source in enumerate(entry["sources"]):
        if source != PEERS:
            subnet = _subnet(at(where, f"sources[{number}]"), source)
            sources[subnet.version].append(str(subnet.network_address) if subnet.num_addresses == 1 else str(subnet))
    ordered = {family: tuple(sorted(set(subnets), key=_subnet_number)) for family, subnets in sources.items()}
    return Published(entry.get("protocol") or "tcp", ports.start, ordered, PEERS in entry["sources"], len(ports))


def _subnet(item: str, source: str) -> ipaddress.IPv4Network | ipaddress.IPv6Network:
    try:
        return ipaddress.ip_network(str(source).strip())
    except ValueError as error:
        expected = f'an address, a subnet such as 10.0.0.0/24, or "{PEERS}" for all hosts of the cluster'
        raise InvalidOption(item, expected, source, str(error)) from None


def _subnet_number(subnet: str) -> tuple[int, int]:
    network = ipaddress.ip_network(subnet)
    return int(network.network_address), network.prefixlen


def parse_peers(values: Sequence[Any]) -> dict[int, tuple[str, ...]]:
    """Parse the peers into canonical addresses by address family. Raises InvalidOption."""
    if not values:
        raise InvalidOption("peers", "the addresses of all hosts of the cluster", list(values))
    found: dict[int, dict[int, str]] = {family: {} for family in FAMILIES}
    for index, value in enumerate(values):
        item, text = entry_at("peers", index), str(value).strip()
        try:
            address = ipaddress.ip_address(text)
        except ValueError:
            fix = "List each host with its own address" if "/" in text else "Firewalls do not resolve host names"
            raise InvalidOption(item, "one IPv4 or IPv6 address", value, fix) from None
        if address.is_loopback or address.is_multicast or address.is_unspecified or "%" in text:
            raise InvalidOption(item, "the address from which the host connects to the other hosts", value)
        found[address.version][int(address)] = str(address)
    return {family: in_order(list(addresses.values())) for family, addresses in found.items()}


def in_order(addresses: Sequence[str]) -> tuple[str, ...]:
    """Sort addresses by number. Other texts come first."""
    return tuple(sorted(addresses, key=_number))


def is_address(text: str) -> bool:
    """Return whether a member of a set is one address. Users can have added a subnet."""
    return _number(text)[0] >= 0


@lru_cache(maxsize=4096)
def _number(text: str) -> tuple[int, str]:
    try:
        return int(ipaddress.ip_address(text)), text
    except ValueError:
        return -1, text


def swarm_rules(manager: bool, data_path_port: int, encrypted: bool) -> tuple[PeerRule, ...]:
    """Return the ports that the other hosts must reach on this host (docs.docker.com, "Open protocols and ports between the hosts").

    Nodes connect to 2377/tcp only on managers. Encrypted overlay networks send ESP in transport mode. The decrypted packet passes the
    firewall again, as VXLAN with an IPsec policy.
    """
    rules = []
    if manager:
        rules.append(MANAGEMENT)
    rules += [
        PeerRule("gossip-tcp", "tcp", GOSSIP_PORT, "communication between nodes"),
        PeerRule("gossip-udp", "udp", GOSSIP_PORT, "communication between nodes"),
    ]
    if encrypted:
        rules += [
            PeerRule("encryption", "esp", None, "encrypted overlay networks"),
            PeerRule("data-path-ipsec", "udp", data_path_port, "encrypted overlay networks, after decryption", ipsec=True),
        ]
    rules.append(PeerRule("data-path", "udp", data_path_port, "overlay networks (VXLAN)"))
    return tuple(rules)
