# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads whether the text of iptables has all that the kernel has in DOCKER-USER and its chains.

iptables-nft also prints a rule that the program nft has written, and omits in silence what it does not understand.
`ip saddr @admins accept` becomes `-j ACCEPT`, and a range of addresses becomes its last address. Each version omits other things.
So the text is loaded into an empty network namespace, and the kernel must have the same rule there.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from ..._base.core.commands import Command
from ..._base.core.errors import SwarmError
from ..._base.kernel.namespaces import in_empty_namespace
from ..._base.kernel.nf_expressions import EXTENSIONS, RETURN, Expression, Expressions, read_chain
from ..._base.system.host import Host
from ..backends.apply_iptables import read_rules
from ..backends.apply_iptables_boot import PROGRAM, restore_command
from ..ruleset.docker_rules import USER_CHAIN
from .listing import Rules
from .read_copy import kernel_table
from .user_chain import filter_table, is_of_owner, user_chains

KernelRules = Mapping[str, Sequence[Expressions]]
COMMENT = Expression("match", b"comment")
LOADS, COMPARISONS = ("payload", "meta", "bitwise"), ("cmp", "range")


class Faithfulness:
    """The chains of one address family. It runs programs only after a change."""

    def __init__(self, host: Host, family: int) -> None:
        self._host, self._family = host, family
        self._table = kernel_table(family, "filter")
        self._chains: Rules = {}
        self._kernel: KernelRules = {}
        self._unfaithful: list[str] = []

    def unfaithful(self, chains: Rules) -> list[str] | None:
        """Return the chains whose text differs from the kernel's rules. None if they have changed since iptables has printed them."""
        kernel = self._read(chains)
        if (chains, kernel) == (self._chains, self._kernel):
            return self._unfaithful
        unfaithful = []
        if self._uses_nf_tables():
            try:
                unfaithful = self._differing(chains, kernel)
            except (SwarmError, OSError):
                return list(chains)
        if unfaithful and not self._are_current(chains, kernel):
            return None
        self._chains, self._kernel, self._unfaithful = chains, kernel, unfaithful
        return unfaithful

    def read_unlisted(self) -> KernelRules | None:
        """Return the chains while iptables cannot list their table. None with iptables-legacy."""
        if not self._uses_nf_tables():
            return None
        kernel: dict[str, list[Expressions]] = {}
        waiting = [USER_CHAIN]
        while waiting:
            name = waiting.pop()
            if name and name not in kernel and is_of_owner(name):
                kernel[name] = read_chain(self._table, name)
                waiting += [expression.called for rule in kernel[name] for expression in rule]
        return kernel

    def changed(self, kernel: KernelRules) -> list[str]:
        """Return the chains that have no faithful text of these rules."""
        return [name for name, rules in kernel.items() if name in self._unfaithful or rules != self._kernel.get(name)]

    def is_reached(self) -> bool:
        """Return whether FORWARD jumps to DOCKER-USER."""
        return any(expression.called == USER_CHAIN for rule in read_chain(self._table, "FORWARD") for expression in rule)

    def _read(self, chains: Rules) -> KernelRules:
        return {name: read_chain(self._table, name) for name in chains}

    def _uses_nf_tables(self) -> bool:
        """iptables-legacy prints all, and a table of the same name in nf_tables is not its own."""
        return "nf_tables" in self._host.run(Command((PROGRAM[self._family], "--version"))).output

    def _are_current(self, chains: Rules, kernel: KernelRules) -> bool:
        try:
            saved = read_rules(self._host, self._family, "filter")
        except SwarmError:
            return False
        return user_chains(filter_table(saved)) == chains and self._read(chains) == kernel

    def _differing(self, chains: Rules, kernel: KernelRules) -> list[str]:
        differing = []
        for name, lines in chains.items():
            # A rule with an extension is from iptables. It could not be loaded there without its ipset.
            native = [(line, rule) for line, rule in zip(lines, kernel[name]) if not any(each.name in EXTENSIONS for each in rule)]
            if len(lines) != len(kernel[name]) or not self._loads_the_same(name, native):
                differing.append(name)
        return differing

    def _loads_the_same(self, name: str, rules: Sequence[tuple[str, Expressions]]) -> bool:
        called = {expression.called for _line, rule in rules for expression in rule} - {"", name}
        # a blocklist can have thousands of rules, of which one is new
        known = set() if name in self._unfaithful else set(zip(self._chains.get(name, ()), self._kernel.get(name, ())))
        new = [pair for pair in rules if pair not in known]
        if not new:
            return True
        lines = ["*filter", *(f"-N {chain}" for chain in (name, *called)), *(f"-A {name} {line}" for line, _rule in new), "COMMIT", ""]
        with in_empty_namespace():
            self._host.run(restore_command(self._family, "\n".join(lines)))
            loaded = read_chain(self._table, name)
        return [_essence(rule) for rule in loaded] == [_essence(rule) for _line, rule in new]


def has_rules_of_owner(rules: Sequence[Expressions]) -> bool:
    """Return whether DOCKER-USER has more than the RETURN of Docker."""
    return not all(len(rule) == 1 and rule[0].verdict[0] == RETURN for rule in rules)


def _essence(rule: Expressions) -> tuple[set[Expressions], list[Expression]]:
    """Return the comparisons with which a rule begins, and its rest. Their order has no effect, and nft keeps a comment elsewhere."""
    comparisons: set[Expressions] = set()
    rest: list[Expression] = []
    for expression in rule:
        if expression.name in COMPARISONS and rest and all(each.name in LOADS for each in rest):
            comparisons.add((*rest, expression))
            rest = []
        elif expression != COMMENT:
            rest.append(expression)
    return comparisons, rest
