# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The backend for firewalld on nftables, its default: a policy for the ports of the swarm, and our table for the limits.

This firewalld leaves iptables alone only while it has no direct rule. From 2.0 on, and on RHEL 9, it flushes iptables before its first
direct rule, without a signal to Docker, and then at each reload (core/fw.py, may_skip_flush_direct_backends).
Our table outlasts its reloads and its stop.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from glob import glob

from ..._base.core.commands import Command, Commands
from ..._base.core.plan import Problem, Step
from ..._base.system.host import Host
from ..rules.model import Desired, Layer, parse_published
from ..rules.plan import ABSENT, DIRECT_RULES, Observed, current_published
from .apply_firewalld import Firewalld, read_setting, without_direct
from .apply_nftables import Nftables
from .nftables_table import TABLE

MOVED = f"remove the direct rules of the swarm, which table {TABLE} replaces"
SOURCE = "/usr/lib/python3*/*-packages/firewall/core/fw.py"
LATE_FLUSH = "may_skip_flush_direct_backends"


def uses_nftables(host: Host) -> bool:
    """Return whether the backend of firewalld is nftables."""
    return read_setting(host, "FirewallBackend") != "iptables"


def _may_flush_late(host: Host) -> bool:
    """Return whether a first direct rule can flush iptables. An old version is no proof, since distributions backport this."""
    sources = [host.read(path) or "" for path in glob(SOURCE)]
    if not sources or any(LATE_FLUSH in text for text in sources):
        return True
    # a later version can have renamed the function
    return not host.output(Command(("firewall-cmd", "--version"))).startswith(("0.", "1."))


@dataclass(frozen=True)
class Parts:
    """The state of firewalld, and that of the table. With `keeps_direct`, this run uses direct rules instead of the table."""

    firewalld: Observed
    table: Observed
    keeps_direct: bool


class FirewalldOnNftables:
    """The backend. It moves the direct rules of versions up to 1.7.0 into the table."""

    def __init__(self, host: Host, only_limits: bool, can_install: bool) -> None:
        self._host = host
        self._only_limits = only_limits
        self._can_install = can_install
        self._firewalld = Firewalld(host)
        self._table = Nftables(host, admits_peers=False)

    def read(self) -> Observed:
        """Read firewalld and the table. Raises CommandFailed."""
        firewalld = self._firewalld.read()
        if firewalld.problems:
            return firewalld
        table = self._table.read()
        return _combined(Parts(firewalld, table, self._keeps_direct(firewalld, table)))

    def _keeps_direct(self, firewalld: Observed, table: Observed) -> bool:
        """Return whether this run cannot move to the table, and a direct rule causes no additional flush."""
        if table.reading.exists:
            return False
        has_direct = _has_direct(firewalld.runtime)
        if self._only_limits and has_direct:
            return True
        if self._can_install or not table.missing:
            return False
        if has_direct or firewalld.reading.reload or firewalld.reading.stopped:
            return True
        return not _may_flush_late(self._host)

    def problems(self, desired: Desired, found: Observed) -> tuple[Problem, ...]:
        """Return why the desired rules cannot be applied."""
        return self._firewalld.problems(desired, found.reading.firewalld)

    def requested(self, desired: Desired, found: Observed) -> Observed:
        """Return the state after the desired rules are applied. Only a host that gets the table needs its package."""
        parts: Parts = found.reading
        in_firewalld, in_table = desired, ABSENT
        has_limits = desired.published or desired.kernel_only_port
        if has_limits and not parts.keeps_direct:
            in_firewalld = replace(desired, published=(), kernel_only_port=0)
            in_table = replace(desired, rules=(), restricted=(), persistent=parts.table.reading.systemd)
        firewalld = self._firewalld.requested(in_firewalld, parts.firewalld)
        table = self._table.requested(in_table, parts.table)
        state = _combined(replace(parts, firewalld=firewalld, table=replace(table, missing=())))
        missing = table.missing if in_table.present else ()
        return replace(found, runtime=state.runtime, permanent=state.permanent, missing=missing, reading=state.reading)

    def steps(self, desired: Desired, found: Observed, requested: Observed) -> Sequence[Step]:
        """Plan the table before the direct rules go, so that no limit is open in between."""
        now: Parts = found.reading
        then = self._without_new_direct_rules(requested)
        of_table = replace(desired, present=then.table.reading.exists, persistent=bool(then.table.reading.files))
        table_steps = self._table.steps(of_table, now.table, then.table)
        has_policy = any(not layer.empty for layer in (*then.firewalld.runtime.values(), *then.firewalld.permanent.values()))
        of_firewalld = replace(desired, present=desired.present and has_policy)
        firewalld_steps = self._firewalld.steps(of_firewalld, now.firewalld, then.firewalld)
        if not of_table.present:
            return [*firewalld_steps, *table_steps]
        return [*table_steps, *_with_one_move(firewalld_steps)]

    def _without_new_direct_rules(self, requested: Observed) -> Parts:
        """Return the requested parts. A rollback restores the former limits in the table, since a first direct rule would flush."""
        parts: Parts = requested.reading
        if parts.keeps_direct or not _has_direct(parts.firewalld.runtime):
            return parts
        layers = parts.firewalld.runtime
        ports = [entry.port[0].start for layer in layers.values() for entry in layer.output or () if entry.port]
        former = Desired(
            present=True,
            peers={family: layer.peers or () for family, layer in layers.items()},
            published=parse_published(current_published(requested)),
            kernel_only_port=next(iter(ports), 0),
        )
        return replace(parts, firewalld=without_direct(parts.firewalld), table=self._table.requested(former, parts.table))


def _has_direct(layers: Mapping[int, Layer]) -> bool:
    return any(layer.published or layer.output for layer in layers.values())


def _with_one_move(steps: Sequence[Step]) -> Sequence[Step]:
    """Return the steps with one for the removal of the direct rules. Their own descriptions would say that the limits end."""
    actions = tuple(action for step in steps if step.action == DIRECT_RULES for action in step.call.actions)
    if not actions:
        return steps
    others = [step for step in steps if step.action != DIRECT_RULES]
    return [Step(DIRECT_RULES, "firewalld", MOVED, Commands(actions)), *others]


def _combined(parts: Parts) -> Observed:
    """Return the rules of both parts as one state."""
    runtime = _combined_layers(parts.firewalld.runtime, parts.table.runtime)
    permanent = _combined_layers(parts.firewalld.permanent, parts.table.permanent)
    return Observed("firewalld", runtime, permanent, reading=parts, all_nftables=parts.table.all_nftables)


def _combined_layers(firewalld: Mapping[int, Layer], table: Mapping[int, Layer]) -> dict[int, Layer]:
    layers = {}
    for family, policy in firewalld.items():
        limits = table[family]
        if policy.empty:
            # before a switch from the backend nftables, the table has all rules
            layers[family] = limits
        else:
            layers[family] = replace(policy, published=limits.published or policy.published, output=limits.output or policy.output)
    return layers
