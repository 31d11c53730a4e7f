# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compares the rules in the kernel with those that the last run has stored for the boot, for the guard and for the doctor.

It reads no foreign set, because a list of banned addresses can be large. An error affects only its own address family or table.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import replace
from typing import Any

from ..._base.core.commands import Command, Commands, failed
from ..._base.core.errors import CommandFailed, SwarmError
from ..._base.core.plan import Step
from ..._base.kernel import netlink
from ..._base.system.host import Host
from ..backends import apply_iptables_boot, apply_nftables_boot, firewalld_policy, iptables_chain, nftables_others, nftables_table
from ..backends.apply_firewalld import Firewalld
from ..backends.apply_iptables import NAME, read_families, read_peers, read_rules
from ..backends.iptables_chain import MARK, PARTS, PUBLISHED
from ..backends.nftables_others import Jump, TableKey
from ..rules.model import Desired, Entry, Layer, Published, parse_firewall, parse_published
from ..rules.plan import Observed, current_published, last_options
from ..ruleset.iptables import from_iptables
from ..ruleset.model import Ruleset
from ..ruleset.nftables_parse import Table, read_ruleset
from .repairs import Repair, repair_ipset, repair_iptables, repair_nftables, repair_set

FALLBACK = replace(PUBLISHED, name="MESHWORK-GUARD")
"""This chain closes the ports while firewalld has no rules in the kernel. Only a reload would restore these, and a reload also removes the
rules of Docker and the runtime settings of the administrator."""
TABLES = ("filter", "mangle")
FIREWALLD_CHAINS = ("INPUT_POLICIES", "INPUT_ZONES")
_JUMPS = re.compile(rf"insert rule (\S+) (\S+) (\S+) jump ({nftables_table.NAME}\w*) ")


def read_backends(host: Host) -> Iterator[tuple[str, Mapping[int, Layer]]]:
    """Yield each backend with the rules that it loads at boot. Raises SwarmError."""
    families = read_families(host)
    if host.exists(apply_iptables_boot.WANTED_LINK):
        yield "iptables", apply_iptables_boot.read_layers(host, families)[0]
    if host.exists(apply_nftables_boot.LINKS[0]):
        yield "nftables", apply_nftables_boot.read_layers(host, families, {})[0]
    if host.exists(firewalld_policy.POLICY_FILE):
        yield "firewalld", Firewalld(host).read_files(families).permanent


def stored_limits(backends: Mapping[str, Mapping[int, Layer]]) -> list[dict[str, Any]]:
    """Return the limits that load at boot, as the option `published`."""
    layers = next(iter(backends.values()), {})
    return current_published(Observed("", permanent=layers))


def stored_closings(stored: Mapping[int, Layer]) -> tuple[list[Published], list[Published]]:
    """Return the ports of the swarm as limits, and the limits of published ports. Their sources list the peers, so they need no set."""
    found = Observed("", permanent=stored)
    options = last_options(found)
    restricted = parse_firewall({**options, "state": "present"}).restricted if options else ()
    peers = {family: tuple(layer.peers or ()) for family, layer in stored.items()}
    swarm = [Published(protocol, port, peers) for protocol, port in sorted(restricted, key=lambda pair: pair[::-1])]
    published = []
    for limit in parse_published(current_published(found)):
        sources = {family: limit.sources[family] + (peers[family] if limit.peers else ()) for family in peers}
        published.append(replace(limit, peers=False, sources=sources))
    return swarm, published


class StoredRules:
    """The stored rules of this host.

    `saved` is the output of iptables-save by address family. It lacks the tables that are `unread`. `errors` has what could not be read.
    """

    def __init__(self, host: Host) -> None:
        self._host = host
        self.errors: list[str] = []
        self.unread: set[tuple[int, str]] = set()
        families = read_families(host)
        self.saved = {family: self._read_iptables(family) for family in families}
        self.backends: dict[str, Mapping[int, Layer]] = {}
        with self.noting_errors():
            self.backends.update(read_backends(host))

    @contextmanager
    def noting_errors(self) -> Iterator[None]:
        """Let the other repairs continue after an error in the block."""
        try:
            yield
        except (SwarmError, OSError) as error:
            self.errors.append(str(error))

    def unread_tables(self, family: int) -> list[str]:
        """Return the tables of an address family that iptables-save cannot list."""
        return [table for number, table in self.unread if number == family]

    def _read_iptables(self, family: int) -> str:
        try:
            return self._read_tables(family)
        except CommandFailed:
            texts = []
        for table in (*TABLES, "raw", "nat"):
            try:
                texts.append(self._read_tables(family, table))
            except CommandFailed as error:
                # a kernel can lack the tables that only Docker needs
                if table in TABLES:
                    self.errors.append(str(error))
                self.unread.add((family, table))
        return "".join(texts)

    def _read_tables(self, family: int, table: str = "") -> str:
        text = read_rules(self._host, family, table)
        # iptables-nft can also report this as a comment, with status 0
        incompatible = re.search(rf"^# (Table `({'|'.join(TABLES)})' is incompatible.*)", text, re.MULTILINE)
        if incompatible:
            raise CommandFailed(f"iptables ({NAME[family]}): {incompatible[1]}")
        return text

    def repairs(self) -> list[Step]:
        """Plan what closes the ports again. Each description is a line for the journal."""
        steps: list[Step] = []
        for family, layer in self.backends.get("iptables", {}).items():
            if layer.entries is not None and layer.peers is not None:
                with self.noting_errors():
                    steps += self._ipset(family, layer)
                steps += self._iptables(family, layer)
        if self.backends.get("nftables"):
            steps += self._nftables(self.backends["nftables"])
        return [*steps, *self.fallback(self.lost_by_firewalld())]

    def _ipset(self, family: int, stored: Layer) -> list[Step]:
        repair = repair_ipset(family, read_peers(self._host, family)[0], stored)
        subject = f"restored ipset {iptables_chain.SETS[family]} from {apply_iptables_boot.SETS_FILE[family]}"
        return _steps(subject, repair, ("ipset", "-exist", "restore"))

    def _iptables(self, family: int, stored: Layer) -> list[Step]:
        subject = f"restored the rules of the swarm in iptables ({NAME[family]}) from {apply_iptables_boot.RULES_FILE[family]}"
        program = apply_iptables_boot.restore_command(family, "").argv
        chains = {chain: getattr(stored, part) for chain, part in PARTS.items()}
        steps = []
        for table in TABLES:
            if (family, table) not in self.unread:
                steps += _steps(subject, repair_iptables(self.saved[family], table, chains), program)
        return steps

    def _nftables(self, stored: Mapping[int, Layer]) -> list[Step]:
        steps = []
        script = ""
        with self.noting_errors():
            if any(layer.entries is not None for layer in stored.values()):
                repair = repair_nftables(self._list(nftables_table.KEY), stored)
                steps += _steps(f"restored table {nftables_table.TABLE} from {apply_nftables_boot.RULES_FILE}", repair, ("nft", "-f", "-"))
        with self.noting_errors():
            script = self._host.read(apply_nftables_boot.OTHER_TABLES_FILE) or ""
        opened: dict[TableKey, set[Jump]] = {}
        for family, table, chain, target in _JUMPS.findall(script):
            opened.setdefault((family, table), set()).add(Jump(chain, target))
        for key, needed in opened.items():
            with self.noting_errors():
                steps += self._other_table(key, needed, stored)
        return steps

    def _other_table(self, key: TableKey, needed: set[Jump], stored: Mapping[int, Layer]) -> list[Step]:
        """Plan the rules for peers in the table of an administrator. A run has added the `needed` jumps."""
        table, name = self._list(key, terse=True), " ".join(key)
        others, jumps = nftables_others.read_other_tables({key: table})
        jumping = {chain for chain, _handle in jumps.get(key, ())}
        allowing = {jump for jump in needed if jump.chain in jumping and others[key].texts.get(jump.target)}
        closed = sorted(jump.chain for jump in needed - allowing if jump.chain in table.chains)
        if closed:
            script = apply_nftables_boot.OTHER_TABLES_FILE
            description = f"restored the rules for peers in table {name} from {script}: they come first in chain {', '.join(closed)}"
            return [_step(description, Command(("/bin/sh", script)))]
        repair = Repair()
        for family, layer in stored.items():
            own_set = nftables_others.OTHER_SETS[family]
            if own_set in table.sets:
                members = self._list(key, own_set).sets.get(own_set)
                repair_set(repair, f"{name} {own_set}", nftables_table.read_members(members, family), layer)
        return _steps(f"restored the peers in table {name} from {apply_nftables_boot.RULES_FILE}", repair, ("nft", "-f", "-"))

    def _list(self, key: TableKey, one_set: str = "", terse: bool = False) -> Table:
        """Read a table, or only one of its sets. It is empty if it does not exist. `terse` omits the elements of its sets."""
        options = ("-j", "-t") if terse else ("-j",)
        subject = ("set", *key, one_set) if one_set else ("table", *key)
        command = Command(("nft", *options, "list", *subject))
        done = self._host.run(command)
        if done.status == 0:
            return read_ruleset(done.output).get(key, Table(*key))
        if "No such file or directory" in done.errors:
            return Table(*key)
        raise failed(command, done)

    def lost_by_firewalld(self) -> list[int]:
        """Return the address families in which the kernel lacks our policy or our direct rules. firewalld itself does not notice that."""
        stored = self.backends.get("firewalld", {})
        in_nftables = bool(stored) and any(chain["table"] == "firewalld" for chain in netlink.nftables_chains())
        lost = []
        for family, layer in stored.items():
            if (family, "mangle") in self.unread or ((family, "filter") in self.unread and not in_nftables):
                continue
            ruleset = from_iptables(self.saved[family])
            has_policy = in_nftables or _has_policy(ruleset, family)
            if not has_policy or (layer.published and not _has_direct_rules(ruleset)):
                lost.append(family)
        return lost

    def fallback(self, families: list[int]) -> Iterator[Step]:
        """Plan the chain FALLBACK for these address families, and its removal for the others."""
        for family, text in self.saved.items():
            if (family, FALLBACK.table) in self.unread:
                continue
            entries = _fallback_entries(self.backends["firewalld"], family) if family in families else None
            repair = repair_iptables(text, FALLBACK.table, {FALLBACK: entries})
            subject = f"closed the ports while the rules of firewalld are missing ({NAME[family]})"
            if not entries:
                subject = f"left the ports to firewalld ({NAME[family]})"
                repair.changes = [f"removed chain {FALLBACK.name}"]
            yield from _steps(subject, repair, apply_iptables_boot.restore_command(family, "").argv)


def _has_policy(ruleset: Ruleset, family: int) -> bool:
    """Return whether INPUT leads to the chains of firewalld, and one of their rules uses the set of the peers."""
    if not any(rule.calls.startswith(FIREWALLD_CHAINS) for rule in ruleset.select("filter", "INPUT")):
        return False
    rules = (rule for chain in ruleset.find("filter") for rule in chain.rules)
    return any(match.ipset == firewalld_policy.SETS[family] for rule in rules for match in rule.on("source"))


def _has_direct_rules(ruleset: Ruleset) -> bool:
    """Return whether a rule has the comment of a limit. firewalld can keep direct rules in a chain such as PREROUTING_direct."""
    return any(f"{MARK}published, " in rule.text for rule in ruleset.select(PUBLISHED.table, f"{PUBLISHED.hook}*"))


def _fallback_entries(stored: Mapping[int, Layer], family: int) -> tuple[Entry, ...] | None:
    """Return the rules of the fallback chain. They list the peers, because the sets belong to firewalld."""
    swarm, published = stored_closings(stored)
    entries = iptables_chain.render_published(Desired(present=True, published=(*swarm, *published)), family)
    return tuple(replace(entry, text=entry.text.replace(PUBLISHED.name, FALLBACK.name, 1)) for entry in entries) or None


def _steps(subject: str, repair: Repair, program: tuple[str, ...]) -> list[Step]:
    if not repair.lines:
        return []
    command = Command(program, "".join(f"{line}\n" for line in repair.lines))
    return [_step(f"{subject}: {'; '.join(repair.changes) or 'its sets'}", command)]


def _step(description: str, command: Command) -> Step:
    return Step("rules", "firewall", description, Commands((command,)))
