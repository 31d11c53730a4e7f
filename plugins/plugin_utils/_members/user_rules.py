# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which clients of published ports the user's own rules in the chain DOCKER-USER drop."""

import ipaddress
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace

from ...module_utils._base.core.table import Document
from ...module_utils._diagnosis.evidence.cluster import GWBRIDGE
from ...module_utils._firewall.rules.model import Published
from ...module_utils._firewall.ruleset.chain_walk import Way, walk_chain
from ...module_utils._firewall.ruleset.docker_rules import BRIDGES, USER_CHAIN
from ...module_utils._firewall.ruleset.iptables import from_iptables
from ...module_utils._firewall.ruleset.matches import Values, inside
from ...module_utils._firewall.ruleset.model import Ruleset
from ...module_utils._firewall.ruleset.packet import Packet
from ...module_utils._firewall.ruleset.walk import Outcome, translate

ANY_CLIENT = "192.0.2.1/32"
"""An address that no rule should name (RFC 5737)."""


@dataclass(frozen=True)
class Drop:
    """A rule that drops clients of `ports`. `sources` are those that swarm_published allows; none if it does not limit the ports."""

    rule: str
    ports: tuple[str, ...]
    sources: tuple[str, ...]

    def __str__(self) -> str:
        clients = f"{', '.join(self.sources)}, which swarm_published allows for" if self.sources else "outside clients of"
        return f"your own rule `{self.rule}` drops the IPv4 packets of {clients} {', '.join(self.ports)}"


def find_drops(saved: str, ports: Iterable[str], limits: Sequence[Published], addresses: Document) -> list[Drop]:
    """Return what the rules drop of the published `ports` ("8080/tcp"). `addresses` has the routes and interfaces of the host."""
    if not saved:
        return []
    ruleset = from_iptables(saved)
    # the members of the sets are not read, but a list of clients does not have every address
    lists = [match.ipset for rule in ruleset.select() for match in rule.on("source") if match.ipset]
    for_any_client = replace(ruleset, sets=dict.fromkeys(lists, Values(())))
    found: dict[tuple[str, tuple[str, ...]], list[str]] = {}
    for name in ports:
        number, _slash, protocol = name.partition("/")
        limit = next((limit for limit in limits if limit.protocol == protocol and int(number) in limit.ports), None)
        rules: dict[str, list[str]] = {}
        clients = limit.sources[4] if limit else (ANY_CLIENT,)
        for source in clients:
            rule = _denying_rule(ruleset if limit else for_any_client, Packet(protocol, int(number)), source, addresses)
            if rule:
                rules.setdefault(rule, []).append(source)
        for rule, sources in rules.items():
            found.setdefault((rule, tuple(sources) if limit else ()), []).append(name)
    return [Drop(rule, tuple(names), sources) for (rule, sources), names in found.items()]


def _denying_rule(ruleset: Ruleset, packet: Packet, source: str, addresses: Document) -> str:
    """Return the rule that drops the packet from an address in the middle of a subnet, "" if none does."""
    subnet = ipaddress.ip_network(source, strict=False)
    client = str(subnet[subnet.num_addresses // 2])
    routes = [route for route in addresses.get("routes", ()) if inside(client, route["subnet"])]
    route = max(routes, key=lambda route: ipaddress.ip_network(route["subnet"], strict=False).prefixlen, default={"interface": ""})
    own = next(iter(addresses.get("_interfaces", {}).get(route["interface"], ())), "")
    arriving = replace(packet, source=client, destination=own, incoming=route["interface"])
    translated = translate(ruleset, arriving, "PREROUTING").plain.packet
    container = translated.destination
    if not translated.original or not container:
        return ""
    bridges = (route["interface"] for route in addresses.get("routes", ()) if _is_bridge_of(route, container))
    forwarded = replace(translated, outgoing=next(bridges, GWBRIDGE), to_host=False)
    (user_chain,) = ruleset.find("filter", USER_CHAIN)
    return str(Outcome(walk_chain(ruleset, user_chain, [Way(forwarded)])).denied_by or "")


def _is_bridge_of(route: Document, container: str) -> bool:
    return route["interface"].startswith(BRIDGES) and bool(inside(container, route["subnet"]))
