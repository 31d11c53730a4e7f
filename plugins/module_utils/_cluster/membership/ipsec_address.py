# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The address with which a node encrypts: Docker's "local address", which need not be the advertised one.

A join stores none. So at each start, Docker takes the listen address if that is a single one, and otherwise the source of the route to the
manager that the join has called (moby daemon/cluster/cluster.go: newNodeRunner). With another address than the advertised one, encrypted
networks are dead, and plain ones work. Without a route, Docker does not start.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from ..._base.core.table import Document
from ..._base.core.values import host_part

ALL_INTERFACES = ("", "0.0.0.0", "::")
UNTIL_RESTART = "MeshworkLocalAddrUntilRestart"
"""Our key in docker-state.json, with the address that the running Docker still uses. Docker drops it when it starts."""
REPORTED = "_ipsec"
"""The key below `host` in the result of cluster_info."""


@dataclass(frozen=True)
class IpsecAddress:
    """The addresses that Docker uses for IPsec `now` and at its `next_start`, which is empty if it will find none.

    `is_stored` is true if we have stored the `advertised` one since Docker has started.
    """

    advertised: str
    now: str
    next_start: str
    is_stored: bool = False

    @property
    def is_wrong_now(self) -> bool:
        return self.now != self.advertised

    @property
    def is_wrong_later(self) -> bool:
        return self.next_start != self.advertised

    @property
    def reason(self) -> str:
        """Return the difference with its effect."""
        if not self.next_start:
            return "this node has no route to the address at which it once joined, so Docker cannot start on it"
        advertises = f"this node advertises {self.advertised}"
        if self.is_wrong_now:
            return f"{advertises}, but Docker uses {self.now} for IPsec, so encrypted networks do not work on it"
        return f"{advertises}, but after its next start Docker uses {self.next_start} for IPsec, which ends encrypted networks on it"


def wrong_ipsec_address(joined: Document, own: Collection[str], source: str, in_use: Collection[str]) -> IpsecAddress | None:
    """Return the addresses if one differs from the advertised one.

    `joined` is docker-state.json, `own` are the addresses of the host, the best first, and `source` is that of its route to `RemoteAddr`.
    `in_use` are the sources of Docker's IPsec policies, which exist only while the node shares an encrypted network with another one.
    """
    advertised = host_part(joined.get("AdvertiseAddr") or "")
    listen = host_part(joined.get("ListenAddr") or "")
    next_start = joined.get("LocalAddr") or (source if listen in ALL_INTERFACES else listen)
    # behind NAT, the addresses must differ, and a separate data path is never encrypted (moby/moby#41421)
    if advertised not in own or joined.get("DataPathAddr") not in (None, "", advertised):
        return None if next_start else _without_route((advertised, joined.get("DataPathAddr"), *own), own)
    now = joined.get(UNTIL_RESTART) or next_start or advertised
    if in_use:
        now = advertised if advertised in in_use else min(in_use)
    found = IpsecAddress(advertised, now, next_start, UNTIL_RESTART in joined)
    return found if found.is_wrong_now or found.is_wrong_later else None


def _without_route(candidates: Sequence[Any], own: Collection[str]) -> IpsecAddress | None:
    """Return the addresses of a node that needs any address of its host to start."""
    address = next((candidate for candidate in candidates if candidate in own), "")
    return IpsecAddress(address, address, "") if address else None


def with_advertised_address(joined: Document, found: IpsecAddress) -> dict[str, Any]:
    """Return docker-state.json with which Docker encrypts with the advertised address from its next start on."""
    stored = {**joined, "LocalAddr": found.advertised}
    if found.is_wrong_now:
        stored[UNTIL_RESTART] = found.now
    return stored


def reported_ipsec_address(report: Mapping[str, Any]) -> IpsecAddress | None:
    """Return the wrong address from the result of cluster_info."""
    shown = (report.get("host") or {}).get(REPORTED)
    return IpsecAddress(**shown) if shown else None
