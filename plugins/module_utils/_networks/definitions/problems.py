# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Why networks cannot be created, changed or removed."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping, Sequence

from ..._base.core.errors import about
from ..._base.core.item import STACK_LABEL, Item, owned
from ..._base.core.plan import Problem
from ..._cluster.membership.addresses import overlaps
from .address_plan import REPLACE_INGRESS, overlap_problem
from .model import (
    Networks,
    OtherTasks,
    RequestedNetworks,
    changes_of,
    hides_subnets,
    is_allocated,
    parent_of,
    requested_driver,
    shared_vnis,
    subnets_of,
)
from .successors import can_recreate_locally

MIN_WINDOWS_VNI = 4096
"""The lowest VNI that Windows nodes support (Microsoft HNS)."""
NO_PARENT = re.compile(r"lo|docker0|docker_gwbridge|veth.*|(br|dm|di)-[0-9a-f]{12}")
"""The interfaces that lead to no other machine: the loopback, and those of Docker."""
USE_SWARM_INGRESS = f"Remove it from this list. Set its options in swarm_ingress (module ingress_network), and {REPLACE_INGRESS}"


def describe_users(network: Item, current: Networks) -> str:
    """Return the services and containers that use a network: "services api, web, container db"."""
    kinds = ((current.user_kind, current.users.get(network.id, ())), ("container", current.containers.get(network.id, ())))
    parts = []
    for kind, names in kinds:
        if names:
            noun = kind if len(names) == 1 else f"{kind}s"
            parts.append(f"{noun} {', '.join(names)}")
    return ", ".join(parts)


def removal_problems(network: Item, current: Networks, remaining: Sequence[Item], others: OtherTasks, is_replaced: bool) -> list[Problem]:
    """Return why a network cannot be removed. `remaining` are the networks that are not removed."""
    where = f"network {network.name}"
    if network.document.get("Ingress"):
        return [Problem(where, "this is the ingress network, which this list cannot remove", "Remove it from this list")]
    dependents = [other for other in remaining if network.values["config_only"] and other.values["config_from"] == network.name]
    of_swarm = [other for other in dependents if other.values["scope"] == "swarm"]
    staying = [other.name for other in dependents if other not in of_swarm]
    if not (is_replaced or others.removes_unlisted):
        staying += [other.name for other in of_swarm if other.name not in others.removed_networks]
    if staying:
        return [Problem(where, f"these networks use it in config_from: {', '.join(staying)}", "Remove them first")]
    # a network of the swarm knows only the name of its config-only network, so it can stay
    busy = [other for other in of_swarm if is_replaced and not others.stops_services and describe_users(other, current)]
    if busy:
        fix = "Stop them first. For services, set `replace: rolling`, and run `site` or the role networks with a manager"
        return [Problem(where, f"its network {other.name} is in use by {describe_users(other, current)}", fix) for other in busy]
    users = describe_users(network, current)
    return [Problem(where, f"it is in use by {users}", "Disconnect all services and containers from it first")] if users else []


def replace_option(requested: Item, policy: str = "rolling") -> str:
    """Return the option `replace` for a message. For the network of a stack, it is not in the Compose file."""
    stack = (requested.values.get("labels") or {}).get(STACK_LABEL)
    return f"`replace: {policy}`" + (f" in the entry of stack {stack} in swarm_stacks" if stack else "")


def change_problems(requested: Item, existing: Item, current: Networks) -> list[Problem]:
    """Return the differences of an existing network, which Docker cannot change, with the ways to resolve them."""
    changes = changes_of(requested, existing)
    # a network without an ID is only planned, and was checked with that plan
    if not changes or not is_allocated(existing) or "Id" not in existing.document:
        return []
    shown = "; ".join(str(change) for change in changes)
    if existing.document.get("Ingress"):
        return [Problem(requested.where, f"{shown}. This is the ingress network", USE_SWARM_INGRESS)]
    users = describe_users(existing, current)
    disconnect = f"disconnect {users}, " if users else ""
    if can_recreate_locally(existing) and existing.values["config_only"]:
        fix = "Restore the old value, or set `replace: unused`. If services use it, set `replace: rolling`, which stops them for the change"
    elif can_recreate_locally(existing):
        fix = f"Restore the old value. Or {disconnect}set `replace: unused` and run again"
    elif existing.values["driver"] != "overlay" or requested_driver(requested) != "overlay":
        fix = f"Restore the old value. Or {disconnect}remove the network (`state: absent`) and run again"
    elif current.users.get(existing.id):
        fix = f"Restore the old value, or set {replace_option(requested)} to recreate it with rolling updates of {users}"
    else:
        fix = f"Restore the old value, or set {replace_option(requested, 'unused')} to recreate it"
    return [Problem(requested.where, f"{shown}. Docker cannot change an existing network", fix)]


def hidden_subnet_warnings(requested: Sequence[Item], existing: Mapping[str, Item]) -> list[str]:
    """Return warnings for requested subnets that cannot be compared with the existing ones."""
    warnings = []
    for network in requested:
        if subnets_of(network) and network.name in existing and hides_subnets(existing[network.name].document):
            reason = "this Engine does not show the subnets of a config-only network, so they are not compared"
            fix = "Run the module as root on the host of the Engine, where it reads them from the files of Docker"
            warnings.append(str(Problem(network.where, reason, fix)))
    return warnings


def unknown_owner_warnings(unlisted: Sequence[Item], current: Networks) -> list[str]:
    """Warn about the networks that `exclusive` keeps, although this collection has created their config-only network."""
    ours = _config_only_names([item for item in current.items if owned(item.document.get("Labels") or {})])
    return [
        f"network {item.name}: `exclusive` keeps it, because Docker allows no label that shows who created a network with config_from. "
        f"To remove it, set `state: absent` for it or for {item.values['config_from']}. To keep it, add it to the list."
        for item in unlisted
        if item.values["config_from"] in ours
    ]


def creation_problems(network: Item, requested: RequestedNetworks, current: Networks) -> list[Problem]:
    """Return why a new network cannot be created or would not work, except for overlapping subnets."""
    problems = []
    for other in current.items:
        problems += name_problems(network, other)
        if problems:
            break
    # most networks leave the VNI to Docker, and need no comparison with all others
    if network.values.get("vnis"):
        listed_before = requested.items[: requested.items.index(network)]
        for other in (*current.items, *listed_before):
            problems += vni_problems(network, other)
    problems += windows_problems(network, current.windows_nodes)
    if requested.scope == "local":
        problems += _config_problems(network, requested, current)
    return problems + parent_problems(network, current.interfaces)


def name_problems(network: Item, other: Item) -> list[Problem]:
    """Return a problem if both networks have the same name, which the Engine refuses.

    A name can be the beginning of the ID of another network: the Engine compares names first.
    """
    if other.name != network.name:
        return []
    owner = "this host has a local network" if other.values["scope"] == "local" else "the swarm has a network"
    return [Problem(network.where, f"{owner} with this name (driver {other.values['driver']})", "Use another name, or remove that network")]


def vni_problems(network: Item, other: Item) -> list[Problem]:
    """Return a problem for each VNI that both networks have. Docker allocates a VNI once, so the second network would wait forever."""
    owner = other.where or f"network {other.name}"
    return [Problem(network.where, f"VNI {vni} is in use by {owner}", "Use a free VNI") for vni in shared_vnis(network, other)]


def windows_problems(network: Item, windows_nodes: Sequence[str]) -> list[Problem]:
    """Return a problem if Windows nodes do not support a VNI of the network."""
    low = [str(vni) for vni in network.values.get("vnis") or () if vni < MIN_WINDOWS_VNI]
    if not low or not windows_nodes:
        return []
    reason = f"the Windows nodes {', '.join(windows_nodes)} do not support VNI {', '.join(low)}"
    return [Problem(network.where, reason, f"Use {MIN_WINDOWS_VNI} or higher")]


def _config_only_names(items: Sequence[Item]) -> set[str]:
    return {item.name for item in items if item.values.get("config_only") and item.state == "present"}


def _config_problems(network: Item, requested: RequestedNetworks, current: Networks) -> list[Problem]:
    name = network.values.get("config_from")
    if not name or name in _config_only_names(current.items) | _config_only_names(requested.items):
        return []
    return [
        Problem(network.where, f"there is no config-only network {name} on this host", "Add it to the same list with `config_only: true`")
    ]


def missing_config_warnings(missing: Sequence[Item], current: Networks, planned: Collection[str]) -> tuple[str, ...]:
    """Warn about config-only networks that this manager does not have, and that the run does not create before (`planned`).

    This is no error, because a manager can be drained, and an earlier task can create it. The role networks checks all hosts.
    """
    effect = "Since Engine 28.0.1, the manager needs it to create the network, also if it is drained. Nodes without it reject the tasks."
    existing = _config_only_names(current.items).union(planned)
    names = [(item.where, item.values.get("config_from")) for item in missing]
    return tuple(
        about(where, f"there is no config-only network {name} on this manager. {effect}")
        for where, name in names
        if name and name not in existing
    )


def parent_problems(network: Item, interfaces: frozenset[str] | None) -> list[Problem]:
    """Return a problem if the parent interface does not exist.

    Docker creates a VLAN interface such as eth1.10 automatically. It checks the parent of a config-only network only when a task starts.
    """
    parent = parent_of(network)
    if not parent or interfaces is None or parent in interfaces:
        return []
    base, _dot, vlan = parent.rpartition(".")
    if base in interfaces and vlan.isdigit() and 1 <= int(vlan) <= 4094:
        return []
    names = sorted(name for name in interfaces if not NO_PARENT.fullmatch(name))
    example = f", or a VLAN interface such as {names[-1].partition('.')[0]}.10, which Docker creates" if names else ""
    return [Problem(network.where, f"parent interface {parent} does not exist on this host", f"Use {', '.join(names)}{example}")]


def overlap_problems(missing: Sequence[Item], remaining: Sequence[Item]) -> list[Problem]:
    """Return the overlaps of new networks with each other and with the remaining ones. Config-only networks use no addresses themselves."""
    # `where` is no key: a network of the other scope can have the same name
    new = {f"new {item.name}": item.where for item in missing}
    subnets = {f"new {item.name}": subnets_of(item) for item in missing if not item.values.get("config_only")}
    subnets.update({f"network {item.name}": subnets_of(item) for item in remaining if not item.values["config_only"]})
    found = overlaps(subnets)
    return [overlap_problem(new[owner], own, f"{used} of {new.get(other, other)}") for owner, own, other, used in found if owner in new]
