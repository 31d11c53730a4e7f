# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The user's own rules in DOCKER-USER that drop clients of published ports. The nodes still reach these ports, so no request shows it."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from ....module_utils._diagnosis.evidence.cluster import Cluster, HostState
from ....module_utils._firewall.rules.model import parse_published
from ..._hosts.user_rules import Drop, find_drops
from ..findings.cases import RULES, Case
from ..findings.model import HINT, Finding, Note, listed
from .checks_firewall import own_rules


def check_user_rules(cluster: Cluster) -> Iterator[Case]:
    """Report rules that drop a source that swarm_published allows."""
    for drop, hosts in _drops(cluster).items():
        if not drop.sources:
            continue
        allowing = (
            f"iptables -I DOCKER-USER -s {','.join(drop.sources)} -m conntrack --ctorigdstport {drop.ports[0].partition('/')[0]} -j RETURN"
        )
        finding = Finding(
            id="F63",
            host=hosts[0] if len(hosts) == 1 else "swarm",
            subject=f"port {listed(drop.ports)}",
            seen=f"on {listed(hosts)}, {drop}",
            expected="the sources of swarm_published reach the port",
            cause="the packets must also pass the chain DOCKER-USER, which this collection does not change",
            impact="these clients get no answer",
            fix=f"Remove the sources from swarm_published, or allow them in the program that creates the rule, as `{allowing}` does",
        )
        yield Case(finding, RULES, proven=True)


def user_rule_hints(cluster: Cluster) -> Iterator[Note]:
    """Report rules that close a port for which the inventory names no clients. That is often their purpose."""
    for drop, hosts in _drops(cluster).items():
        if not drop.sources:
            yield Note(HINT, listed(hosts), "DOCKER-USER", str(drop))


def _drops(cluster: Cluster) -> dict[Drop, list[str]]:
    """Return the hosts of each drop."""
    found: dict[Drop, list[str]] = {}
    for host in cluster.active:
        limits = parse_published(own_rules(host).get("published") or ())
        for drop in find_drops(host.firewall.get("user_rules", ""), _ports(host), limits, host.evidence.get("addresses") or {}):
            found.setdefault(drop, []).append(host.name)
    return found


def _ports(host: HostState) -> Sequence[str]:
    """Return the forwarded ports. One that is closed for all clients has its finding from checks_hosts.py."""
    published = host.firewall.get("published") or {}
    return [port for port, found in published.items() if found["to"] and not found["denied"]]
