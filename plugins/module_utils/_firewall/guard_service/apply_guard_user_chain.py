# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Restores DOCKER-USER after a flush, and keeps the published ports closed while that is impossible."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import replace

from ..._base.kernel.nf_tables import read_rules
from ..._base.system.host import Host
from ..backends.apply_iptables import NAME
from ..backends.apply_iptables_boot import restore_command
from ..backends.iptables_chain import PUBLISHED
from ..docker_copy.listing import Rules
from ..docker_copy.old_limits import OldLimits, still_lost
from ..docker_copy.plan import Copy, published_ports
from ..docker_copy.read_copy import closed_problems, kernel_table
from ..docker_copy.read_faithfulness import Faithfulness, has_rules_of_owner
from ..docker_copy.user_chain import UserCopy, checked, filter_table, missing_chains, observed, refused_rule, restore_lines
from ..ruleset.docker_rules import USER_CHAIN
from ..ruleset.iptables import split_table
from ..ruleset.model import NFT
from .apply_guard_others import write_chain

CLOSED = replace(PUBLISHED, name="MESHWORK-CLOSED", match=PUBLISHED.match.replace("published ports", "ports that have lost their limit"))
"""Without Docker's rule, docker-proxy would serve the port. So it takes a rule to keep it closed."""


class UserChain:
    """DOCKER-USER in one address family. Methods that change something yield a line for the journal."""

    def __init__(self, host: Host, family: int, copy: UserCopy, old_limits: OldLimits) -> None:
        self._host, self._family = host, family
        self.copy, self.old_limits = copy, old_limits
        self.restored: Rules = {}
        """The chains that the last check has loaded."""
        self._reported: list[str] = []
        self._faithfulness = Faithfulness(host, family)

    def observe(self, saved: str, unread: Collection[str], docker: Copy) -> None:
        """Only note the rules, since a flush can come before the next check."""
        self._note_old_closing(saved)
        if docker.program == NFT:
            return
        if "filter" in unread:
            self._note_unlisted(has_settled=False)
        else:
            self._note(observed(self.copy, filter_table(saved)))

    def keep(self, saved: str, unread: Collection[str], docker: Copy, has_loss: bool) -> Iterator[str]:
        """Note the rules, or restore them. With `has_loss`, Docker has lost rules. Raises SwarmError."""
        self._note_old_closing(saved)
        self.restored, table = {}, filter_table(saved)
        if docker.program == NFT:
            # with this backend, Docker does not use the chain
            self.copy = UserCopy()
        elif "filter" not in unread or self._note_unlisted(has_settled=True):
            copy = checked(self.copy, table, has_loss)
            self._note(copy)
            if copy.is_lost:
                yield from self._restore(table, "filter" in unread)
        if self.old_limits.lost and "filter" not in unread:
            lost = still_lost(self.old_limits, {**table, **self.restored})
            self.old_limits = self.old_limits._replace(lost=lost) if lost else OldLimits()
        if self.copy.closes_ports:
            # a port also stays closed while Docker restarts
            self.copy = self.copy._replace(closed=sorted({*self.copy.closed, *published_ports(docker)}))
        if "mangle" not in unread:
            yield from self._close_ports(saved)

    def _note(self, copy: UserCopy) -> None:
        """Take a copy. A new text is compared with the kernel. If a tool is still at work, the next check does that."""
        if copy is self.copy or copy.is_lost or not copy.chains:
            self.copy = copy
        elif (unfaithful := self._faithfulness.unfaithful(copy.chains)) is not None:
            self.copy = copy._replace(unfaithful=unfaithful)

    def _note_unlisted(self, has_settled: bool) -> bool:
        """Note which chains have changed while iptables cannot list their table. Returns whether a tool has replaced it."""
        kernel = self._faithfulness.read_unlisted()
        if kernel is None:
            return False
        if not self._faithfulness.is_reached():
            return bool(read_rules(kernel_table(self._family, "filter")))
        if has_rules_of_owner(kernel[USER_CHAIN]):
            changed = self._faithfulness.changed(kernel)
            self.copy = UserCopy({name: self.copy.chains.get(name, ()) for name in kernel}, unfaithful=changed)
        elif has_settled and not self.copy.is_lost:
            self.copy = UserCopy()
        return False

    def _restore(self, table: Rules, is_replaced: bool) -> Iterator[str]:
        chains = missing_chains(self.copy, table)
        if unfaithful := [name for name in chains if name in self.copy.unfaithful]:
            self.copy = self.copy._replace(refused=unfaithful[0], error="")
            return
        lines = restore_lines(chains, table)
        errors = "iptables cannot read the table filter"
        if not is_replaced:
            done = self._host.run(restore_command(self._family, "".join(f"{line}\n" for line in lines)))
            errors = (done.errors.strip() or f"status {done.status}") if done.status else ""
        if errors:
            self.copy = self.copy._replace(refused=refused_rule(lines, errors), error=" ".join(errors.splitlines()[:2]))
            return
        copy = checked(UserCopy(self.copy.chains), {**table, **chains}, has_loss=False)
        # what the tool has loaded is not yet compared with the kernel
        self.restored, self.copy = chains, copy._replace(unfaithful=[name for name in copy.chains if name not in chains])
        self._note(copy)
        others = ", ".join(name for name in chains if name != USER_CHAIN)
        yield f"restored chain {USER_CHAIN}{f' with {others}' if others else ''} ({NAME[self._family]})"

    def _note_old_closing(self, saved: str) -> None:
        """The guard of version 3.0 has its closing rules only in the kernel."""
        if self.old_limits.lost and not self.old_limits.closing:
            chain = split_table(saved, CLOSED.table).get(CLOSED.name)
            rules = [line.split(" ", 2)[-1] for line in chain.lines] if chain else []
            self.old_limits = self.old_limits._replace(closing=rules or [_closing_rule(port) for port in self.old_limits.ports])

    def _close_ports(self, saved: str) -> Iterator[str]:
        rules = [*self.old_limits.closing, *map(_closing_rule, self.copy.closed)]
        has_changed = write_chain(self._host, self._family, saved, CLOSED, rules)
        problems = [str(problem).rstrip(".") for problem in closed_problems(self.copy, self.old_limits, self._family)]
        if problems != self._reported:
            yield from problems
        self._reported = problems
        if has_changed and not rules:
            yield f"removed chain {CLOSED.name} ({NAME[self._family]})"

    def release(self, saved: str) -> None:
        """Open the ports. Raises SwarmError."""
        write_chain(self._host, self._family, saved, CLOSED, ())


def _closing_rule(port: str) -> str:
    number, _slash, protocol = port.partition("/")
    return f"-p {protocol} -m {protocol} --dport {number} -j DROP"
