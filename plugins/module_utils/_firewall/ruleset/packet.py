# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A packet as the rules of a firewall see it, and the hooks of the kernel that it passes."""

from __future__ import annotations

from dataclasses import dataclass, replace

INCOMING = ("PREROUTING", "INPUT")
OUTGOING = ("OUTPUT", "POSTROUTING")
NEW, ESTABLISHED, UNTRACKED, INVALID = "NEW", "ESTABLISHED", "UNTRACKED", "INVALID"
CLIENT_PORT = 47613
"""A port from the range that Linux gives to clients. No rule should name it."""
BARE_PROTOCOLS = {"50": "esp", "112": "vrrp"}
"""The protocols without ports by their numbers. Firewalls print the one or the other."""


@dataclass(frozen=True)
class Packet:
    """One unicast packet that is no fragment, and within each rate limit.

    An address that is "" is not known, nor is a value that is None. An unknown interface
    is not `lo`, and an unknown source port is not privileged.
    """

    protocol: str
    port: int | None = 0
    source: str = ""
    destination: str = ""
    incoming: str | None = ""
    outgoing: str | None = ""
    source_port: int | None = CLIENT_PORT
    to_host: bool | None = True
    from_host: bool | None = False
    ipsec: bool = False
    sent_by_program: bool = True
    """False for packets that the kernel sends, such as VXLAN."""
    vni: int = 0
    state: str = NEW
    is_reply: bool = False
    original: tuple[str, int | None] | None = None
    """The address and the port to which the client has connected, if DNAT has changed them."""
    masqueraded: bool = False
    mark: int | None = None
    connmark: int | None = None

    @property
    def family(self) -> int:
        return 6 if ":" in self.source or ":" in self.destination else 4

    @property
    def is_tracked(self) -> bool:
        return self.state not in (UNTRACKED, INVALID)

    @property
    def server(self) -> tuple[str, int | None]:
        """The address and the port to which the client has connected, as conntrack has them."""
        if not self.is_tracked:
            return "", None
        if self.original:
            return self.original
        if self.is_reply:
            return self.source, self.source_port
        return self.destination, self.port

    def reply(self) -> Packet:
        """Return the answer of the receiver, on the same interfaces."""
        return replace(
            self,
            source=self.destination,
            destination=self.source,
            port=self.source_port,
            source_port=self.port,
            incoming=self.outgoing,
            outgoing=self.incoming,
            to_host=self.from_host,
            from_host=self.to_host,
            state=ESTABLISHED,
            is_reply=True,
            mark=None,
        )
