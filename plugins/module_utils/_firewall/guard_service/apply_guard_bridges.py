# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keeps the bridges of Docker closed while its rules are missing, with a copy of those that the guard has seen since the boot."""

from __future__ import annotations

import json
import re
import socket
from collections.abc import Iterator, Sequence
from contextlib import suppress

from ..._base.core.commands import Command, RemoveFile, WriteFile
from ..._base.core.docker_names import DOCKER_TABLE
from ..._base.core.errors import SwarmError
from ..._base.kernel import nf_tables
from ..._base.system.docker_process import docker_pid, wants_policy, writes_rules
from ..._base.system.host import Host
from ..backends.apply_iptables import NAME
from ..backends.apply_iptables_boot import restore_command
from ..rules.guard import SEEN_BRIDGES
from ..ruleset.docker_rules import PREFIX
from ..ruleset.iptables import split_table
from ..ruleset.model import NFT
from .apply_guard_overlay_table import IS_ACTIVE
from .bridge_rules import (
    CHAIN,
    JUMP,
    TABLE,
    BridgeRules,
    exposed_bridges,
    iptables_copy,
    needs_policy,
    nftables_copy,
    of_iptables,
    of_nftables,
)
from .read_lost_rules import StoredRules

FAMILIES = {4: "ip", 6: "ip6"}
_ENDS_WITH_NETWORK = re.compile("docker0|docker_gwbridge|br-[0-9a-f]{12}")
"""A bridge with another name can be the user's, and then outlasts its network and its rules."""


class Bridges:
    """The last complete rules of one address family, the Docker that wrote them, and the index of each of its bridges."""

    def __init__(self, host: Host, family: int) -> None:
        self._host, self._family = host, family
        self._process, self._rules = "", BridgeRules()
        self._indexes: dict[str, int] = {}
        self._loaded: object = None
        with suppress(SwarmError, ValueError, KeyError, TypeError):
            seen = json.loads(host.read(SEEN_BRIDGES[family]) or "")
            self._process, self._indexes, self._rules = seen["process"], seen["indexes"], BridgeRules(**seen["rules"])

    def observe(self, stored: StoredRules) -> list[str]:
        """Return the bridges that have lost their rules. Without any, note the current rules. Raises SwarmError and OSError."""
        host, current, process = self._host, self._read(stored.saved[self._family]), docker_pid(self._host)
        # a rule that iptables cannot list hides its whole table, which is no flush
        if (self._family, "filter") in stored.unread and self._has_chains_of_docker():
            return []
        indexes = {name: index for index, name in socket.if_nameindex()}
        existing = [name for name in self._rules.closing if name in indexes and indexes[name] == self._indexes.get(name)]
        exposed = exposed_bridges(self._rules, stored.saved[self._family])
        lost = [name for name in existing if name in exposed or not set(self._rules.closing[name]) <= set(current.closing.get(name, ()))]
        # another Docker can have other networks, another backend, or none
        is_replaced = process != self._process and (current.closing or not writes_rules(host, process, self._family))
        if is_replaced and needs_policy(self._rules, current) and wants_policy(host, process):
            host.output(restore_command(self._family, "*filter\n:FORWARD DROP [0:0]\nCOMMIT\n"))
            current = current._replace(drops=True)
        if is_replaced or not any(map(_ENDS_WITH_NETWORK.fullmatch, lost)):
            lost, self._rules = [], current
            self._indexes = {name: indexes[name] for name in current.closing if name in indexes}
        elif self._rules.drops and not current.program:
            self._rules = self._rules._replace(lost_policy=True)
        if process != self._process and host.run(IS_ACTIVE).output.strip() == "active":
            self._process = process
        text = json.dumps({"process": self._process, "indexes": self._indexes, "rules": self._rules._asdict()})
        # a full /run must not prevent a repair
        with suppress(SwarmError):
            if host.read(SEEN_BRIDGES[self._family]) != text:
                host.write(WriteFile(SEEN_BRIDGES[self._family], text))
        return lost

    def keep(self, stored: StoredRules) -> Iterator[str]:
        """Load the copy, or remove it once Docker has its rules again. Raises SwarmError and OSError."""
        lost = self.observe(stored)
        if self._apply(stored, lost):
            closed = f"closed {', '.join(lost)} while the rules of Docker are missing"
            yield f"{closed if lost else 'left the bridges to the rules of Docker'} ({NAME[self._family]})"

    def release(self, stored: StoredRules, forgets: bool) -> None:
        """Remove the copy. Raises SwarmError and OSError."""
        self._apply(stored, ())
        if forgets:
            self._host.remove(RemoveFile(SEEN_BRIDGES[self._family]))

    def _table(self, name: str) -> nf_tables.Table:
        return nf_tables.Table(nf_tables.IP_FAMILIES[FAMILIES[self._family]], name, ())

    def _has_chains_of_docker(self) -> bool:
        return any(chain.startswith(PREFIX) for chain in nf_tables.read_rules(self._table("filter")))

    def _read(self, saved: str) -> BridgeRules:
        if nf_tables.read_rules(self._table(DOCKER_TABLE)) and self._host.has("nft"):
            return of_nftables(self._host.output(Command(("nft", "list", "table", FAMILIES[self._family], DOCKER_TABLE))))
        return of_iptables(saved)

    def _apply(self, stored: StoredRules, lost: Sequence[str]) -> bool:
        """Return whether a rule has changed."""
        of_table, of_chains = (lost, ()) if self._rules.program == NFT else ((), lost)
        has_changed = self._write_table(of_table)
        if (self._family, "mangle") in stored.unread:
            return has_changed
        return self._write_chains(of_chains, stored.saved[self._family]) or has_changed

    def _write_table(self, lost: Sequence[str]) -> bool:
        exists = bool(nf_tables.read_rules(self._table(TABLE)))
        if not lost:
            if exists:
                nf_tables.delete_table(self._table(TABLE))
            return exists
        copy = nftables_copy(self._rules, lost, f"{FAMILIES[self._family]} {TABLE}")
        if exists and copy == self._loaded:
            return False
        self._host.output(Command(("nft", "-f", "-"), copy))
        self._loaded = copy
        return True

    def _write_chains(self, lost: Sequence[str], saved: str) -> bool:
        mangle = split_table(saved, "mangle")
        own = {name: chain.lines for name, chain in mangle.items() if name.startswith(CHAIN)}
        forward = mangle["FORWARD"].lines if "FORWARD" in mangle else []
        uses_sets = lost and "--match-set" in str((self._rules.chains, saved))
        sets = self._host.run(Command(("ipset", "list", "-name"))).output.split() if uses_sets else ()
        copy = iptables_copy(self._rules, lost, saved, sets) if lost else {}
        is_complete = all(name in own and len(own[name]) >= len(lines) for name, lines in copy.items())
        # the jump comes last, because an ACCEPT of the copy skips the rest of this chain
        if not (copy or own) or (copy and copy == self._loaded and is_complete and forward[-1:] == [JUMP]):
            return False
        lines = [f":{name} - [0:0]" for name in {**own, **copy}]
        lines += [f"-D{JUMP[2:]}"] * forward.count(JUMP)
        lines += [f"-A {name} {text}" for name, texts in copy.items() for text in texts]
        lines += [f"-X {name}" for name in own if name not in copy]
        self._host.output(restore_command(self._family, "\n".join(("*mangle", *lines, *[JUMP] * bool(copy), "COMMIT", ""))))
        self._loaded = copy
        return True
