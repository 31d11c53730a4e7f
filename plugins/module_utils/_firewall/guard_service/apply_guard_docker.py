# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Notes the rules of Docker, and restores them after another tool has flushed or replaced them."""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Iterable, Iterator
from contextlib import suppress

from ..._base.core.commands import Command, RemoveFile, WriteFile
from ..._base.core.docker_names import DOCKER_TABLE
from ..._base.core.errors import SwarmError
from ..._base.kernel import conntrack, host_network, nf_tables
from ..._base.system.docker_process import docker_pid, docker_state, writes_rules
from ..._base.system.host import Host
from ..backends import nftables_table
from ..backends.apply_iptables import NAME, read_families, read_rules
from ..backends.apply_iptables_boot import restore_command
from ..backends.iptables_chain import MARK
from ..docker_copy.facts import Facts, without_rules
from ..docker_copy.listing import USER, ChainChange, Listing, iptables_input, nftables_input
from ..docker_copy.plan import Copy, Difference, History, Line, changes_for, compare, has_rules, noted
from ..docker_copy.read_copy import FAMILIES, read_listing, read_memory, replaced_tables
from ..docker_copy.read_facts import FactsReader
from ..docker_copy.subjects import Subject, subject_of
from ..rules import guard
from ..ruleset.docker_rules import INGRESS_CHAIN
from ..ruleset.matches import inside
from ..ruleset.model import NFT
from .apply_guard_others import StandIns
from .apply_guard_user_chain import UserChain
from .read_lost_rules import StoredRules, stored_limits

AFTER_FLUSH_SECONDS = 20.0
"""For so long after a loss, Docker can still be restoring rules itself, or completing a change that the flush has hit."""
MAX_PUBLISHED = 50_000
REPAIR = "Run the playbook site or the role firewall, which restarts Docker"


class DockerGuard:
    """The copies of all address families. Methods that change something yield a line for the journal."""

    def __init__(self, host: Host, clock: Callable[[], float] = time.monotonic) -> None:
        self._host = host
        self._facts = FactsReader(host)
        self._families = [_Family(host, family, clock) for family in read_families(host)]
        self._started, self._is_starting = "", False

    @property
    def has_doubts(self) -> bool:
        """Whether the next tick must confirm a difference."""
        return any(family.doubts for family in self._families)

    @property
    def needs_check(self) -> bool:
        """Whether something can change without a change of the rules."""
        return any(family.is_pending for family in self._families)

    @property
    def awaits_user_chain(self) -> bool:
        """Whether DOCKER-USER could not be loaded. The kernel does not report the creation of a set that it needs."""
        return any(family.user.copy.is_lost for family in self._families)

    @property
    def copied_chains(self) -> list[bytes]:
        """The chains in which each change counts, also a ban."""
        return [name.encode() + b"\0" for family in self._families for name in family.user.copy.chains]

    def _process(self) -> str:
        """Return the dockerd that has completed its start. Before that, the kernel can have the rules of the previous one."""
        process = docker_pid(self._host)
        state = docker_state(self._host) if process not in ("", self._started) else ""
        self._is_starting = state == "activating"
        if state == "active":
            self._started = process
        return process if process == self._started else ""

    def fingerprint(self) -> str:
        """Return a value that changes at the end of a start of Docker, which changes no rule."""
        return self._process() if self._is_starting else self._started

    def observe(self) -> None:
        """Only note the rules after a change, since a flush can come before the next check."""
        for family in self._families:
            # Also the same rules as before can be stale now: a tool can have loaded those that Docker has just deleted.
            family.compared = None
            with suppress(SwarmError, OSError):
                family.observe(self._process(), read_rules(self._host, family.number))

    def keep(self, stored: StoredRules) -> Iterator[str]:
        """Restore what is lost, and remove what is stale. `stored` gets the errors."""
        process = self._process()
        for family in self._families:
            with stored.noting_errors():
                family.note(process, stored.saved[family.number], stored.unread_tables(family.number))
        changed = [family for family in self._families if process and family.has_news]
        # a connection to docker.socket would start a Docker again that a user stops just now
        if changed and docker_state(self._host) not in ("active", "reloading"):
            changed = []
        uses_nftables = any(family.copy.program == NFT for family in changed)
        facts = self._facts.read(uses_nftables, [port for family in changed for port in family.mesh_ports()]) if changed else None
        differing = [family for family in changed if facts and family.compare(facts)]
        # Only what differs before and after the facts counts. This reading also shows a second flush, which has removed the limits again.
        again = StoredRules(self._host) if differing else stored
        acting = differing if differing and docker_state(self._host) == "active" else []
        # the complete comparison runs several programs, which would delay the ports
        is_suspect = acting and stored_limits(again.backends) and not all(_has_limits(again, family.number) for family in acting)
        lacks_limits = bool(is_suspect and again.repairs())
        for family in self._families:
            with stored.noting_errors():
                yield from family.keep(process, again, facts if family in acting else None, lacks_limits)
            family.store()
            stored.errors += family.faults(process, facts if family in changed else None)

    def release(self, stored: StoredRules) -> None:
        """Remove the guard's own rules, and the copy. Raises SwarmError and OSError."""
        for family in self._families:
            family.user.release(stored.saved[family.number])
            family.stand_ins.release(stored.saved[family.number])
            for files in (guard.DOCKER_COPY, guard.SEEN_BRIDGES):
                self._host.remove(RemoveFile(files[family.number]))


class _Family:
    """The copy of one address family."""

    def __init__(self, host: Host, number: int, clock: Callable[[], float]) -> None:
        self._host, self.number, self._clock = host, number, clock
        self._memory = self._stored = read_memory(host, number)
        self.copy = self._memory.copy
        self.stand_ins = StandIns(host, number, self._memory.others)
        self.user = UserChain(host, number, self._memory.user, self._memory.old_limits)
        self._listing: Listing | None = None
        self.compared: Listing | None = None
        self._difference: Difference | None = None
        self._checked_process = self.copy.process
        self._is_first = not self.copy.process
        self._had_rules = bool(self._memory.others.chains)
        self._flushed_at = float("-inf")
        self._published: dict[Line, None] = {}
        self._removed: dict[Line, float] = {}
        self._restored: set[Line] = set()
        self._suspected: set[str] = set()
        self._reported = ""
        self.doubts: set[tuple[Line, object]] = set()

    @property
    def _is_after_flush(self) -> bool:
        return self._clock() - self._flushed_at < AFTER_FLUSH_SECONDS

    @property
    def is_pending(self) -> bool:
        found = self._difference
        is_open = found and (found.awaited or found.lost or found.stale or found.new_chains)
        return bool(is_open or self._is_after_flush or self._suspected or self.user.copy.is_lost)

    @property
    def has_news(self) -> bool:
        return bool(self.copy.process and self._listing) and (self._listing != self.compared or self.is_pending)

    def note(self, process: str, saved: str, unread: Collection[str] = ()) -> None:
        """Read the rules, and add them to the copy. Raises SwarmError and OSError."""
        self._listing = None
        is_same = process in ("", self.copy.process)
        self._listing = read_listing(self._host, self.number, self.copy if is_same else Copy(), saved, unread)
        if not is_same:
            self._difference = self.compared = None
            self._memory = self._memory._replace(lacking=())
            self._removed, self._suspected, self.doubts = {}, set(), set()
        if process and (is_same or writes_rules(self._host, process, self.number)):
            self.copy = noted(self.copy, process, self._listing, self._is_first)
        elif process:
            self.copy = Copy()
        self._is_first = False

    def observe(self, process: str, saved: str) -> None:
        """Note and store all rules. Raises SwarmError and OSError."""
        self.note(process, saved)
        if self._listing:
            self.user.observe(saved, self._listing.unread, self.copy)
        self.store()

    def mesh_ports(self) -> Iterator[str]:
        """Yield the ports in the chain of the routing mesh."""
        chain = f"nat {INGRESS_CHAIN}"
        subjects = (subject_of(chain, line) for line in self.copy.rules.get(chain, ()))
        return (subject.name for subject in subjects if subject and subject.public)

    def compare(self, facts: Facts) -> bool:
        """Return whether the kernel needs a change."""
        if self._listing is None:
            return False
        self._removed = {line: moment for line, moment in self._removed.items() if self._clock() - moment < AFTER_FLUSH_SECONDS}
        found = compare(self.copy, self._listing, facts, History(self._published, self._removed, self._is_after_flush))
        self._difference, self.compared, self.copy = found, self._listing, found.copy
        self._published.update(dict.fromkeys(line for line, subject in found.present.items() if subject.protocol))
        self._published = dict.fromkeys(list(self._published)[-MAX_PUBLISHED:])
        differs = bool(found.lost or found.stale or found.doubled or found.new_chains)
        if not differs:
            self.doubts = set()
        return differs

    def keep(self, process: str, stored: StoredRules, facts: Facts | None, lacks_limits: bool) -> Iterator[str]:
        """Apply the difference, with the guard's own rules around it. Without `facts`, there is none to apply. Raises SwarmError."""
        saved, unread = stored.saved[self.number], stored.unread_tables(self.number)
        found = self._difference if self.copy.process == process else None
        has_loss = bool(found and (found.lost or found.new_chains))
        holds_ports = self._has_lost_limits(stored, has_loss) or lacks_limits or "mangle" in unread
        changes: list[ChainChange] = []
        if found and facts:
            self.note(process, saved, unread)
            changes = self._confirmed(found, facts, holds_ports)
        else:
            self.doubts = set()
        if self._listing is None:
            return
        is_reached = has_rules(self._listing)
        is_new_docker = process != self._checked_process
        # a new dockerd has written its rules again, and so hides a flush
        yield from self.user.keep(saved, unread, self.copy, has_loss or (is_new_docker and bool(process)))
        yield from self.stand_ins.close_bridges(saved, unread, self.copy, self.user.copy.closes_ports)
        if self.user.restored:
            changes = [change for change in changes if change.chain != USER]
        repaired = {change.chain.split()[1]: change.wanted for change in changes if change.chain.startswith("filter ")}
        has_loss |= (self._had_rules and not is_reached) or is_new_docker
        self._had_rules, self._checked_process = is_reached, process
        self.stand_ins.note(saved, unread, self.copy, {**repaired, **self.user.restored}, has_loss)
        if changes and facts:
            yield from self._apply(changes, facts)
        yield from self.stand_ins.keep_policy(saved, unread, self.copy, is_complete=is_reached or bool(changes))

    def _has_lost_limits(self, stored: StoredRules, has_loss: bool) -> bool:
        """Return whether the flush has removed limits that no file has, as with `firewall_persistent: false`."""
        has_limits = _has_limits(stored, self.number)
        if has_limits or not has_loss:
            self._memory = self._memory._replace(has_limits=has_limits)
        return self._memory.has_limits and not has_limits and not stored.backends

    def _confirmed(self, first: Difference, facts: Facts, holds_ports: bool) -> list[ChainChange]:
        """Return the changes that are certain. What can be Docker's own work needs two checks."""
        if not (self.compare(facts) and self._difference and self._listing):
            return []
        found, listing = self._difference, self._listing
        is_flush = first.is_flush and found.is_flush
        differing = {*found.lost, *found.stale, *found.doubled}.intersection((*first.lost, *first.stale, *first.doubled))
        certain = differing if is_flush else differing.intersection((*self._restored, *found.of_bound_ports))
        # Before Engine 29.8, Docker writes the rules of all ports of a service before anything else shows them. So it must be done.
        progress = hash(tuple(line for chain, lines in listing.rules.items() if chain.endswith(INGRESS_CHAIN) for line in lines))
        keys = {line: progress if line in found.stale and line[0].endswith(INGRESS_CHAIN) else None for line in differing}
        chosen = {line for line, key in keys.items() if (line, key) in self.doubts or (key is None and line in certain)}
        self.doubts = {(line, key) for line, key in keys.items() if line not in chosen}
        if is_flush or not chosen.isdisjoint(found.lost):
            self._flushed_at = self._clock()
        if holds_ports:
            chosen -= {line for line, subject in found.lost.items() if subject.private and subject.public}
        return list(changes_for(found, listing, chosen)) if is_flush or not found.new_chains else []

    def _apply(self, changes: Collection[ChainChange], facts: Facts) -> Iterator[str]:
        found, listing = self._difference, self._listing
        if not (found and listing):
            return
        if listing.program == NFT:
            text = nftables_input(list(changes), listing, self.copy.declarations, f"{FAMILIES[self.number]} {DOCKER_TABLE}")
            self._host.output(Command(("nft", "-f", "-"), text))
        else:
            self._host.output(restore_command(self.number, iptables_input(list(changes), listing)))
        added = {(change.chain, line) for change in changes for line in change.added}
        removed = {(change.chain, line) for change in changes for line in change.removed} - added
        self._restored = added
        # The facts can have been older than a rule. Then it returns.
        self._removed.update(dict.fromkeys(removed, self._clock()))
        restored = [found.lost[line] for line in added.intersection(found.lost)]
        if restored or found.new_chains:
            yield f"restored the rules of Docker{_describe(restored)} ({NAME[self.number]})"
        if removed:
            yield f"removed old rules of Docker{_describe(found.stale[line] for line in removed)} ({NAME[self.number]})"
        if restored and self.number == 4:
            _forget_flows(restored, facts)

    def faults(self, process: str, facts: Facts | None) -> Iterator[str]:
        """Name once what stays without rules."""
        found = self._difference
        if facts and found and facts.owners is not None:
            lacking = without_rules(facts, (*found.present.values(), *found.lost.values()), self.number)
            known = {*self._suspected, *self._memory.lacking}
            self._memory = self._memory._replace(lacking=sorted(lacking & known))
            self._suspected = lacking - known if self._is_after_flush else set()
            self.store()
        message = ""
        if self._memory.lacking:
            names = ", ".join(self._memory.lacking)
            message = f"Docker has no rules for {names} ({NAME[self.number]}): the flush came while it added them. {REPAIR}."
        elif self._listing and self.copy.process and (replaced := replaced_tables(self.number, self._listing.unread)):
            message = " ".join(str(guard.replaced_problem(table, self.number)) for table in replaced)
        elif self.number == 4 and process and not self.copy.process and self._expects_rules(process):
            message = f"the rules of Docker are missing, and the guard has no copy of those of this dockerd. {REPAIR}."
        if message and message != self._reported:
            yield message
        self._reported = message

    def _expects_rules(self, process: str) -> bool:
        return bool(self._listing and not self._listing.unread) and writes_rules(self._host, process)

    def store(self) -> None:
        """Write the file, if anything has changed."""
        self._memory = self._memory._replace(
            copy=self.copy, others=self.stand_ins.others, user=self.user.copy, old_limits=self.user.old_limits
        )
        # a full /run must not prevent a repair
        with suppress(SwarmError):
            if self._memory != self._stored:
                self._host.write(WriteFile(guard.DOCKER_COPY[self.number], self._memory.text()))
                self._host.remove(RemoveFile(guard.SEEN_BRIDGES[self.number]))
                self._stored = self._memory


def _has_limits(stored: StoredRules, family: int) -> bool:
    """Return whether the kernel has our rules for published ports, with any backend."""
    table = nf_tables.Table(nf_tables.INET, nftables_table.NAME, ())
    return f"{MARK}published, " in stored.saved[family] or nftables_table.PUBLISHED in nf_tables.read_rules(table)


def _describe(subjects: Iterable[Subject]) -> str:
    """Return " for docker0, 8080/tcp", with at most ten names."""
    names = sorted({subject.name for subject in subjects} - {""})
    more = f" and {len(names) - 10} more" if len(names) > 10 else ""
    return f" for {', '.join(names[:10])}{more}" if names else ""


def _forget_flows(restored: Collection[Subject], facts: Facts) -> None:
    """Only the first packet of a flow passes the table nat, so one that began without the rules would stay without NAT. Raises OSError."""
    ports = {int(subject.public) for subject in restored if subject.protocol == "udp" and subject.public}
    subnets = {subject.subnet for subject in restored if subject.subnet and subject.bridge in facts.bridges}
    if ports:
        conntrack.forget(conntrack.untranslated_udp(host_network.addresses(), ports))
    if subnets:
        conntrack.forget(conntrack.unanswered_from(lambda source: any(inside(source, subnet) for subnet in subnets)))
