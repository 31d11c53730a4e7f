# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Closes the ports as soon as the kernel reports a flush, until the next check has restored the rules.

The rules themselves must wait for the tool: a chain that returns after `iptables -F` would make the `iptables -X` of its script fail.
So a temporary table of nftables closes the same ports. It disturbs no script, and needs no program.
"""

from __future__ import annotations

import ipaddress
import threading
from collections.abc import Iterator, Sequence

from ..._base.core.commands import Command
from ..._base.kernel import nf_tables as nft
from ..._base.system.host import Host
from ..backends.apply_iptables import read_families
from ..backends.iptables_chain import MARK
from ..docker_copy.plan import published_ports
from ..docker_copy.read_copy import kernel_table, read_memory
from ..rules.model import FAMILIES, Published
from ..ruleset.docker_rules import USER_CHAIN
from .apply_guard_lock import GuardLock
from .read_lost_rules import read_backends, stored_closings

TABLE = nft.Table(nft.INET, "meshwork_closing", ())
CLOSING_WORDS = (MARK.encode(), b"meshwork-swarm")
"""Our rules have the first one in their comment. In firewalld, they have the second one in the name of their chain."""
BEFORE_NAT = -150
_NOT_FROM_OUTSIDE = (nft.arrives_on_loopback(), nft.is_for_another_host(), nft.is_reply())


class Closing:
    """The temporary table. One thread adds it, and another one removes it.

    The guard keeps its lock meanwhile, so that no run reads the table or changes the limits.
    """

    def __init__(self, host: Host, lock: GuardLock) -> None:
        self._host, self._lock = host, lock
        self._mutex = threading.Lock()
        self._table = TABLE
        self._iptables_uses_nf_tables = host.has("iptables") and "nf_tables" in host.run(Command(("iptables", "--version"))).output
        self._has_stopped = False
        self.flushes = 0

    def close(self, has_lost_rules: bool) -> Iterator[str]:
        """Take a change of the rules. A second flush can remove only this table. Raises SwarmError and OSError."""
        with self._mutex:
            is_flush = has_lost_rules or (self._table.chains and not nft.is_complete(self._table))
            # a run that has the lock deletes rules on purpose
            if self._has_stopped or not (is_flush and self._lock.take(self)):
                return
            self.flushes += 1
            is_new = not self._table.chains
            table = TABLE._replace(chains=[_chain(name, limits) for name, limits in self._read_limits().items() if limits])
            self._table = TABLE
            if table.chains:
                nft.write_table(table)
                self._table = table
        if is_new and table.chains:
            yield f"added table inet {TABLE.name}, which closes the ports until the rules are back"

    def end(self, flushes: int) -> Iterator[str]:
        """Remove the table after a check that began at this number of `flushes`. Raises OSError."""
        with self._mutex:
            if flushes == self.flushes:
                yield from self._remove()

    def stop(self) -> Iterator[str]:
        """Remove the table for good. Raises OSError."""
        with self._mutex:
            self._has_stopped = True
            yield from self._remove()

    def _remove(self) -> Iterator[str]:
        self._table = TABLE
        try:
            # a tool can also have loaded a table that it has saved
            if nft.read_rules(TABLE):
                nft.delete_table(TABLE)
                yield f"removed table inet {TABLE.name}"
        finally:
            self._lock.release(self)

    def _read_limits(self) -> dict[str, list[Published]]:
        """Return the limits of each chain. A packet must pass all chains."""
        limits = {"docker_user": self._ports_without_user_chain()}
        for backend, layers in read_backends(self._host):
            limits[f"{backend}_swarm"], limits[f"{backend}_published"] = stored_closings(layers)
        return limits

    def _ports_without_user_chain(self) -> list[Published]:
        """Return all published ports if the flush has emptied DOCKER-USER. docker-proxy would serve them to any client."""
        ports: set[str] = set()
        for family in read_families(self._host) if self._iptables_uses_nf_tables else ():
            memory = read_memory(self._host, family)
            if memory.user.chains and USER_CHAIN not in nft.read_rules(kernel_table(family, "filter")):
                ports.update(published_ports(memory.copy))
        no_sources = dict.fromkeys(FAMILIES, ())
        return [Published(protocol, int(number), no_sources) for number, protocol in (port.split("/") for port in sorted(ports))]


def _chain(name: str, limits: Sequence[Published]) -> nft.Chain:
    rules = [match + nft.accept() for match in _NOT_FROM_OUTSIDE]
    for limit in limits:
        to_port = nft.has_port(limit.protocol, limit.ports)
        for sources in limit.sources.values():
            rules += [to_port + nft.has_source(ipaddress.ip_network(source)) + nft.accept() for source in sources]
        rules.append(to_port + nft.drop())
    return nft.Chain(name, nft.PREROUTING, BEFORE_NAT, rules)
