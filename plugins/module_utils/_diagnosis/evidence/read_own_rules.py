# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the firewall rules of this collection, and the state of their guard."""

from __future__ import annotations

from typing import Any, TypedDict

from ..._base.core.errors import SwarmError
from ..._base.system.host import Host
from ..._firewall.guard_service.read_guard_tables import drops_cleartext
from ..._firewall.guard_service.read_lost_rules import FALLBACK, StoredRules, stored_limits
from ..._firewall.guard_service.read_networks import read_unprotected
from ..._firewall.guard_service.read_overlays import read_overlays
from ..._firewall.rules import guard


class OwnRules(TypedDict, total=False):
    """The rules that the last run has stored, and whether the kernel has them. `error` replaces all other keys."""

    error: str
    backends: list[str]
    published: list[dict[str, Any]]
    blocks_others: bool
    lost: bool
    fallback: bool
    """The guard closes the ports in place of firewalld."""
    guard_stopped: bool
    marked_vnis: list[int]
    """The networks that the guard keeps encrypted."""
    unprotected: list[str]
    """The encrypted networks in use for which the guard has no table."""
    can_mark: bool
    drops_cleartext: bool
    """The guard sets the last mark of these networks, and drops what lacks IPsec."""


def read_own_rules(host: Host, has_encrypted: bool = False) -> OwnRules:
    """Read the state of this collection's firewall rules, and change nothing."""
    try:
        stored = StoredRules(host)
        layers = [layer for families in stored.backends.values() for layer in families.values()]
        repairs = stored.repairs()
        if stored.errors and not repairs:
            return OwnRules(error="; ".join(stored.errors))
        blocks_others = any(entry.verb == "block" for layer in layers for entry in layer.entries or ())
        uses_fallback = not repairs and any(f"-j {FALLBACK.name}" in text for text in stored.saved.values())
        return OwnRules(
            backends=list(stored.backends),
            published=stored_limits(stored.backends),
            blocks_others=blocks_others,
            lost=bool(repairs),
            fallback=uses_fallback,
            guard_stopped=host.exists(guard.UNIT_FILE) and not host.exists(guard.RUNNING),
            marked_vnis=sorted(vni for overlay in read_overlays() if overlay.marked for vni in overlay.vnis),
            unprotected=read_unprotected(host) if has_encrypted else [],
            can_mark=not host.exists(guard.NO_MARKS),
            drops_cleartext=drops_cleartext(),
        )
    except (SwarmError, OSError) as error:
        return OwnRules(error=str(error))
