# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lists the whole ruleset of nftables, also on a host without the program `nft`."""

from __future__ import annotations

import ctypes

from ..._base.core.commands import Command
from ..._base.core.errors import CommandFailed
from ..._base.system.host import Host

LIBRARY = "libnftables.so.1"
HANDLES, JSON = 1 << 3, 1 << 4
"""NFT_CTX_OUTPUT_HANDLE and NFT_CTX_OUTPUT_JSON in libnftables(3)."""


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
