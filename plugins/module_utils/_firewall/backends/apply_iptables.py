# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The backend for iptables and ufw: for each address family, chains of this collection and one ipset with the peers.

It works with iptables-legacy and iptables-nft: Docker uses the same `iptables` program of the host.

ufw also consists of chains in these tables. The chains of this collection come first. `ufw reload`, `disable` and `enable` do not change
them, since ufw flushes only chains with the name ufw-*. The rules are not rules of ufw itself, because ufw supports neither sets, which
allow 200 hosts with one rule, nor rules before Docker's DNAT.
"""

from __future__ import annotations

import os
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from ..._base.core.commands import Action, Command, Commands, failed
from ..._base.core.plan import Problem, Step
from ..._base.system.distribution import lacks_extra_modules
from ..._base.system.host import Host
from ..rules.model import Desired, Layer
from ..rules.plan import Observed, describe_peers, describe_rules, with_removed_peers
from . import apply_iptables_boot, iptables_chain
from .iptables_chain import PARTS, Chain, Saved

PACKAGES = {"iptables-save": "iptables", "iptables-restore": "iptables", "ipset": "ipset"}
NAME = {4: "IPv4", 6: "IPv6"}


@dataclass(frozen=True)
class Reading:
    """Additional state for the plan: the chains by address family, the files that load them at boot, and whether the host runs systemd.

    `administrators` are the files with all rules of the host that also contain these chains.
    """

    saved: Mapping[int, Mapping[Chain, Saved]]
    files: tuple[str, ...]
    systemd: bool
    administrators: tuple[str, ...] = ()


def read_families(host: Host) -> tuple[int, ...]:
    """Return the address families of the host."""
    return (4, 6) if host.exists("/proc/net/if_inet6") else (4,)


def read_rules(host: Host, family: int, table: str = "") -> str:
    """Return the output of iptables-save, for all tables or for one; "" without iptables. Raises CommandFailed."""
    if not host.has("iptables-save"):
        return ""
    selection = ("-t", table) if table else ()
    return host.output(Command((f"{apply_iptables_boot.PROGRAM[family]}-save", *selection)))


def _read_unlisted(host: Host, family: int, saved: str) -> str:
    """Return our chains and their hooks from each table that iptables-save omits, because of a rule of nft in any of its chains."""
    lines = []
    for chain in PARTS:
        if f"# Table `{chain.table}' is incompatible" in saved:
            for name in (chain.hook, chain.name):
                listed = host.run(Command((apply_iptables_boot.PROGRAM[family], "--wait", "-t", chain.table, "-S", name))).output
                lines.append(f"*{chain.table}\n{listed}COMMIT\n")
    # two of our chains have the same hook
    return "".join(dict.fromkeys(lines))


def read_peers(host: Host, family: int) -> tuple[tuple[str, ...] | None, bool]:
    """Return the members of the set (None if it does not exist), and whether it has the right type. Raises CommandFailed."""
    command = Command(("ipset", "save", iptables_chain.SETS[family]))
    done = host.run(command)
    if done.status == 0:
        return iptables_chain.read_set(done.output, family)
    # On RHEL 10, the kernel has no sets until the role engine has installed its modules.
    if "does not exist" not in done.errors and not lacks_extra_modules(host, os.uname().release):
        raise failed(command, done)
    return None, True


class Iptables:
    """The backend. `read` runs two programs for each address family, for any number of peers."""

    def __init__(self, host: Host, name: str = "iptables") -> None:
        self._host, self._name = host, name

    def read(self) -> Observed:
        """Read the chains, the sets and the files. Raises CommandFailed."""
        families = read_families(self._host)
        tables = {family: read_rules(self._host, family) for family in families}
        missing = tuple(sorted({package for program, package in PACKAGES.items() if not self._host.has(program)}))
        permanent, files = apply_iptables_boot.read_layers(self._host, families)
        runtime: dict[int, Layer] = {}
        saved: dict[int, Mapping[Chain, Saved]] = {}
        problems: list[Problem] = []
        for family, text in tables.items():
            peers, valid = (None, True) if "ipset" in missing else read_peers(self._host, family)
            if not valid:
                problems.append(_foreign_set(family))
            complete = text + _read_unlisted(self._host, family, text)
            saved[family] = {chain: iptables_chain.read_saved(complete, chain) for chain in PARTS}
            runtime[family] = _layer(peers, saved[family])
        systemd = self._host.exists("/run/systemd/system")
        reading = Reading(saved, files, systemd, apply_iptables_boot.read_saved_files(self._host))
        return Observed(self._name, runtime, permanent, missing, tuple(problems), reading, all_iptables=tables)

    def problems(self, desired: Desired, found: Observed) -> tuple[Problem, ...]:
        """Return why the desired rules cannot be applied."""
        return apply_iptables_boot.boot_problems(desired, found.reading.systemd)

    def requested(self, desired: Desired, found: Observed) -> Observed:
        """Return the state after the desired rules are applied."""
        if desired.present:
            layers = {family: _rendered(desired, family) for family in found.runtime}
        else:
            layers = {family: Layer() for family in found.runtime}
        persistent = desired.present and desired.persistent
        permanent = with_removed_peers(layers, found) if persistent else {family: Layer() for family in layers}
        saved = {family: _saved(layer) for family, layer in layers.items()}
        reading = replace(found.reading, saved=saved, files=tuple(apply_iptables_boot.files(permanent)))
        return replace(found, runtime=layers, permanent=permanent, reading=reading)

    def steps(self, desired: Desired, found: Observed, requested: Observed) -> Sequence[Step]:
        """Plan first the sets, then the rules that use them, then the files for the boot. A removal has the opposite order."""
        if not desired.present:
            return [*_remove(found), *_change_boot(desired, found, requested)]
        steps = []
        for family, layer in requested.runtime.items():
            if found.runtime[family].peers != layer.peers:
                steps.append(_change_set(family, found.runtime[family], layer))
        for family, layer in requested.runtime.items():
            now = found.runtime[family]
            if replace(now, peers=layer.peers) != layer:
                action = _write_chains(family, found.reading.saved[family], _saved(layer))
                description = f"{NAME[family]}: {'; '.join(describe_rules(desired, now, layer))}"
                steps.append(Step("rules", NAME[family], description, Commands((action,))))
        return [*steps, *_change_boot(desired, found, requested)]


def _change_set(family: int, found: Layer, requested: Layer) -> Step:
    before, after = found.peers or (), requested.peers or ()
    lines = iptables_chain.set_lines(
        family,
        added=[address for address in after if address not in before],
        removed=[address for address in before if address not in after],
        create=found.peers is None,
    )
    command = Command(("ipset", "-exist", "restore"), "".join(f"{line}\n" for line in lines))
    return Step("peers", NAME[family], f"{NAME[family]}: {describe_peers(found, requested)}", Commands((command,)))


def _layer(peers: tuple[str, ...] | None, saved: Mapping[Chain, Saved]) -> Layer:
    """Return the current rules. They count as attached only if packets reach each of the existing chains."""
    others = [rules for chain, rules in saved.items() if chain != iptables_chain.SWARM]
    others_attached = all(rules.attached or rules == Saved(number=rules.number) for rules in others)
    attached = saved[iptables_chain.SWARM].attached and others_attached
    return Layer(
        peers,
        attached=attached,
        entries=saved[iptables_chain.SWARM].entries,
        published=saved[iptables_chain.PUBLISHED].entries,
        output=saved[iptables_chain.OUTPUT].entries,
        outgoing=saved[iptables_chain.OUTGOING].entries,
    )


def _rendered(desired: Desired, family: int) -> Layer:
    published = iptables_chain.render_published(desired, family) if desired.published else None
    output = iptables_chain.render_output(desired) if desired.kernel_only_port else None
    outgoing = iptables_chain.render_outgoing(desired, family)
    return Layer(desired.peers[family], iptables_chain.render_chain(desired, family), True, published, output, outgoing=outgoing)


def _saved(layer: Layer) -> dict[Chain, Saved]:
    """Return the chains as they will be read after the layer is applied."""
    saved = {}
    for chain, part in PARTS.items():
        entries = getattr(layer, part)
        attached = layer.attached if chain == iptables_chain.SWARM else entries is not None
        saved[chain] = Saved(entries, (f"-A {chain.jump}",) if attached else (), attached=attached)
    return saved


def _write_chains(family: int, found: Mapping[Chain, Saved], requested: Mapping[Chain, Saved]) -> Command:
    """Return the command that changes the chains of one address family, and the jumps to them."""
    lines: dict[Chain, list[str]] = {chain: [] for chain in requested}
    for chain, saved in requested.items():
        now = found[chain]
        if saved.entries is None:
            lines[chain] = _removal(chain, now)
            continue
        if now.entries != saved.entries:
            lines[chain] += iptables_chain.chain_lines(chain, saved.entries)
        if not now.attached:
            lines[chain] += ["-D" + jump[2:] for jump in now.jumps]
            lines[chain].append(f"-I {chain.jump.replace(chain.hook, f'{chain.hook} {now.number}', 1)}")
    return _restore(family, lines)


def _removal(chain: Chain, found: Saved) -> list[str]:
    lines = ["-D" + jump[2:] for jump in found.jumps]
    return lines if found.entries is None else [*lines, f"-F {chain.name}", f"-X {chain.name}"]


def _remove(found: Observed) -> list[Step]:
    steps = []
    for family, layer in found.runtime.items():
        lines = {chain: _removal(chain, saved) for chain, saved in found.reading.saved[family].items()}
        actions: list[Action] = [_restore(family, lines)] if any(lines.values()) else []
        if layer.peers is not None:
            actions.append(Command(("ipset", "destroy", iptables_chain.SETS[family])))
        if actions:
            description = f"{NAME[family]}: remove the rules of the swarm and the set of peers"
            steps.append(Step("remove", NAME[family], description, Commands(tuple(actions))))
    return steps


def _change_boot(desired: Desired, found: Observed, requested: Observed) -> list[Step]:
    unit = apply_iptables_boot.UNIT
    if desired.present and desired.persistent:
        if found.permanent == requested.permanent:
            return []
        description = f"load the rules and {desired.peer_count} at boot, before Docker starts"
        return [Step("boot", unit, description, Commands(apply_iptables_boot.enable_actions(found.permanent, requested.permanent)))]
    actions = apply_iptables_boot.clean_actions(found.reading.administrators)
    actions += apply_iptables_boot.disable_actions(found.reading.files) if found.reading.files else ()
    return [Step("boot", unit, "no longer load rules at boot", Commands(actions))] if actions else []


def _restore(family: int, lines: Mapping[Chain, Sequence[str]]) -> Command:
    return apply_iptables_boot.restore_command(family, iptables_chain.restore_text(lines))


def _foreign_set(family: int) -> Problem:
    name = iptables_chain.SETS[family]
    reason = f"an ipset with this name exists, and its type is not hash:ip family {iptables_chain.SET_FAMILY[family]}"
    return Problem(name, reason, f"rename it (`ipset rename {name} OTHER`), or remove it if it is not in use (`ipset destroy {name}`)")
