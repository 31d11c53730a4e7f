# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How containers resolve the names outside of the swarm, and what their nameservers answer. Pure."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass

from ..._base.core.table import Document

EMBEDDED_DNS = "127.0.0.11"
MAX_SERVERS = 3
"""Neither dockerd nor the C library asks more."""


@dataclass(frozen=True)
class Server:
    """A nameserver. Docker asks it from the namespace of the container, unless `from_host` is true."""

    address: str
    from_host: bool = True
    error: str = ""
    """Why there was no response."""
    timed_out: bool = False
    refusal: str = ""
    """REFUSED or SERVFAIL, if it has said nothing else."""
    resolved: Sequence[str] = ()
    unknown: Sequence[str] = ()
    """Of the names that tasks have asked in vain, those for which it has an address, and those for which it has none."""
    wildcards: Sequence[str] = ()
    """The search domains in which it has an address for every name."""


@dataclass(frozen=True)
class Resolver:
    """The resolv.conf of a host, or of its `containers` with the same settings."""

    servers: Sequence[Server] = ()
    search: Sequence[str] = ()
    ndots: int = 0
    """0 also if the file does not set it."""
    overrides: Sequence[str] = ()
    """What is not from the host, but from the service or from daemon.json: nameservers, search or options."""
    is_default: bool = False
    """Whether Docker has chosen public servers, since a container on the default bridge can use none of the host."""
    is_fallback: bool = False
    """Whether Docker's own DNS server guesses servers, since the host has none. From Engine 29.10 on, it tries the loopback addresses."""
    containers: Sequence[str] = ()

    @property
    def addresses(self) -> list[str]:
        return [server.address for server in self.servers]


def read_resolver(document: Document) -> Resolver:
    """Return a resolver from the evidence."""
    return Resolver(**{**document, "servers": [Server(**server) for server in document["servers"]]})


def listed_nameservers(text: str) -> list[str]:
    """Return the addresses in the lines `nameserver` of a resolv.conf."""
    return re.findall(r"^\s*nameserver[ \t]+([^\s%]+)", text, re.M)


def parse_resolver(text: str) -> Resolver | None:
    """Parse a resolv.conf. None if it hides the servers behind that of Docker: only Engine 26 and newer lists them in a comment."""
    servers = [Server(address) for address in listed_nameservers(text)]
    is_embedded = servers[:1] == [Server(EMBEDDED_DNS)]
    if is_embedded:
        forwarded = _words(r"# ExtServers: \[(.*)\]", text)
        if not forwarded and "NO EXTERNAL NAMESERVERS" not in text:
            return None
        servers = [Server(re.sub(r"host\(|\)|%.*", "", word), word.startswith("host(")) for word in forwarded]
    search = [domain.rstrip(".") for domain in _words(r"(?:search|domain)[ \t](.*)", text) if domain != "."]
    ndots = _words(r"options.*\bndots:(\d+)", text)
    overrides = _words(r"# Overrides: \[(.*)\]", text)
    is_guessed = "# Used default nameservers" in text
    return Resolver(
        tuple(servers[:MAX_SERVERS]),
        tuple(search),
        int(ndots[0]) if ndots else 0,
        tuple(overrides),
        is_default=is_guessed and not is_embedded,
        is_fallback=is_guessed and is_embedded,
    )


def _words(pattern: str, text: str) -> list[str]:
    """Return the words in the last line that matches."""
    return "".join(re.findall(f"^{pattern}", text, re.M)[-1:]).split()
