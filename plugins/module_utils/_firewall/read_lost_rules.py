# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compares the rules in the kernel with those that the last run has stored for the boot, for the guard and for the doctor.

A rule or a peer that an administrator has added is no difference.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import replace

from .._core.commands import Command, Commands
from .._core.plan import Step
from .._kernel import netlink
from .._system.host import Host
from . import apply_iptables_boot, apply_nftables_boot, firewalld_policy, iptables_chain, nftables_table
from .apply_firewalld import Firewalld
from .apply_iptables import NAME, Iptables, read_tables, write_chains
from .iptables_chain import MARK, PUBLISHED, Saved
from .model import PEERS, Desired, Entry, Layer, in_order, parse_published, range_text
from .nftables_parse import read_ruleset
from .plan import Observed, current_published

FALLBACK = replace(PUBLISHED, name="MESHWORK-GUARD")
"""This chain closes the ports while firewalld has no rules in the kernel. Only a reload would restore these, and a reload also removes the
rules of Docker and the runtime settings of the administrator."""
_ZONES = re.compile(r"^-A INPUT -j INPUT_(POLICIES|ZONES)", re.MULTILINE)


class StoredRules:
    """The stored rules of this host. `saved` is the output of iptables-save by address family. All methods raise CommandFailed."""

    def __init__(self, host: Host) -> None:
        self._host = host
        self.saved = read_tables(host)
        families = tuple(self.saved)
        self.backends: dict[str, Mapping[int, Layer]] = {}
        if host.exists(apply_iptables_boot.WANTED_LINK):
            self.backends["iptables"] = apply_iptables_boot.read_layers(host, families)[0]
        if host.exists(apply_nftables_boot.LINKS[0]):
            self.backends["nftables"] = apply_nftables_boot.read_layers(host, families, {})[0]
        if host.exists(firewalld_policy.POLICY_FILE):
            self.backends["firewalld"] = Firewalld(host).read_files(families).permanent

    def repairs(self) -> list[Step]:
        """Plan what closes the ports again. Each description is a line for the journal."""
        return [*self._iptables(), *self._nftables(), *self.fallback(self.lost_by_firewalld())]

    def _iptables(self) -> Iterator[Step]:
        if "iptables" not in self.backends:
            return
        backend = Iptables(self._host)
        found = backend.read(self.saved)
        for family, stored in found.permanent.items():
            current, chains = found.runtime[family], found.reading.saved[family].values()
            detached = any(chain.entries and len(chain.jumps) != 1 for chain in chains)
            if stored.entries is None or stored.peers is None or not (detached or _differs(current, stored)):
                continue
            peers = in_order(list({*stored.peers, *(current.peers or ())}))
            requested = replace(found, runtime={family: replace(stored, peers=peers, attached=True)})
            for step in backend.steps(Desired(present=True), found, requested):
                yield replace(step, description=f"restored the {step.action} of the swarm in iptables ({NAME[family]})")

    def _nftables(self) -> Iterator[Step]:
        stored = self.backends.get("nftables")
        if not stored:
            return
        ruleset = read_ruleset(self._host.output(Command(("nft", "-j", "list", "ruleset"))))
        current, _attached = nftables_table.read_table(ruleset, tuple(stored))
        if any(_differs(current[family], layer) for family, layer in stored.items()):
            yield _step(f"restored table {nftables_table.TABLE}", Command(("nft", "-f", apply_nftables_boot.RULES_FILE)))
        script = self._host.read(apply_nftables_boot.OTHER_TABLES_FILE) or ""
        others, jumps = nftables_table.read_other_tables(ruleset)
        for key, chains in nftables_table.blocking_chains(ruleset, tuple(stored)).items():
            allowing = {chain for chain, _handle in jumps[key]} if key in others and others[key].texts else set()
            if any(nftables_table.jump_line(key, chain) in script for chain in set(chains) - allowing):
                command = Command(("/bin/sh", apply_nftables_boot.OTHER_TABLES_FILE))
                yield _step(f"restored the rules for peers in table {' '.join(key)}", command)

    def lost_by_firewalld(self) -> list[int]:
        """Return the address families in which the kernel lacks our policy or our direct rules. firewalld itself does not notice that."""
        stored = self.backends.get("firewalld", {})
        in_nftables = bool(stored) and any(chain["table"] == "firewalld" for chain in netlink.nftables_chains())
        lost = []
        for family, layer in stored.items():
            text = self.saved[family]
            has_policy = in_nftables or (_ZONES.search(text) and f"--match-set {firewalld_policy.SETS[family]} " in text)
            direct = re.search(rf"^-A {PUBLISHED.hook}\w* .*{MARK}published, ", text, re.MULTILINE)
            if not has_policy or (layer.published and not direct):
                lost.append(family)
        return lost

    def fallback(self, families: list[int]) -> Iterator[Step]:
        """Plan the chain FALLBACK for these address families, and its removal for the others."""
        for family, text in self.saved.items():
            current = iptables_chain.read_saved(text, FALLBACK)
            entries = _fallback_entries(self.backends["firewalld"], family) if family in families else None
            if current.entries == entries and bool(current.jumps) == bool(entries):
                continue
            change = "closed the ports while the rules of firewalld are missing, with" if entries else "removed"
            command = write_chains(family, {FALLBACK: current}, {FALLBACK: Saved(entries)})
            yield _step(f"{change} chain {FALLBACK.name} ({NAME[family]})", command)


def _differs(current: Layer, stored: Layer) -> bool:
    """An additional rule of ours counts, too: a tool that has saved all rules loads those of an earlier run."""
    return _own_entries(current) != _own_entries(stored) or not set(stored.peers or ()) <= set(current.peers or ())


def _own_entries(layer: Layer) -> set[Entry]:
    return {entry for part in (layer.entries, layer.published, layer.output) for entry in part or () if entry.verb}


def _fallback_entries(stored: Mapping[int, Layer], family: int) -> tuple[Entry, ...] | None:
    """The ports of the swarm are limited like published ports. The rules list the peers, because the sets belong to firewalld."""
    layer = stored[family]
    blocked = [entry.port for entry in layer.entries or () if entry.port]
    swarm_ports = [{"port": range_text(ports), "protocol": protocol, "sources": [PEERS]} for ports, protocol in blocked]
    limits = []
    for limit in (*parse_published(swarm_ports), *parse_published(current_published(Observed("firewalld", permanent=stored)))):
        peers = (layer.peers or ()) if limit.peers else ()
        limits.append(replace(limit, peers=False, sources={family: (*limit.sources[family], *peers)}))
    entries = iptables_chain.render_published(Desired(present=True, published=tuple(limits)), family)
    return tuple(Entry(entry.text.replace(PUBLISHED.name, FALLBACK.name, 1)) for entry in entries) or None


def _step(description: str, command: Command) -> Step:
    return Step("rules", "firewall", description, Commands((command,)))
