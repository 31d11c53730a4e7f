# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which services use the same local data. On different nodes, each of them would have its own files under the same name."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass

from ..._base.core.item import Item
from ..._base.core.table import Document, dig
from ..spec.auto_pin import without_pin
from ..spec.image_names import image_of
from ..spec.local_data import Storage, is_within, shared_data, state_of, undeclared_mounts
from ..spec.model import is_job
from ..spec.placement import matching_nodes
from .data_change import data_nodes, requested_tasks, suitable_nodes
from .database_mounts import Files
from .layouts import name_and_tag

_NUMBER = re.compile(r"\d+$")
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
    program: str
    is_job: bool
    has_own_volume: bool
    """Whether it has local data with a template in its name, which no other service mounts."""

    def bind(self, node: Item) -> None:
        self.home = node
        self.is_bound = True

    def shared_with(self, other: User) -> frozenset[str]:
        return (self.written & other.mounted) | (other.written & self.mounted)

    def shared_volumes(self, other: User) -> list[str]:
        return sorted(source for source in self.shared_with(other) if not source.startswith("/"))

    def is_member_beside(self, other: User) -> bool:
        """Return whether two services are numbered members of a cluster with a volume each. A folder that both mount is on each node."""
        is_numbered = self.program == other.program and _NUMBER.sub("", self.name) == _NUMBER.sub("", other.name)
        have_own = all(any(not source.startswith("/") for source in user.written) for user in (self, other))
        return is_numbered and have_own and not self.shared_volumes(other)

    def is_replica_of(self, other: User) -> bool:
        """Return whether two services are members of a cluster, which use one name for their own volumes."""
        is_kept_apart = not any(node in other.suitable for node in self.suitable)
        return (self.serves and other.serves) or (self.program == other.program and is_kept_apart)


def user_of(spec: Document, current: Document, tasks: Sequence[Document], nodes: Sequence[Item], storage: Storage) -> User:
    """Describe a service from the spec that it will have. `current` is empty for a new one."""
    written = set()
    for data in set(state_of(spec, storage)).difference(shared_data(spec, storage)):
        if "{{" not in data.source and not any(is_within(data.source, folder) for folder in _ON_EACH_NODE):
            written.add(data.source)
    homes = suitable_nodes(current or spec, nodes)
    if len(homes) != 1:
        homes = data_nodes(tasks, nodes)
    return User(
        spec["Name"],
        frozenset(written),
        # an anonymous volume has no source, and is new in each task
        frozenset(data.source for data in undeclared_mounts(spec) if data.source),
        serves=Files(spec).runs_server and bool(requested_tasks(spec, nodes)),
        suitable=suitable_nodes(without_pin(spec), nodes),
        home=homes[0] if len(homes) == 1 else None,
        is_bound=names_one_node(dig(spec, ("TaskTemplate", "Placement", "Constraints")) or (), nodes),
        program=name_and_tag(image_of(spec))[0],
        is_job=is_job({"Spec": spec}),
        has_own_volume=any("{{" in data.source for data in state_of(spec, storage)),
    )


def names_one_node(constraints: Sequence[str], nodes: Sequence[Item]) -> bool:
    """Return whether there are constraints, and only one node meets them."""
    if not constraints:
        return False
    return len(matching_nodes(constraints, nodes)) == 1
