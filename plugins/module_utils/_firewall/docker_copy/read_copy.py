# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the guard has stored about the rules of Docker, and the rules in the kernel."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterator, Sequence
from contextlib import suppress
from typing import NamedTuple

from ..._base.core.commands import Command
from ..._base.core.docker_names import DOCKER_TABLE
from ..._base.core.errors import SwarmError
from ..._base.core.plan import Problem
from ..._base.core.table import Document
from ..._base.engine.plain import LOCAL_SECONDS
from ..._base.kernel import nf_tables
from ..._base.system.docker_process import docker_pid
from ..._base.system.host import Host
from ..backends.apply_iptables import read_rules
from ..rules import guard
from ..ruleset.docker_rules import PREFIX
from ..ruleset.model import NFT
from .facts import without_rules
from .listing import Listing, of_iptables, of_nftables
from .old_limits import OldLimits, forwarding_chains, old_limits, user_copy
from .other_programs import Others, chains_of_others
from .plan import Copy
from .read_facts import FactsReader
from .subjects import subject_of
from .user_chain import UserCopy

FAMILIES = {4: "ip", 6: "ip6"}
_DAMAGED = (SwarmError, ValueError, KeyError, TypeError)


class Memory(NamedTuple):
    """The guard's file for one address family. It has no rules for the bridges and ports that are `lacking`.

    With `has_limits`, the kernel had our limits of published ports.
    """

    copy: Copy = Copy()
    others: Others = Others()
    user: UserCopy = UserCopy()
    old_limits: OldLimits = OldLimits()
    lacking: Sequence[str] = ()
    has_limits: bool = False

    def text(self) -> str:
        return json.dumps({**self._asdict(), **{name: getattr(self, name)._asdict() for name in _PARTS}})


_PARTS = {"copy": Copy, "others": Others, "user": UserCopy, "old_limits": OldLimits}


def read_memory(host: Host, family: int) -> Memory:
    """Return what the guard knows. A file that does not open counts as empty."""
    with suppress(*_DAMAGED):
        stored = json.loads(host.read(guard.DOCKER_COPY[family]) or "")
        if "user" not in stored:
            return _of_version_3_0(stored)
        return Memory(**{**stored, **{name: part(**stored[name]) for name, part in _PARTS.items()}})
    with suppress(*_DAMAGED):
        return _of_version_1_11(json.loads(host.read(guard.SEEN_BRIDGES[family]) or "")["rules"])
    return Memory()


def _of_version_3_0(stored: Document) -> Memory:
    old = stored["others"]
    others = Others(forwarding_chains(old), old["drops"], old["lost_policy"], old["accepted"])
    return Memory(Copy(**stored["copy"]), others, user_copy(old), old_limits(old), stored["lacking"], stored["has_limits"])


def _of_version_1_11(rules: Document) -> Memory:
    """That guard noted only the rules that close the bridges, so the policy is all that can return."""
    table = {name: [line.split(" ", 2)[-1] for line in lines] for name, lines in rules["chains"].items()}
    return Memory(Copy(networks=dict.fromkeys(rules["closing"], "")), Others(chains_of_others(table), rules["drops"]))


def kernel_table(family: int, name: str) -> nf_tables.Table:
    """Return a table of nftables, for the functions that take only its name."""
    return nf_tables.Table(nf_tables.IP_FAMILIES[FAMILIES[family]], name, ())


def read_listing(host: Host, family: int, copy: Copy, saved: str, unread: Collection[str] = ()) -> Listing:
    """Return the rules of Docker with the backend that it uses. `saved` is the output of iptables-save. Raises CommandFailed."""
    if nf_tables.read_rules(kernel_table(family, DOCKER_TABLE)) and host.has("nft"):
        return of_nftables(host.output(Command(("nft", "--handle", "--stateless", "list", "table", FAMILIES[family], DOCKER_TABLE))))
    return of_nftables("") if copy.program == NFT else of_iptables(saved, unread)


def unlisted_tables(saved: str) -> list[str]:
    """Return the tables with rules that Docker needs, and that the output of iptables-save lacks because it cannot list them."""
    return sorted(set(of_iptables(saved).unread) - {"raw"}) if "is incompatible" in saved else []


def replaced_tables(family: int, unread: Collection[str]) -> list[str]:
    """Return the tables of Docker that a tool has replaced with one of nftables, which iptables cannot list."""
    tables = [name for name in ("filter", "nat") if name in unread]
    return [name for name in tables if not any(chain.startswith(PREFIX) for chain in nf_tables.read_rules(kernel_table(family, name)))]


def read_lacking(host: Host) -> list[str]:
    """Return the bridges and ports that have had no rules since a flush, and that the guard cannot restore. Raises CommandFailed."""
    lacking: set[str] = set()
    for family in FAMILIES:
        memory = read_memory(host, family)
        if memory.lacking and memory.copy.process == docker_pid(host):
            # the end of a port without rules changes no rule, so the guard can notice it late
            listing = read_listing(host, family, memory.copy, read_rules(host, family))
            subjects = (subject_of(chain, line) for chain, lines in listing.rules.items() for line in lines)
            facts = FactsReader(host).read(listing.program == NFT, seconds=LOCAL_SECONDS)
            lacking |= without_rules(facts, filter(None, subjects), family).intersection(memory.lacking)
    return sorted(lacking)


def can_restore(host: Host) -> bool:
    """Return whether a guard runs that has a copy of the rules of this dockerd."""
    return host.exists(guard.RUNNING) and read_memory(host, 4).copy.process == docker_pid(host) != ""


def closed_problems(user: UserCopy, limits: OldLimits, family: int) -> Iterator[Problem]:
    """Yield why the guard keeps published ports closed."""
    if user.closes_ports and user.error:
        yield guard.unloadable_problem(user.refused, user.error, family)
    elif user.closes_ports:
        yield guard.uncopied_problem(user.refused, family)
    if limits.lost:
        chain, rule = limits.lost[0]
        yield guard.lost_limit_problem(limits.ports, f"-A {chain} {rule}")


def read_closed(host: Host) -> list[Problem]:
    """Return why the guard keeps published ports closed, for all address families."""
    problems: list[Problem] = []
    for family in FAMILIES:
        memory = read_memory(host, family)
        problems += closed_problems(memory.user, memory.old_limits, family)
    return problems
