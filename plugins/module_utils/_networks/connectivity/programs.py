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
    may_be_starting: bool = False


NO_PORT = Closed("the program listens on no port", "It may still be starting, so wait. If it stays so, read its log", True)


def why_closed(
    target: str, sockets: Sockets, mesh_addresses: Collection[str], is_host_mode: bool, is_refused: bool = False
) -> Closed | None:
    """Return why no program accepts the connections to a `target` port, such as "80/tcp". None if one does.

    A socket on :: usually accepts IPv4, too. So it is a cause only if each connection with IPv4 `is_refused`.
    """
    if not sockets:
        return NO_PORT
    if target not in sockets:
        cause = f"the program listens on {list_names(list(sockets), SHOWN_SOCKETS)}, not on {target}"
        number = target.partition("/")[0]
        protocols = [port.partition("/")[2] for port in sockets if port.partition("/")[0] == number]
        fix = f"Publish the port with /{protocols[0]}" if protocols else "Correct the target port"
        return Closed(cause, f"{fix}, unless the program is still starting", True)
    if is_refused and list(sockets[target]) == ["::"]:
        return Closed(f"the program listens on {target} of ::, and probably accepts only IPv6", "Let it also listen on 0.0.0.0")
    for text in sockets[target]:
        address = ipaddress.ip_address(text)
        address = getattr(address, "ipv4_mapped", None) or address
        if address.is_unspecified or str(address) in mesh_addresses or (is_host_mode and not address.is_loopback):
            return None
    cause = f"the program listens on {target} of {list_names(sockets[target], SHOWN_SOCKETS)} only"
    return Closed(cause, "Let it listen on 0.0.0.0")
