# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A connection through a host, and what becomes of it. The host reports this to `doctor` and `trace`."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple

from ..._base.core.table import Document

LISTED, OUTSIDE, NODE, POSSIBLE, WAITING = "listed", "outside", "node", "possible", "waiting"
"""The clients of a published port: a source of its limit, an address behind the default route, another node,
one that only a rule or a route suggests, and one whose handshake conntrack shows as incomplete."""
TRACED = "traced"
"""A client of another address of the host. No client is known to use it, so only `trace` shows it."""
EGRESS, FAILED, QUERY = "egress", "failed", "query"
"""Connections out: one to any server, one that a task has tried in vain, and an unanswered query to a nameserver."""

LIMITED, LOST, DENIED, MISDIRECTED, UNTRANSLATED = "limited", "lost", "denied", "misdirected", "untranslated"
"""What the rules do: a limit of the collection applies, a rule of Docker is missing, or another rule interferes."""
UNSERVED = "unserved"
"""Docker does not publish the port for IPv6."""
UNROUTABLE, DETOUR, REVERSE_PATH, NOT_FORWARDED = "unroutable", "detour", "reverse path", "not forwarded"
OF_ROUTES = (UNROUTABLE, DETOUR, REVERSE_PATH, NOT_FORWARDED)


@dataclass(frozen=True)
class Flow:
    """The first packet of a connection. `incoming` is "" if the host sends it."""

    kind: str
    protocol: str
    source: str
    destination: str
    port: int
    incoming: str
    sources: str = ""
    """The subnet for which the source stands, "" for any client."""
    receivers: Sequence[str] = ()
    """The addresses of the container or of the routing mesh behind a published port, if they are known."""
    target_port: int = 0
    service: str = ""

    @property
    def is_inbound(self) -> bool:
        return self.kind not in (EGRESS, FAILED, QUERY)

    @property
    def is_ipv6(self) -> bool:
        return ":" in self.destination

    @property
    def named_port(self) -> str:
        return f"{self.port}/{self.protocol}"

    @property
    def client(self) -> str:
        return self.sources or f"outside {'IPv6 ' if self.is_ipv6 else ''}clients on {self.incoming}"


class Fix(NamedTuple):
    """What to do, and the lines for a shell of root on the host."""

    advice: str = ""
    commands: Sequence[str] = ()


@dataclass(frozen=True)
class Obstacle:
    """The rule, route or kernel parameter at which a packet ends."""

    kind: str
    place: str
    effect: str
    is_reply: bool = False
    owner: str = ""
    is_selective: bool = False
    """Whether other clients, or connections to other servers, can pass. Such a rule is probably intended."""
    advice: str = ""
    commands: Sequence[str] = ()
    interface: str = ""
    """Where a detour leads."""

    @property
    def is_route(self) -> bool:
        return self.kind in OF_ROUTES

    @property
    def named_place(self) -> str:
        return f"{self.place} (probably from {self.owner})" if self.owner else self.place

    def __str__(self) -> str:
        return f"{self.effect}: {self.named_place}" if self.place else self.effect


@dataclass(frozen=True)
class Passage:
    """The `steps` of a flow up to its first obstacle, each as a lookup and its result.

    Each later obstacle is what the packet meets after the fixes of those before it.
    """

    flow: Flow
    steps: Sequence[tuple[str, str]] = ()
    obstacles: Sequence[Obstacle] = ()

    @property
    def end(self) -> Obstacle | None:
        return self.obstacles[0] if self.obstacles else None

    @property
    def commands(self) -> list[str]:
        return list(dict.fromkeys(line for obstacle in self.obstacles for line in obstacle.commands))


def read_passage(document: Document) -> Passage:
    """Read a passage in the result of the module."""
    obstacles = [Obstacle(**obstacle) for obstacle in document["obstacles"]]
    return Passage(Flow(**document["flow"]), document["steps"], obstacles)
