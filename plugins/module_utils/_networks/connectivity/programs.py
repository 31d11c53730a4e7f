# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Says from the sockets of a container why the connections to a published port reach no program."""

from __future__ import annotations

import ipaddress
from collections.abc import Collection, Mapping, Sequence
from typing import NamedTuple

from ..._base.core.wording import list_names

Sockets = Mapping[str, Sequence[str]]
"""The addresses on which each port listens: {"8080/tcp": ["0.0.0.0"]}."""
SHOWN_SOCKETS = 5


class Closed(NamedTuple):
    cause: str
    fix: str


NO_PORT = Closed("the program listens on no port", "It may still be starting. If it stays so, read its log")


def why_closed(target: str, sockets: Sockets, mesh_addresses: Collection[str], is_host_mode: bool) -> Closed | None:
    """Return why no program accepts the connections to a `target` port, such as "80/tcp". None if one does."""
    if not sockets:
        return NO_PORT
    if target not in sockets:
        cause = f"the program listens on {list_names(list(sockets), SHOWN_SOCKETS)}, not on {target}"
        return Closed(cause, "Correct the target port, unless the program is still starting")
    for text in sockets[target]:
        address = ipaddress.ip_address(text)
        address = getattr(address, "ipv4_mapped", None) or address
        if address.is_unspecified or str(address) in mesh_addresses or (is_host_mode and not address.is_loopback):
            return None
    cause = f"the program listens on {target} of {list_names(sockets[target], SHOWN_SOCKETS)} only"
    return Closed(cause, "Let it listen on 0.0.0.0")
