# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The interface of a host with a firewall."""

from abc import ABC, abstractmethod
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from .traffic import TIMEOUT

PEERS = ("first", "second")
OTHER = "other"
ITSELF = "itself"


@dataclass(frozen=True)
class Done:
    """The result of the module: `changed`, the descriptions of its steps, and all return values."""

    changed: bool
    descriptions: tuple[str, ...]
    returned: Mapping[str, Any]


class FirewallHost(ABC):
    """A host with one kind of firewall, and three clients: two peers and one other host.

    The host listens on 22/tcp, 2377/tcp, 7946/tcp, 7946/udp, 4789/udp and 9090/tcp. It forwards 8080/tcp to another machine, as Docker does
    with published ports. `open_by_default` is true if other hosts reach these ports without rules of the module.
    """

    open_by_default = True
    unsupported: Mapping[str, str] = {}
    """Tests that do not apply to this host, with the reason."""

    @abstractmethod
    def reset(self) -> None:
        """Restore the state before the first test."""

    @abstractmethod
    def address(self, who: str, family: int = 4) -> str:
        """The address of a peer ("first", "second"), of the "other" client or of the host ("itself")."""

    @abstractmethod
    def run(self, checking: bool = False, **options: Any) -> Done:
        """Run the module. By default, its `peers` are the two peers, and its `role` is manager."""

    @abstractmethod
    def ruleset(self) -> str:
        """All rules of the host without counters, from the firewall's own programs."""

    @abstractmethod
    def damages(self) -> tuple[str, ...]:
        """The names of manual changes that `damage` can make."""

    @abstractmethod
    def damage(self, name: str) -> None:
        """Change the rules of the module."""

    @abstractmethod
    def add_foreign_rules(self) -> None:
        """Add other rules that do not affect the three clients."""

    @abstractmethod
    def reload(self) -> None:
        """Reload or restart the firewall, and Docker if there is one."""

    def settle(self) -> None:  # noqa: B027 -- most have nothing to do
        """Make the firewall drop objects that it keeps after a removal until its next reload."""

    @abstractmethod
    def reboot(self) -> None:
        """Delete the rules in force, and load those for the boot."""

    @abstractmethod
    def wait_for_rollback(self) -> None:
        """Wait until the host has rolled back an unconfirmed change."""

    @abstractmethod
    def connect(self, who: str, protocol: str, port: int, family: int = 4, timeout: float = TIMEOUT) -> str:
        """The result of a connection to a port of the host: "open", "refused", "closed", or "silent" after the timeout."""

    @abstractmethod
    def receives_esp(self, who: str) -> bool:
        """Whether the host receives ESP packets of a client."""

    @abstractmethod
    def close(self) -> None:
        """Remove everything that the tests have created."""
