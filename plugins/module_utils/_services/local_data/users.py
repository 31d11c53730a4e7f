# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the services that must be on one node, because they use the same local data."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator

from ..._base.core.plan import Problem
from ..._cluster.nodes.model import name_and_hostname
from ..spec.local_data import ABANDON_LABEL, DISPOSABLE_LABEL
from .sharing import User


class Users:
    """The services with mounts, by their name and by the sources of their mounts. All lists have the order in which they were added."""

    def __init__(self) -> None:
        self.by_name: dict[str, User] = {}
        self._positions: dict[str, int] = {}
        self._writers: dict[str, list[str]] = {}
        self._mounters: dict[str, list[str]] = {}

    def add(self, user: User) -> None:
        self.by_name[user.name] = user
        self._positions[user.name] = len(self._positions)
        for index, sources in ((self._writers, user.written), (self._mounters, user.mounted)):
            for source in sources:
                index.setdefault(source, []).append(user.name)

    def find(self, writing: Iterable[str] = (), mounting: Iterable[str] = ()) -> list[User]:
        """List the services that write to one of the first sources, or mount one of the others."""
        names = {name for source in writing for name in self._writers.get(source, ())}
        names.update(name for source in mounting for name in self._mounters.get(source, ()))
        return [self.by_name[name] for name in sorted(names, key=self._positions.__getitem__) if name in self.by_name]

    def group_of(self, name: str) -> list[User]:
        """Return a service and those that must be on its node, the nearest first."""
        group = {name: self.by_name[name]} if name in self.by_name else {}
        waiting = list(group.values())
        mounted: set[str] = set()
        written: set[str] = set()
        while waiting:
            member = waiting.pop(0)
            for other in self.find(writing=member.mounted - mounted, mounting=member.written - written):
                # two servers with one name for their volumes, such as a primary and its replica, must not meet
                is_rival = other.serves and any(known.serves and known.shared_with(other) for known in group.values())
                is_member = any(known.is_member_beside(other) for known in group.values())
                if other.name not in group and not is_rival and not is_member:
                    group[other.name] = other
                    waiting.append(other)
            mounted |= member.mounted
            written |= member.written
        return list(group.values())

    def with_same_volume(self) -> Iterator[tuple[User, User]]:
        """Yield the pairs of services that share a volume, sorted by their names."""
        for name, one in sorted(self.by_name.items()):
            others = self.find(writing=_volumes(one.mounted), mounting=_volumes(one.written))
            yield from ((one, other) for other in sorted(others, key=lambda user: user.name) if other.name > name)


def _volumes(sources: Iterable[str]) -> list[str]:
    return [source for source in sources if not source.startswith("/")]


def splits(pinned: Collection[str], users: Users) -> Iterator[tuple[tuple[str, str], Problem]]:
    """Yield the pairs of services that mount one volume on two nodes, if one of them is `pinned`."""
    for one, other in users.with_same_volume():
        volumes = ",".join(one.shared_volumes(other))
        if not (one.home and other.home) or one.home == other.home or one.is_replica_of(other):
            continue
        if (one.name in pinned or other.name in pinned) and all(user.is_bound or not user.is_job for user in (one, other)):
            where = f"services {one.name} on {name_and_hostname(one.home)}, {other.name} on {name_and_hostname(other.home)}"
            fix = (
                "Choose one node that the constraints of both services allow. Copy the files there. "
                f"Give the service that must move the label {ABANDON_LABEL}=HOSTNAME_OF_ITS_OLD_NODE. "
                f"If they need not share the files, give one service the label {DISPOSABLE_LABEL}={volumes}"
            )
            yield (one.name, other.name), Problem(where, f"they mount {volumes}, but each node has its own files under this name", fix)
