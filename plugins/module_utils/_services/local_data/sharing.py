# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which services use the same local data. On different nodes, each of them would have its own files under the same name."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass

from ..._base.core.item import Item
from ..._base.core.plan import Problem
from ..._base.core.table import Document, dig
from ..._cluster.nodes.model import name_and_hostname
from ..spec.local_data import ABANDON_LABEL, Storage, is_within, local_data, mounts_of
from ..spec.placement import matching_nodes
from .data_change import data_nodes, requested_tasks, suitable_nodes
from .database_mounts import Files

_ON_EACH_NODE = ("/etc", "/tmp", "/var/log", "/var/lib/docker")


@dataclass
class User:
    """A service with mounts. `written` has the sources of its local data, and `mounted` also those that it only reads."""

    name: str
    written: frozenset[str]
    mounted: frozenset[str]
    serves: bool
    """Whether it runs a database server, and stays."""
    suitable: Sequence[Item]
    home: Item | None
    """The one node that has its data, if that is known."""
    is_bound: bool
    """Whether a pin or a constraint keeps it there."""

    def bind(self, node: Item) -> None:
        self.home = node
        self.is_bound = True

    def shared_with(self, other: User) -> frozenset[str]:
        return (self.written & other.mounted) | (other.written & self.mounted)


def user_of(spec: Document, current: Document, tasks: Sequence[Document], nodes: Sequence[Item], storage: Storage) -> User:
    """Describe a service from the spec that it will have. `current` is empty for a new one."""
    written = set()
    for data in local_data(spec, storage):
        if "{{" not in data.source and not any(is_within(data.source, folder) for folder in _ON_EACH_NODE):
            written.add(data.source)
    homes = suitable_nodes(current or spec, nodes)
    if len(homes) != 1:
        homes = data_nodes(tasks, nodes)
    return User(
        spec["Name"],
        frozenset(written),
        frozenset(str(mount.get("Source")) for mount in mounts_of(spec)),
        serves=Files(spec).runs_server and bool(requested_tasks(spec, nodes)),
        suitable=suitable_nodes(spec, nodes),
        home=homes[0] if len(homes) == 1 else None,
        is_bound=names_one_node(dig(spec, ("TaskTemplate", "Placement", "Constraints")) or (), nodes),
    )


def names_one_node(constraints: Sequence[str], nodes: Sequence[Item]) -> bool:
    """Return whether there are constraints, and only one node meets them."""
    if not constraints:
        return False
    return len(matching_nodes(constraints, nodes)) == 1


def group_of(name: str, users: Mapping[str, User]) -> list[User]:
    """Return a service and those that must be on its node, the nearest first."""
    group = [users[name]] if name in users else []
    waiting = list(group)
    while waiting:
        member = waiting.pop(0)
        for other in users.values():
            if other in group or not member.shared_with(other):
                continue
            # two servers with one name for their volumes, such as a primary and its replica, must not meet
            if not (other.serves and any(known.serves and known.shared_with(other) for known in group)):
                group.append(other)
                waiting.append(other)
    return group


def split_warnings(pinned: Sequence[str], existing: Collection[str], users: Mapping[str, User]) -> Iterator[str]:
    """Warn about the data that a `pinned` service shares with one on another node."""
    splits: dict[str, list[str]] = {}
    for source in sorted({source for user in users.values() for source in user.written}):
        homes = {user.name: name_and_hostname(user.home) for user in users.values() if user.home and source in user.mounted}
        # servers can replicate their data, so only the first plan asks
        replicas = all(users[name].serves and name in existing for name in homes)
        if len(set(homes.values())) > 1 and set(homes) & set(pinned) and not replicas:
            splits.setdefault(", ".join(f"{name} on {homes[name]}" for name in sorted(homes)), []).append(source)
    for services, sources in splits.items():
        reason = f"they mount {', '.join(sources)}, but each node has its own files under this name"
        fix = (
            "If they must share the files, copy these to a node that suits all these services, and pin them all. "
            f"Give those on another node the service label {ABANDON_LABEL}=HOSTNAME_OF_THAT_NODE, so that their pin follows"
        )
        yield str(Problem(f"services {services}", reason, fix))
