# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a run sees of the swarm: `--limit` excludes hosts, and other hosts do not answer.

The state of these hosts is never guessed. A playbook names what it must see, and stops before the first change if that is missing.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from ...module_utils._base.core.node_names import Identity, match_names
from ...module_utils._base.core.table import Document
from ...module_utils._base.core.values import host_part
from ...module_utils._base.core.wording import list_names
from ...module_utils._cluster.membership.addresses import is_address
from .._results.common import LIVE_MANAGER_INFO
from .reported import ReportedCluster, ReportedHost, read_host
from .states import IN_ANOTHER_SWARM, MANAGERS_UNREACHABLE, hosts_of_other_swarms

MAX_NAMES = 10
"""A message has at most so many host names, and the number of the others."""


@dataclass(frozen=True)
class View:
    """What one run sees.

    `hosts` are the hosts that answered: those of the run, whose names are in `run`, and managers outside the run.
    `managers` are the hosts in the managers' group of the inventory. `excluded` are the hosts of the inventory that are not in the run.
    `live` are the live managers. `info` is the result of cluster_info on the first of them, or {}.
    `addresses` are those of all hosts in the inventory. They are empty if the address of a manager is not known.
    `networks` are the swarm-wide networks in the inventory. `errors` has the error of each host that could not be read, by name.
    `lost` are the hosts of the run that do not answer, while the swarm lists their nodes as up.
    `node_names` has the name in the inventory by node ID.
    """

    hosts: tuple[ReportedHost, ...]
    run: frozenset[str]
    managers: tuple[str, ...]
    excluded: tuple[str, ...] = ()
    live: tuple[str, ...] = ()
    info: Mapping[str, Any] = field(default_factory=dict)
    addresses: frozenset[str] = frozenset()
    networks: tuple[Document, ...] = ()
    errors: Mapping[str, str] = field(default_factory=dict)
    lost: tuple[str, ...] = ()
    become_failed: bool = False
    node_names: Mapping[str, str] = field(default_factory=dict)

    @property
    def silent_managers(self) -> list[str]:
        """Return the managers of the inventory that did not answer."""
        answered = {host.name for host in self.hosts}
        return [name for name in self.managers if name not in answered]

    @property
    def hidden(self) -> list[str]:
        """Return the nodes that are up, but not in the run."""
        hosts = [host for host in self.hosts if host.name in self.run]
        seen = {host.membership.node_id for host in hosts}
        # the swarm lists the node of a host that has left as ready for some seconds
        left = {host.membership.hostname for host in hosts if not host.member}
        others = [node for node in self.nodes if node["state"] == "ready" and node["id"] not in seen and node["hostname"] not in left]
        return [f"{self.node_names.get(node['id'], node['hostname'])} ({node['address']})" for node in others]

    @property
    def unlisted(self) -> list[str]:
        """Return the addresses of managers that are not in the inventory. Empty if the addresses in the inventory are not known."""
        known = {host_part(address) for host in self.hosts for _id, address in host.membership.managers}
        return sorted(known - self.addresses) if self.addresses else []

    @property
    def nodes(self) -> tuple[Document, ...]:
        """Return the nodes that the live manager lists."""
        return tuple(self.info.get("nodes") or ())

    @property
    def new_hosts(self) -> list[str]:
        """Return the hosts of the run that are in no swarm."""
        return [host.name for host in self.hosts if host.name in self.run and not host.member]


def read_view(inventory: Sequence[Document], run: Sequence[str], targeted: Sequence[str], managers: Sequence[str]) -> View:
    """Return the view from the variables of all hosts in the inventory, with `live_manager_info` from the role live_manager.

    `targeted` are the hosts for which the play was started, and `run` those that have not failed. Raises KeyError or TypeError if a value
    is missing.
    """
    names = [str(host["inventory_hostname"]) for host in inventory]
    failed = set(targeted) - set(run)
    answered = {name: host for name, host in zip(names, inventory, strict=False) if name not in failed and _info(host)}
    order = sorted(answered, key=lambda name: (name not in run, name not in managers))
    hosts = tuple(read_host({"name": name, "info": _info(answered[name]), "manager": name in managers}) for name in order)
    live = live_managers(hosts)
    info = _info(answered[live[0]]) if live else {}
    errors = {}
    lost = []
    for name, host in zip(names, inventory, strict=False):
        error = _error(host)
        if error:
            errors[name] = error
        if name in failed and _is_up(host, info.get("nodes") or ()):
            lost.append(name)
    return View(
        hosts=hosts,
        run=frozenset(run),
        managers=tuple(managers),
        excluded=tuple(name for name in names if name not in targeted),
        live=live,
        info=info,
        addresses=_addresses(inventory, managers),
        errors=errors,
        become_failed=any((LIVE_MANAGER_INFO.of(host)).get("become_failed") for host in inventory),
        lost=tuple(lost),
        node_names=_node_names(inventory, info.get("nodes") or ()),
    )


def _node_names(inventory: Iterable[Document], listed: Iterable[Document]) -> dict[str, str]:
    """Return the name in the inventory by node ID. The address identifies a host that the run has not read."""
    hosts = {}
    for host in inventory:
        membership = _info(host).get("membership", {})
        address = membership.get("node_addr") or _configured(host)
        hosts[str(host["inventory_hostname"])] = Identity(membership.get("node_id", ""), membership.get("hostname", ""), address)
    return match_names(hosts, [identity_of(node) for node in listed])


def identity_of(node: Document) -> Identity:
    """Return what identifies a node that cluster_info listed."""
    return Identity(node["id"], node["hostname"], node["address"], node["state"] == "ready")


def _is_up(host: Document, nodes: Iterable[Document]) -> bool:
    """Return whether the swarm lists a node with the name or the address of a host as ready."""
    return any(
        node["state"] == "ready" and {node["hostname"], node["address"]} & {host["inventory_hostname"], _configured(host)} for node in nodes
    )


def _configured(host: Document) -> str:
    """Return the address of a host in the inventory, without its port."""
    return host_part(str(host.get("swarm_address") or host.get("ansible_host") or host["inventory_hostname"]))


def _info(host: Document) -> Mapping[str, Any]:
    """Return the result of cluster_info on a host; {} if the host did not answer."""
    found: Mapping[str, Any] = LIVE_MANAGER_INFO.of(host)
    return found if found.get("membership") else {}


def _error(host: Document) -> str:
    """Return the error of cluster_info on a host in one line; empty if there is none."""
    if _info(host):
        return ""
    result = LIVE_MANAGER_INFO.of(host)
    return " ".join(str(result.get("msg") or "").split())


def _addresses(inventory: Iterable[Document], managers: Sequence[str]) -> frozenset[str]:
    """Return the addresses in the inventory, and those that the hosts reported.

    Empty if a manager did not answer and has only a DNS name.
    """
    found: set[str] = set()
    for host in inventory:
        own = (_info(host).get("addresses") or {}).get("addresses") or [_info(host).get("membership", {}).get("node_addr")]
        known = {str(address) for address in [*own, _configured(host)] if is_address(str(address))}
        if not known and host["inventory_hostname"] in managers:
            return frozenset()
        found |= known
    return frozenset(found)


def live_managers(hosts: Sequence[ReportedHost]) -> tuple[str, ...]:
    """Return the live managers of the swarm with most hosts, in the order of the hosts."""
    live = [host for host in hosts if host.membership.live_manager]
    members = [host.swarm for host in hosts if host.member]
    swarm = max((host.swarm for host in live), key=members.count, default="")
    return tuple(host.name for host in live if host.swarm == swarm)


def show_view(view: View) -> dict[str, Any]:
    """Return the view as the fact `live_manager_view`."""
    return {
        "managers": list(view.live),
        "all_managers": [host.name for host in view.hosts if host.membership.live_manager],
        "new_hosts": view.new_hosts,
        "hidden": view.hidden,
        "unlisted": view.unlisted,
        "errors": [f"{name}: {error}" for name, error in view.errors.items()],
        "missing": missing(view),
    }


def missing(view: View) -> dict[str, list[str]]:
    """Return what the run does not see, as messages by requirement. A list is empty if the requirement is met.

    - `swarm`: all hosts of the run that are in a swarm are in the same one. Every playbook requires this.
    - `members`: the managers of each host in a swarm are known.
    - `manager`: there is a live manager.
    - `managers`: there is a live manager, or every manager of the inventory has answered. Otherwise a second swarm could be created.
    - `join`: hosts in no swarm can join one or create one.
    - `firewalls`: the firewalls of all nodes can be changed to accept hosts that join.
    - `nodes`: every node that is up is in the run.
    - `networks`: new swarm-wide networks can be compared with the addresses and routes of every node.
    """
    cluster = ReportedCluster(view.hosts, view.live[0] if view.live else "", view.nodes, False, view.addresses)
    found = [finding for finding in hosts_of_other_swarms(cluster) if finding.host in view.run]
    return {
        "swarm": _no_managers_group(view) + [str(finding) for finding in found if finding.state == IN_ANOTHER_SWARM],
        "members": [str(finding) for finding in found if finding.state == MANAGERS_UNREACHABLE],
        "manager": _no_live_manager(view),
        "managers": _silent_managers(view),
        "join": _no_manager_to_join(view),
        "firewalls": _hidden_firewalls(view),
        "nodes": _hidden_nodes(view),
        "networks": _new_networks(view),
    }


def _no_managers_group(view: View) -> list[str]:
    if view.managers:
        return []
    return ["The managers' group of the inventory has no hosts. Add them to swarm_managers, or set swarm_managers_group to their group."]


def _no_live_manager(view: View) -> list[str]:
    if view.live:
        return []
    states = dict(view.errors)
    for host in view.hosts:
        states[host.name] = host.membership.error or host.membership.state
    managers = ", ".join(f"{name} ({states.get(name, 'no answer')})" for name in view.managers)
    if view.become_failed:
        return [
            f"Ansible cannot become root on a manager: {managers}. A user in the group docker can deploy"
            " without sudo: add -e ansible_become=false. Otherwise, allow sudo, or give its password with -K."
        ]
    return [f"No manager of the inventory is a live manager of a swarm: {managers}. Start one, or correct the managers' group."]


def _silent_managers(view: View) -> list[str]:
    if view.live or not view.silent_managers:
        return []
    managers = ", ".join(f"{name} ({view.errors[name]})" if name in view.errors else name for name in view.silent_managers)
    return [
        f"There is no live manager, and these managers of the inventory did not answer: {managers}. They could be "
        "in a swarm, so no new one is created. Start them, or set cluster_allow_missing_managers to true."
    ]


def _no_manager_to_join(view: View) -> list[str]:
    if view.live or view.run.intersection(view.managers) or not view.new_hosts:
        return []
    if not set(view.managers).intersection(view.excluded):
        # the run has lost them, so it does not know whether there is a swarm
        return [
            f"{_names(view.new_hosts)}: no manager answers, so no host can join. Run again when Ansible reaches {_names(view.managers)}."
        ]
    return [f"There is no swarm yet, and no manager is in this run. {_extend_limit(view.managers)}"]


def _hidden_firewalls(view: View) -> list[str]:
    """Return a message if a new host needs firewalls outside of the run.

    Excluded hosts count only while nodes outside the run are up. Otherwise they could be lost.
    """
    if not view.new_hosts:
        return []
    reason = "the firewalls of all nodes must accept a new host before it joins"
    if view.lost:
        fix = f"Ansible does not reach {_names(view.lost)}, but the swarm does. Correct the connection, or remove these nodes first."
        return [f"{_names(view.new_hosts)}: {reason}. {fix}"]
    return [f"{_names(view.new_hosts)}: {reason}. {_extend_limit(view.excluded)}"] if view.excluded and view.hidden else []


def _hidden_nodes(view: View) -> list[str]:
    if not view.live:
        reason = "There is no live manager, so it is not known whether the hosts outside of this run are in the swarm."
        return [f"{reason} {_extend_limit(view.excluded)}"] if view.excluded else []
    if not view.hidden:
        return []
    fix = _extend_limit(view.excluded) if view.excluded else "Add them to the inventory, and make sure that Ansible reaches them."
    return [f"These nodes of the swarm are up, but not in this run: {_names(view.hidden)}. {fix}"]


def _new_networks(view: View) -> list[str]:
    """Return a message about networks with subnets that the swarm does not have yet.

    A run without a live manager creates no swarm-wide networks.
    """
    if not (view.excluded and view.hidden and view.run.intersection(view.live)):
        return []
    current = {str(network["name"]): _subnets(network) for network in view.info.get("networks") or ()}
    requested = {str(network["name"]): _subnets(network) for network in view.networks if network.get("state") != "absent"}
    new = [name for name, subnets in requested.items() if name not in current or not subnets <= current[name]]
    if not new:
        return []
    reason = f"their subnets must be free on every node, but these nodes are not in this run: {_names(view.hidden)}"
    return [f"networks {_names(new)}: {reason}. {_extend_limit(view.excluded)}"]


def _subnets(network: Document) -> set[str]:
    return {str(pool.get("subnet")) for pool in network.get("subnets") or ()}


def _extend_limit(hosts: Sequence[str]) -> str:
    """Return how to add hosts to the run."""
    if len(hosts) > MAX_NAMES:
        return f"Run without --limit, which excludes {len(hosts)} hosts."
    return f"Add to --limit: {', '.join(hosts)}."


def _names(hosts: Sequence[str]) -> str:
    return list_names(hosts, MAX_NAMES)
