# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whether containers still reach each other while nodes get other data-path addresses, and afterwards.

The routes of a host choose the source address of its VXLAN packets. The receiver drops a packet whose source is not the data-path address
of the sender (Linux, vxlan_snoop: Docker's forwarding entries are permanent).
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import combinations, permutations

from ....module_utils._base.core.plan import Problem
from ....module_utils._cluster.membership.addresses import Interfaces


@dataclass(frozen=True)
class DataPath:
    """The data-path address of a host before and after the run. `sources` has the source address of its route to each address."""

    host: str
    old: str
    new: str
    interfaces: Interfaces
    sources: Mapping[str, str]

    @property
    def moves(self) -> bool:
        return self.old != self.new

    @property
    def in_use(self) -> bool:
        """Return whether the host still has the old address."""
        return any(self.old in own for own in self.interfaces.values())

    def needs_route(self, target: str) -> bool:
        """Return whether the kernel prefers another address of the same interface.

        A route can correct this, since the way stays the same.
        """
        source = self.sources.get(target, self.new)
        return self.moves and source != self.new and any({source, self.new} <= set(own) for own in self.interfaces.values())

    def reaches(self, target: str, address: str) -> bool:
        """Return whether packets to `target` leave with this address of the host."""
        return self.sources.get(target, address) == address or (address == self.new and self.needs_route(target))


def source_routes(own: DataPath, paths: Sequence[DataPath]) -> dict[str, str]:
    """Return the source address for each destination to which a host needs a route."""
    targets = (address for other in paths if other is not own for address in (other.old, other.new))
    return {target: own.new for target in targets if own.needs_route(target)}


def lasting_problems(paths: Sequence[DataPath]) -> list[Problem]:
    """Return one problem for each host whose containers would not reach those of another host after the run."""
    problems: dict[str, Problem] = {}
    for own, other in permutations(paths, 2):
        # a rule of the user can translate a source address that the run does not change
        as_before = not own.moves and own.sources.get(other.new) == own.sources.get(other.old)
        if not as_before and not own.reaches(other.new, own.new):
            reason = f"its packets to {other.new} leave with the source address {own.sources[other.new]}"
            reason += f", and {other.host} would drop all container traffic that does not come from {own.new}"
            fix = f"Give all nodes data-path addresses in the same network, or add a route to {other.new} with `src {own.new}`"
            problems.setdefault(own.host, Problem(own.host, reason, fix))
    return list(problems.values())


def interruptions(paths: Sequence[DataPath]) -> Iterator[str]:
    """Yield the line of the plan if moved nodes and the others do not reach each other. `paths` are in the order of the moves."""
    for first, later in combinations([path for path in paths if path.moves], 2):
        if later.in_use and not (first.reaches(later.old, first.new) and later.reaches(first.new, later.old)):
            yield (
                "Until the last node has moved, containers on moved nodes and on the others do not reach each other, and published ports "
                f"lose requests: {first.new} and {later.old} are in different networks."
            )
            return
