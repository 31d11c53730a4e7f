# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the preflight checks compare, and what they return."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import permutations

from ....module_utils._base.core.table import Document
from ....module_utils._diagnosis.preflight.peers import DENIED, ESP, GOSSIP_UDP, NO_PORTS, Peer, expected
from ....module_utils._networks.definitions.model import is_encrypted

SHOWN = 4


@dataclass(frozen=True)
class PreflightProblem:
    """What a check found. A `warning` does not stop the run."""

    text: str
    fix: str
    warning: bool = False


@dataclass(frozen=True)
class Result:
    """One row of the table."""

    name: str
    problems: tuple[PreflightProblem, ...]
    passed: str
    ignored: bool = False
    untested: str = ""
    """What the check has left out."""

    @property
    def state(self) -> str:
        if not self.problems:
            return "untested" if self.untested else "ok"
        if self.ignored:
            return "ignored"
        return "warning" if all(problem.warning for problem in self.problems) else "error"


@dataclass(frozen=True)
class Preflight:
    """What the checks compare.

    `facts` has the requirements, the sent and the arrived packets of each host by name. `networks` are the entries of swarm_networks and
    swarm_ingress, `pools` the default address pools. `swarm_encrypts` is true if a network of the swarm is or will be encrypted.
    `chosen` are the hosts whose address the run has chosen, since the inventory has none. The run will configure the firewalls
    of the `opened` hosts. The `drained` ones take no tasks, so they need no ESP yet.
    """

    peers: tuple[Peer, ...]
    facts: Mapping[str, Document]
    data_path_port: int = 4789
    networks: Sequence[Document] = field(default_factory=tuple)
    pools: Sequence[str] = ()
    swarm_encrypts: bool = False
    chosen: Collection[str] = ()
    opened: Collection[str] = ()
    drained: Collection[str] = ()

    @property
    def encrypted(self) -> bool:
        return self.swarm_encrypts or any(map(is_encrypted, self.networks))

    @property
    def pairs(self) -> list[tuple[Peer, Peer]]:
        """Return each sender with each receiver."""
        return list(permutations([peer for peer in self.peers if peer.name in self.facts], 2))

    def is_held_back(self, sender: Peer, receiver: Peer) -> bool:
        """Return whether the sender filters its output, which this run will open. TCP gets no error for that."""
        if sender.name not in self.opened:
            return False
        sent = self.facts[sender.name]["sent"].get(receiver.name, {})
        return DENIED in (sent.get(GOSSIP_UDP), sent.get(ESP))

    def needed(self, sender: Peer, receiver: Peer) -> dict[str, tuple[str, str]]:
        """Return the packets that must arrive. A run that only begins to need ESP does not depend on the other ports."""
        if self.is_held_back(sender, receiver):
            return {}
        members = self.facts[sender.name].get("members", NO_PORTS)
        ports = expected(sender, receiver, self.data_path_port, self.encrypted, members)
        if members == ESP and sender.member and receiver.member:
            return {port: pair for port, pair in ports.items() if port == ESP}
        return ports


def name_hosts(names: Sequence[str], everyone: int, what: str = "hosts") -> str:
    """Return the first names, and the number of the others. If there are no others than these, "all hosts"."""
    if len(names) == everyone and len(names) > 1:
        return f"all {what}"
    return ", ".join(names[:SHOWN]) + (f" and {len(names) - SHOWN} more" if len(names) > SHOWN else "")
