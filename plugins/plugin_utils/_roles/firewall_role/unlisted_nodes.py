# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a run says about the nodes that the inventory lacks. It cannot change their firewalls, and all others admit them."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ....module_utils._base.core.table import Document
from ....module_utils._base.core.values import host_part
from ....module_utils._base.core.wording import list_names
from ....module_utils._cluster.nodes.model import WINDOWS
from ....module_utils._cluster.nodes.stale import own_address, without_stale
from ....module_utils._firewall.rules.model import parse_published
from ..._model.node_names import node_names
from ..._model.run import Run
from ..._model.tasks import next_command
from ..services_role.ports import ports_of, swarm_ports
from .absent_nodes import is_down, opening_on
from .limits import cut_to, requested_limits
from .missed_ports import listed_services


class Unlisted(NamedTuple):
    """The hostnames of the nodes, the `warnings` of a plan, and for its last lines the `open_ports` and the commands for `removals`.

    A ready node is among the `faults` if it serves a limited port, or can send cleartext.
    """

    names: Sequence[str] = ()
    warnings: Sequence[str] = ()
    open_ports: Sequence[str] = ()
    removals: Sequence[str] = ()
    faults: Sequence[str] = ()


def unlisted_nodes(run: Run, sets_limits: bool = False) -> Unlisted:
    """Return the messages about the nodes that certainly have no host. A deploy of single objects has none."""
    nodes, unread = _unmatched(run)
    surplus = len(nodes) - len(unread)
    if not run.own.is_whole or surplus <= 0:
        return Unlisted()
    names = [node["hostname"] for node in nodes]
    sets_limits = sets_limits or run.applies("firewall")
    failing = [node for node in nodes if sets_limits and not is_down(node)]
    if unread:
        reason = f"the inventory has no host for {surplus} of these nodes"
        text = f"{list_names(names)}: {reason}. To see which, run site while it can read {list_names(unread)}."
        if len(failing) > len(unread) and (subjects := _limited_ports(run, failing)):
            return Unlisted(names, faults=[f"{text} Any client can reach {subjects} there, unless the node already had the limit."])
        return Unlisted(names, [text])
    open_ports = [line for node in nodes if node not in failing for line in _open_ports(run, node)]
    faults = {node["id"]: fault for node in failing if (fault := _fault(run, node))}
    removals = [next_command(f"Add {node['hostname']} to the inventory, or remove it", f"remove_node {_options(node)}") for node in nodes]
    return Unlisted(names, [_warning(run, node) for node in nodes if node["id"] not in faults], open_ports, removals, [*faults.values()])


def _unmatched(run: Run) -> tuple[list[Document], list[str]]:
    """Return the nodes without a known host, and the unread hosts that can be any of them. Windows nodes belong in no inventory."""
    listed = [dict(node) for node in run.info_of(run.hosts.manager or run.host).get("nodes") or ()]
    own_ids = {name: report["membership"].get("node_id") for name, report in run.reports.items()}
    others = [node for node in without_stale(listed) if node["id"] not in own_ids.values() and node.get("os") != WINDOWS]
    names = node_names(run, listed) if others else {}
    unmatched = {node["id"]: node for node in sorted(others, key=lambda node: str(node["hostname"]))}
    unread = []
    for host in (name for name in run.names if not own_ids.get(name)):
        address = host_part(run.configured_address(host))
        own = [node["id"] for node in others if names[node["id"]] == host or own_address(node) == address]
        unmatched = {node_id: node for node_id, node in unmatched.items() if node_id not in own}
        if not own and host not in run.reports:
            unread.append(host)
    return list(unmatched.values()), unread


def _options(node: Document) -> str:
    """No run can make the host of a ready node leave."""
    force = " -e removal_force=true" if node["state"] == "ready" else ""
    return f"-e removal_node={node['id']}{force}"


def _warning(run: Run, node: Document) -> str:
    impact = "The firewalls still allow it."
    if node.get("reachability") == "unreachable":
        impact = "It is down and still has a vote, so the swarm tolerates fewer failures of managers."
    elif is_down(node):
        impact = "It is down, and the firewalls still allow it."
    if node["hostname"] in run.hosts.strays.get("silent", ()):
        impact += " They remove no peer meanwhile, since this node can have further addresses."
    return _message(node, impact)


def _fault(run: Run, node: Document) -> str:
    harms = []
    if subjects := _limited_ports(run, [node]):
        harms.append(f"No run can set a limit there, so any client can reach {subjects}, unless the node already had the limit.")
    # Docker encrypts with the source of the connection to its manager, which is the listed address
    if run.hosts.encrypted and node["hostname"] in run.hosts.strays.get("owners", ()):
        addresses = list_names(run.hosts.strays["doubtful"])
        harms.append(f"Docker also uses {addresses}, and with a second address, a node can send encrypted networks in cleartext.")
    return _message(node, " ".join(harms)) if harms else ""


def _message(node: Document, impact: str) -> str:
    fix = f"Add its host, or run the playbook remove_node with `{_options(node)}`."
    if node["state"] == "ready":
        # after a forced removal, Docker on that host still forwards the published ports
        removal = f"run the playbook remove_node with `{_options(node)}`, and then `docker swarm leave --force` on the host"
        fix = f"Add its host, also if you want to remove the node. If Ansible cannot reach it, {removal}."
    return f"{node['hostname']} ({node['role']}, {node['address']}): this node is in the swarm, but not in the inventory. {impact} {fix}"


def _limited_ports(run: Run, nodes: Sequence[Document]) -> str:
    """Return the ports of these nodes that a host of the inventory limits. No run can read whether they have these limits."""
    report = run.info_of(run.hosts.manager)
    limits = [limit for host in run.active for limit in requested_limits(run.site[host])]
    if not run.site[run.hosts.manager].source("firewall_published"):
        limits += parse_published(report.get("_limits") or ())
    services = listed_services(run.site[run.hosts.manager], "placement") if limits else []
    requested = ports_of(services)
    ports = [requested.get(name, port) for name, port in swarm_ports(report).items()]
    served = cut_to(limits, opening_on(run, "", nodes, services, ports))
    subjects = sorted({limit.subject for limit in served if not limit.is_public})
    return list_names(subjects) if subjects else ""


def _open_ports(run: Run, node: Document) -> Iterator[str]:
    if subjects := _limited_ports(run, [node]):
        state = "Whenever its Docker runs, a port" if is_down(node) else "A port"
        yield f"{node['hostname']}: site can neither read nor set the limit of {subjects} there. {state} without its limit is open."


def stray_warnings(run: Run) -> Iterator[str]:
    """Yield a warning about the peers that can be removed nodes."""
    if owners := run.hosts.strays.get("owners"):
        reason = f"no node is listed with this address, but Docker uses it. It stays a peer, because it can belong to {list_names(owners)}"
        yield f"{list_names(run.hosts.strays['doubtful'])}: {reason}. If it is a removed node, run `docker swarm leave --force` there."
