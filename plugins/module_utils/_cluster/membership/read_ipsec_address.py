# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the address that Docker uses for IPsec from its files and from the kernel, so also while it does not run."""

from __future__ import annotations

from ..._base.core.table import Document
from ..._base.core.values import host_part
from ..._base.kernel import host_network, netlink
from .addresses import is_address
from .ipsec_address import IpsecAddress, wrong_ipsec_address
from .ports import IPSEC_MARK


def read_wrong_ipsec_address(joined: Document) -> IpsecAddress | None:
    """Return the addresses if one differs from the advertised one in docker-state.json. None, too, if that cannot be read."""
    remote = host_part(joined.get("RemoteAddr") or "")
    # the name of a manager would need a lookup, which can hang
    if not (joined.get("LocalAddr") or is_address(remote)):
        return None
    try:
        own = host_network.addresses()
    except OSError:
        return None
    source = host_network.source_address(remote) if is_address(remote) else ""
    return wrong_ipsec_address(joined, own, source, _policy_sources())


def _policy_sources() -> set[str]:
    try:
        return {policy["from"] for policy in netlink.ipsec_policies() if policy["reqid"] == IPSEC_MARK}
    except OSError:  # the kernel has no IPsec
        return set()
