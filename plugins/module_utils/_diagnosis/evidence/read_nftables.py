# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the rules of nftables. The kernel applies them also on a host without the program `nft`."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ..._base.core.errors import CommandFailed
from ..._base.system.host import Host
from ..._firewall.backends.read_nftables_listing import HANDLES, JSON, list_ruleset
from ..._firewall.rules.guard import ENCRYPTION_TABLE
from ..._firewall.ruleset.model import Ruleset
from ..._firewall.ruleset.nftables import from_nft
from ..._firewall.ruleset.nftables_parse import Chain, read_ruleset

SUBJECT = "rules of nftables"
FOLLOWED = ("ip", "inet")
LINK_LAYER = ("netdev", "bridge")


def read_nftables(host: Host, chains: Sequence[Mapping[str, Any]], unread: dict[str, str]) -> Ruleset:
    """Return the rules that iptables does not show.

    `chains` are those that the kernel lists. Adds to `unread` what is missing in the result.
    """
    others = []
    for chain in chains:
        if chain["table"] == ENCRYPTION_TABLE:
            continue
        if chain["family"] in (*FOLLOWED, *LINK_LAYER) and not Chain("ip", chain["table"], chain["name"]).of_iptables:
            policy = " (policy drop)" if chain["drops"] else ""
            others.append(f"{chain['family']} {chain['table']} {chain['name']}{policy}")
    if not others and not host.has("nft"):
        return Ruleset()
    try:
        ruleset = list_ruleset(host, JSON)
        if not any(f'"{action}"' in ruleset for action in ("drop", "reject", "dnat", "redirect", "snat", "masquerade", "notrack", "mark")):
            return Ruleset()
        tables = read_ruleset(ruleset)
        early = [" ".join(key) for key, table in tables.items() if table.family in LINK_LAYER and "drop" in repr(table)]
        if early:
            unread[SUBJECT] = f"table {', '.join(early)} drops packets, and only the families ip and inet are checked"
        # the table of the guard drops only what lacks IPsec, which has findings of its own
        return from_nft(tables, list_ruleset(host, HANDLES), skipped=ENCRYPTION_TABLE)
    except CommandFailed as error:
        if others:
            unread[SUBJECT] = f"the kernel has the chain {', '.join(others)}. {error}"
        return Ruleset()
