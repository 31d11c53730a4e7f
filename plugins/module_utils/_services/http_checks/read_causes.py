# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads from the containers of this node why ports do not answer."""

from __future__ import annotations

from collections.abc import Sequence

from ..._base.core.waiting import look_until
from ..._base.engine.client import Engine
from ..._networks.connectivity.read_programs import read_program_ports
from .answers import UNSENT
from .silent_ports import SilentPort


def read_causes(engine: Engine, ports: Sequence[SilentPort], seconds: float = 0, start_seconds: float = 0) -> list[SilentPort]:
    """Return the ports with their causes. A program gets `start_seconds` to open its first socket.

    One that has needed this time, or that no request has waited for, then gets `seconds` to listen on its port.
    """

    def look() -> list[SilentPort]:
        sockets = {container: read_program_ports(engine, container) for container in {port.container for port in ports}}
        return [port.with_sockets(sockets[port.container]) for port in ports]

    found = look()
    starting = {port.name for port in found if port.listens_nowhere and start_seconds}
    if starting:
        found = look_until(look, lambda seen: not any(port.listens_nowhere for port in seen), start_seconds)
        if any(port.listens_nowhere for port in found):
            return found

    def is_settled(seen: Sequence[SilentPort]) -> bool:
        return not any(port.cause and (port.state == UNSENT or port.name in starting) for port in seen)

    return found if is_settled(found) else look_until(look, is_settled, seconds)
