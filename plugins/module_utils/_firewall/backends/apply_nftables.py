# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The backend for nftables: a table of its own, and a rule in each chain of others that can block peers.

One program reads the whole ruleset. One transaction applies all changes, so the host is never without rules.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace

from ..._base.core.commands import Command, Commands, RemoveFile
from ..._base.core.plan import Problem, Step
from ..._base.system.host import Host
from ..rules.model import Desired, Layer
from ..rules.plan import Observed, describe_layers, with_removed_peers
from ..ruleset.nftables_parse import Ruleset, blocks_everything, read_ruleset
from . import apply_iptables_boot, apply_nftables_boot, nftables_others, nftables_table
from .nftables_others import Blocking, Jump, OtherTable, TableKey


@dataclass(frozen=True)
class Reading:
    """Additional state for the plan.

    `blocking` are the chains of others that can block peers. `others` are the rules of this module in their tables, with the `jumps` to
    them. `exists` is true if the table of this module exists. `files` are its existing files, `enabled` is true if its unit is enabled.
    `closed` are chains of iptables that block all unknown packets.
    """

    blocking: Blocking = field(default_factory=dict)
    others: Mapping[TableKey, OtherTable] = field(default_factory=dict)
    jumps: Mapping[TableKey, tuple[tuple[str, int], ...]] = field(default_factory=dict)
    exists: bool = False
    files: Mapping[str, str] = field(default_factory=dict)
    enabled: bool = False
    systemd: bool = True
    closed: tuple[str, ...] = ()


class Nftables:
    """The backend. `read` runs one program, for any number of peers and rules."""

    def __init__(self, host: Host, admits_peers: bool = True) -> None:
        """Without `admits_peers`, the tables of others get no rule."""
        self._host = host
        self._admits_peers = admits_peers

    def read(self) -> Observed:
        """Read the ruleset and the files. Raises CommandFailed."""
        families = (4, 6) if self._host.exists("/proc/net/if_inet6") else (4,)
        missing = () if self._host.has("nft") else ("nftables",)
        ruleset = {} if missing else read_ruleset(self._host.output(Command(("nft", "-j", "list", "ruleset"))))
        blocking = nftables_others.blocking_chains(ruleset, families) if self._admits_peers else {}
        others, jumps = nftables_others.read_other_tables(ruleset)
        layers, attached = nftables_table.read_table(ruleset, families)
        runtime = {}
        for family, layer in layers.items():
            tables = [key for key in blocking if family in nftables_others.covered(key[0], families)]
            allowed = all(_allows_peers(others.get(key), blocking[key]) for key in tables)
            runtime[family] = replace(layer, attached=attached and allowed)
        permanent, files, enabled = apply_nftables_boot.read_layers(self._host, families, blocking)
        systemd, exists = self._host.exists("/run/systemd/system"), nftables_table.KEY in ruleset
        reading = Reading(blocking, others, jumps, exists, files, enabled, systemd, _closed(ruleset))
        return Observed("nftables", runtime, permanent, missing, (), reading, all_nftables=ruleset)

    def problems(self, desired: Desired, found: Observed) -> tuple[Problem, ...]:
        """Return why the desired rules cannot be applied."""
        if desired.present and found.reading.closed:
            chains = " and ".join(found.reading.closed)
            reason = f"iptables blocks all unknown packets (chain {chains}), and rules of nftables cannot change that"
            return (Problem("backend", reason, "use backend=iptables, or run `iptables -P INPUT ACCEPT`"),)
        return apply_iptables_boot.boot_problems(desired, found.reading.systemd)

    def requested(self, desired: Desired, found: Observed) -> Observed:
        """Return the state after the desired rules are applied."""
        layers = {family: _layer(desired, family) for family in found.runtime}
        persistent = desired.present and desired.persistent
        permanent = with_removed_peers(layers, found) if persistent else {family: Layer() for family in layers}
        blocking = found.reading.blocking if desired.present else {}
        reading = replace(
            found.reading,
            others=nftables_others.rules_for_others(layers, blocking),
            jumps={},
            exists=desired.present,
            files=apply_nftables_boot.files(permanent, found.reading.blocking),
            enabled=persistent,
        )
        return replace(found, runtime=layers, permanent=permanent, reading=reading)

    def steps(self, desired: Desired, found: Observed, requested: Observed) -> Sequence[Step]:
        """Plan one transaction for the rules in force, then the files for the boot."""
        steps = []
        now, then = found.reading, requested.reading
        if (found.runtime, now.others, now.exists) != (requested.runtime, then.others, then.exists):
            lines = _own_lines(found, requested)
            for key in {**now.others, **then.others}:
                lines += _other_lines(key, now, then.others.get(key))
            actions = [*_remove_jumps(now, then), Command(("nft", "-f", "-"), "".join(f"{line}\n" for line in lines))]
            action = "rules" if desired.present else "remove"
            steps.append(Step(action, nftables_table.TABLE, _describe(desired, found, requested), Commands(tuple(actions))))
        return [*steps, *_change_boot(desired, found, requested)]


def _allows_peers(other: OtherTable | None, jumps: Sequence[Jump]) -> bool:
    """Return whether each input chain first jumps to the rules that allow peers."""
    existing = other.jumps if other else ()
    return all(jump in existing for jump in jumps if jump.target == nftables_table.NAME)


def _closed(ruleset: Ruleset) -> tuple[str, ...]:
    chains = [chain for table in ruleset.values() if not table.dormant for chain in table.chains.values()]
    closed = [chain for chain in chains if chain.of_iptables and chain.on_input() and blocks_everything(chain)]
    return tuple(f"{chain.family} {chain.table} {chain.name}" for chain in closed)


def _layer(desired: Desired, family: int) -> Layer:
    if not desired.present:
        return Layer()
    entries = nftables_table.render_input(desired, family)
    published, output = nftables_table.render_published(desired, family), nftables_table.render_output(desired, family)
    return Layer(desired.peers[family], entries, True, published, output, outgoing=nftables_table.render_outgoing(desired, family))


def _own_lines(found: Observed, requested: Observed) -> list[str]:
    if not requested.reading.exists:
        return [f"delete table {nftables_table.TABLE}"] if found.reading.exists else []
    return list(nftables_table.table_lines(requested.runtime)) if found.runtime != requested.runtime else []


def _other_lines(key: TableKey, now: Reading, requested: OtherTable | None) -> list[str]:
    found = now.others.get(key)
    if found == requested:
        return []
    lines = list(nftables_others.removal_lines(key, found, now.jumps.get(key, ()))) if found is not None else []
    if requested is not None:
        lines += [*nftables_others.other_table_lines(key, requested), *nftables_others.jump_lines(key, requested)]
    return lines


def _remove_jumps(now: Reading, requested: Reading) -> list[Command]:
    """Return the commands that remove jumps with unknown handles, such as those that a plan will create.

    nft removes rules only by handle.
    """
    return [
        nftables_others.remove_jumps(key, jump)
        for key, other in now.others.items()
        if key not in now.jumps and other != requested.others.get(key)
        for jump in other.jumps
    ]


def _describe(desired: Desired, found: Observed, requested: Observed) -> str:
    now, then = found.reading.others, requested.reading.others
    changed = [key for key in {**now, **then} if now.get(key) != then.get(key)]
    noun = "tables" if len(changed) > 1 else "table"
    names = " and ".join(" ".join(key) for key in changed)
    tables = f"{noun} {names}"
    if not desired.present:
        removal = f"remove table {nftables_table.TABLE}"
        return f"{removal}, and the rules for peers in {tables}" if changed else removal
    texts = []
    if found.runtime != requested.runtime:
        texts.append(describe_layers(desired, found.runtime, requested.runtime))
    if any(key in then for key in changed):
        texts.append(f"allow peers in {tables}")
    elif changed:
        texts.append(f"remove the rules for peers from {tables}")
    return "; ".join(text for text in texts if text) or f"repair table {nftables_table.TABLE}"


def _change_boot(desired: Desired, found: Observed, requested: Observed) -> list[Step]:
    now, then = found.reading, requested.reading
    if (now.files, now.enabled) == (then.files, then.enabled):
        return []
    unit = apply_nftables_boot.UNIT
    if not (desired.present and desired.persistent):
        actions = apply_iptables_boot.disable_actions(tuple(now.files), unit)
        return [Step("boot", unit, "no longer load rules at boot", Commands(actions))] if now.files else []
    removed = tuple(RemoveFile(path) for path in now.files if path not in then.files)
    enabled = now.enabled and now.files.get(apply_nftables_boot.UNIT_FILE) == then.files[apply_nftables_boot.UNIT_FILE]
    description = f"load the rules and {desired.peer_count} at boot, before Docker starts"
    actions = (*apply_iptables_boot.install_actions(unit, now.files, then.files, enabled), *removed)
    return [Step("boot", unit, description, Commands(actions))]
