# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the rules of nftables. The kernel applies them also on a host without the program `nft`."""

from __future__ import annotations

import ctypes
from collections.abc import Mapping, Sequence
from typing import Any

from ..._base.core.commands import Command
from ..._base.core.errors import CommandFailed
from ..._base.system.host import Host
from ..._firewall.backends.nftables_parse import Chain, read_ruleset
from ..._firewall.encryption.packet_path import Ruleset
from ..._firewall.rules.guard import ENCRYPTION_TABLE
from .nftables import FOLLOWED, parse

SUBJECT = "rules of nftables"
LIBRARY = "libnftables.so.1"
HANDLES, JSON = 1 << 3, 1 << 4
"""NFT_CTX_OUTPUT_HANDLE and NFT_CTX_OUTPUT_JSON in libnftables(3)."""
LINK_LAYER = ("netdev", "bridge")


def read_nftables(host: Host, chains: Sequence[Mapping[str, Any]], unread: dict[str, str]) -> dict[str, Ruleset]:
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
        return {}
    try:
        ruleset = list_ruleset(host, JSON)
        if not any(f'"{action}"' in ruleset for action in ("drop", "reject", "dnat", "redirect")):
            return {}
        early = [" ".join(key) for key, table in read_ruleset(ruleset).items() if table.family in LINK_LAYER and "drop" in repr(table)]
        if early:
            unread[SUBJECT] = f"table {', '.join(early)} drops packets, and only the families ip and inet are checked"
        return {"nft": parse(ruleset, list_ruleset(host, HANDLES))}
    except CommandFailed as error:
        if others:
            unread[SUBJECT] = f"the kernel has the chain {', '.join(others)}. {error}"
        return {}


def list_ruleset(host: Host, form: int) -> str:
    """Return the ruleset, from the program or else from its library, which firewalld installs. Raises CommandFailed."""
    if host.has("nft"):
        return host.output(Command(("nft", "-j" if form == JSON else "-a", "list", "ruleset")))
    try:
        library = ctypes.CDLL(LIBRARY)
    except OSError:
        raise CommandFailed("Install the package nftables, which has the program nft") from None
    library.nft_ctx_new.restype = ctypes.c_void_p
    library.nft_ctx_get_output_buffer.restype = ctypes.c_char_p
    context = ctypes.c_void_p(library.nft_ctx_new(0))
    try:
        library.nft_ctx_output_set_flags(context, form)
        library.nft_ctx_buffer_output(context)
        library.nft_ctx_buffer_error(context)
        if library.nft_run_cmd_from_buffer(context, b"list ruleset"):
            raise CommandFailed(f"{LIBRARY} cannot list the rules. Install the package nftables, which has the program nft")
        return bytes(library.nft_ctx_get_output_buffer(context)).decode("utf-8", "replace")
    finally:
        library.nft_ctx_free(context)
