# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks that closed ports are closed: the kernel has the rules that the last run has stored, and these are those of the inventory."""

from collections.abc import Iterator, Sequence

from ....module_utils._diagnosis.evidence.cluster import GWBRIDGE, Cluster, HostState
from ....module_utils._diagnosis.evidence.read_own_rules import OwnRules
from ....module_utils._firewall.limits import is_enforced
from ....module_utils._firewall.rules import guard
from ....module_utils._firewall.rules.model import parse_published
from ..._members.hidden_clients import HiddenClients, hidden_clients
from ..._model.run import Run
from ..findings.cases import RULES, Case
from ..findings.model import HINT, NOT_CHECKED, Finding, Note, listed, observed, run_on, run_playbook
from .failed_units import OF_RULES, failure

RUN_THE_ROLE = "the playbook `site` with `--tags firewall`, or the role firewall"
APPLY_FIREWALL = run_playbook("site", "--tags", "firewall")


def own_rules(host: HostState) -> OwnRules:
    """Return this part of the evidence. It is empty in the evidence of older releases."""
    found: OwnRules = host.evidence.get("own_rules") or {}
    return found


def check_firewall(cluster: Cluster, run: Run) -> Iterator[Case]:
    """Compare each host with its variables. Raises SwarmError if the inventory is not valid."""
    for host in cluster.active:
        found = own_rules(host)
        if "backends" not in found:
            continue
        if found.get("unprotected") and found["can_mark"]:
            yield Case(_unprotected(host, found["unprotected"]), RULES, proven=True)
        options = run.site[host.name].options("firewall", "state", "persistent", "published", "block_others")
        if options.get("state") == "absent" or options.get("persistent") is False:
            continue
        if found["lost"] or found["fallback"]:
            yield Case(_lost(host, found), RULES, proven=True)
        stored = parse_published(found["published"])
        opened = [limit.subject for limit in parse_published(options.get("published") or ()) if not is_enforced(limit, stored)]
        if found["backends"] and options.get("block_others", True) and not found["blocks_others"]:
            opened.append("the ports of the swarm")
        if opened:
            yield Case(_open(host.name, opened), RULES, proven=True)
    for clients, hosts in _hidden_clients(cluster).items():
        if clients.is_whole:
            yield Case(_unanswered(clients, hosts), RULES, proven=True)


def firewall_notes(cluster: Cluster) -> Iterator[Note]:
    """Name the hosts whose rules were not read, those whose guard does not run, and ranges with clients that get no answer."""
    for clients, hosts in _hidden_clients(cluster).items():
        if not clients.is_whole:
            yield Note(HINT, listed(hosts), f"port {clients.port}", f"{clients.reason}. {clients.fix} if you have such clients")
    for host in cluster.active:
        found = own_rules(host)
        if "error" in found:
            yield Note(NOT_CHECKED, host.name, "firewall rules of the swarm", found["error"])
        elif found.get("guard_stopped") and not failure(host, guard.NAME):
            text = f"it does not run, so a reload of the firewall can end the encryption. Run `systemctl enable --now {guard.NAME}`"
            yield Note(HINT, host.name, guard.NAME, text)
        elif found.get("unprotected") and not found["can_mark"]:
            yield Note(HINT, host.name, guard.NAME, f"it has {guard.no_table(found['unprotected'])}. {guard.NO_MARKS_WARNING.rstrip('.')}")


def _hidden_clients(cluster: Cluster) -> dict[HiddenClients, list[str]]:
    """Return the clients in a subnet of Docker, each with the hosts whose firewall allows them."""
    on_ingress: set[tuple[int, str]] = set()
    for service in cluster.services:
        if any(port["mode"] == "ingress" for port in service["ports"]):
            on_ingress.update((port["published"], port["protocol"]) for port in service["ports"])
    found: dict[HiddenClients, list[str]] = {}
    for host in cluster.active:
        limits = parse_published(own_rules(host).get("published") or ())
        gwbridge = host.networks.get(GWBRIDGE, {}).get("subnets", ())
        ingress = [subnet for network in host.networks.values() if network["ingress"] for subnet in network["subnets"]]
        for clients in hidden_clients(limits, gwbridge, ingress, on_ingress):
            found.setdefault(clients, []).append(host.name)
    return found


def _unanswered(clients: HiddenClients, hosts: Sequence[str]) -> Finding:
    return Finding(
        id="F204",
        host="swarm",
        subject=f"clients {clients.source} of port {clients.port}",
        seen=clients.reason,
        expected="no client has an address in a subnet of Docker",
        cause="Docker sends the replies into its own network",
        impact=f"the connections of these clients to {listed(hosts)} time out",
        fix=clients.fix,
    )


def _lost(host: HostState, found: OwnRules) -> Finding:
    limited = [limit.subject for limit in parse_published(found["published"])]
    impact = f"any client can reach {', '.join(['the ports of the swarm', *limited])}, unless another rule blocks it"
    commands = APPLY_FIREWALL
    if found["fallback"]:
        impact = f"{guard.NAME} keeps the ports of the swarm and the limited ports closed, but the zones of firewalld may not apply"
    if "firewalld" in found["backends"]:
        commands = run_on(host.name, ("systemctl", "reload-or-restart", "firewalld")) + commands
    return Finding(
        id="F190",
        host=host.name,
        subject="firewall rules of the swarm",
        seen=f"the kernel lacks rules that the last run has created in {' and '.join(found['backends'])}",
        expected="the rules in force are those that load at boot",
        cause=failure(host, *OF_RULES) or observed("another program has removed them, or they did not load at boot"),
        impact=impact,
        fix="Let the role firewall restore them",
        commands=commands,
    )


def _open(host: str, ports: Sequence[str]) -> Finding:
    return Finding(
        id="F191",
        host=host,
        subject="limits of ports",
        seen=f"the firewall admits clients that the inventory does not list: {', '.join(ports)}",
        expected="the limits of swarm_published and firewall_block_others",
        cause="the role firewall has not run on this host with the current inventory",
        impact="these clients can connect",
        fix="Let the role firewall apply the limits",
        commands=APPLY_FIREWALL,
    )


def _unprotected(host: HostState, networks: Sequence[str]) -> Finding:
    return Finding(
        id="F210",
        host=host.name,
        subject=guard.NAME,
        seen=f"it has {guard.no_table(networks)}",
        expected="a table in each encrypted network with a container on this host",
        cause=failure(host, guard.NAME) or "the guard is stopped or older than this Engine, or it cannot reach the namespace",
        impact="a reload or flush of the firewall can cause cleartext",
        fix=guard.UNPROTECTED_FIX,
    )
