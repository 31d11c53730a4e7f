# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keeps a port closed whose limit another program has lost, and lets the policy DROP of FORWARD return."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from ..._base.core.docker_names import DOCKER_TABLE
from ..._base.kernel import nf_tables
from ..._base.system.docker_process import docker_pid, wants_policy
from ..._base.system.host import Host
from ..backends.apply_iptables import NAME
from ..backends.apply_iptables_boot import restore_command
from ..backends.iptables_chain import MARK, PUBLISHED, Chain
from ..docker_copy.listing import ChainChange
from ..docker_copy.other_programs import LostLimit, Others, accepted_by, chains_of_others, closing_rules, filter_table, in_place_of_policy
from ..docker_copy.plan import Copy
from ..docker_copy.read_copy import kernel_table, replaced_tables
from ..docker_copy.subjects import Subject, subject_of
from ..rules import guard
from ..ruleset.docker_rules import PORT_CHAINS, PREFIX
from ..ruleset.iptables import split_table
from ..ruleset.matches import inside
from ..ruleset.model import NFT

CLOSED = replace(PUBLISHED, name="MESHWORK-CLOSED", match=PUBLISHED.match.replace("published ports", "ports that have lost their limit"))
"""Without Docker's rule, docker-proxy would serve the port. So it takes a rule to keep it closed."""
POLICY = Chain("filter", "FORWARD", "MESHWORK-POLICY", f'-m comment --comment "{MARK}in place of the policy DROP"')
BRIDGES = Chain("mangle", "FORWARD", "MESHWORK-UNPUBLISHED", f'-m comment --comment "{MARK}in place of the table filter"')
REPLIES = "-m conntrack --ctstate RELATED,ESTABLISHED,DNAT -j RETURN"
OLD_CHAIN, OLD_TABLE = "MESHWORK-BRIDGES", f"{DOCKER_TABLE}-meshwork"
"""With these, the guard of the versions 1.11 and 2.0 has closed the bridges after a flush. They stay until Docker has its rules."""


class StandIns:
    """The guard's own rules in one address family. Methods that change something yield a line for the journal."""

    def __init__(self, host: Host, family: int, others: Others, closed: Sequence[str]) -> None:
        self._host, self._family = host, family
        self.others, self.closed = others, closed

    def close_ports(self, saved: str, unread: Collection[str], copy: Copy, changes: Sequence[ChainChange], has_loss: bool) -> Iterator[str]:
        """Note the rules of other programs as they are after the `changes`. Without `has_loss`, their owners have changed them."""
        if "filter" in unread and not replaced_tables(self._family, ["filter"]):
            return
        table = filter_table(saved)
        table.update({change.chain.split()[1]: change.wanted for change in changes if change.chain.startswith("filter ")})
        before, chains = self.others, chains_of_others(table) if copy.program != NFT else {}
        ports = _published_ports(copy)
        has_new_loss = has_loss and all(limit.chains != before.chains for limit in before.limits)
        limits, rules = [], {}
        for lost in (*before.limits, *[LostLimit(before.chains)] * has_new_loss):
            closing = dict.fromkeys(closing_rules(lost.chains, chains, sorted({*lost.ports, *ports}), self._family))
            if closing:
                limits.append(lost._replace(ports=sorted({port for port, _rule in closing})))
            rules.update({rule: port for port, rule in closing})
        self.others = self._with_policy(before._replace(chains=chains, limits=limits), before, saved, copy, has_loss)
        names = sorted({port.name for port in rules.values()})
        self.closed = sorted({port.name for port in ports}.intersection(names))
        if "mangle" not in unread and self._write(saved, CLOSED, sorted(rules)):
            yield str(guard.closed_problem(names)).rstrip(".") if names else f"removed chain {CLOSED.name} ({NAME[self._family]})"

    def _with_policy(self, others: Others, before: Others, saved: str, copy: Copy, has_loss: bool) -> Others:
        forward = split_table(saved, "filter").get("FORWARD")
        if forward and forward.policy == "DROP":
            # a tool can close the chain while it loads its rules
            is_at_rest = any(f"-j {PREFIX}" in line for line in forward.lines)
            return others._replace(drops=before.drops or is_at_rest, lost_policy=False, accepted=())
        if not (before.lost_policy or (has_loss and before.drops)) or not wants_policy(self._host, docker_pid(self._host)):
            return others._replace(drops=False, lost_policy=False, accepted=())
        earlier = accepted_by(before.chains, copy.networks) if has_loss else ()
        current = accepted_by(others.chains, copy.networks)
        accepted = [matches for matches in dict.fromkeys((*before.accepted, *earlier)) if matches not in current]
        return others._replace(lost_policy=True, accepted=accepted)

    def keep_policy(self, saved: str, unread: Collection[str], copy: Copy, is_complete: bool) -> Iterator[str]:
        """Set the policy again, which Docker does only when it turns forwarding on. `is_complete`: Docker has its rules."""
        accepted, is_replaced = self.others.accepted, bool(copy.process and replaced_tables(self._family, set(unread) - {"nat"}))
        closing = [REPLIES, *(f"! -i {bridge} -o {bridge} -j DROP" for bridge in sorted(copy.networks))] if is_replaced else []
        if "mangle" not in unread and self._write(saved, BRIDGES, closing) and closing:
            yield f"added chain {BRIDGES.name}, which closes the unpublished ports of containers while Docker lacks the table filter"
        if "filter" in unread:
            return
        if self.others.lost_policy and not accepted:
            self._host.output(restore_command(self._family, "*filter\n:FORWARD DROP [0:0]\nCOMMIT\n"))
            yield f"restored the policy DROP of FORWARD ({NAME[self._family]})"
        if self._write(saved, POLICY, in_place_of_policy(accepted, copy.networks) if accepted else ()) and accepted:
            yield f"added chain {POLICY.name} in place of the policy DROP, which would block what lost rules of another program accepted"
        if is_complete:
            self._remove_old(saved)

    def release(self, saved: str) -> None:
        """Remove the rules. Raises SwarmError and OSError."""
        for chain in (CLOSED, POLICY, BRIDGES):
            self._write(saved, chain, ())
        self._remove_old(saved)

    def _write(self, saved: str, chain: Chain, rules: Sequence[str]) -> bool:
        """Give a chain these rules, or remove it. Its jump is the last rule of FORWARD, or the first one elsewhere."""
        table = split_table(saved, chain.table)
        hook = table[chain.hook].lines if chain.hook in table else []
        jump, lines = f"-A {chain.jump}", [f"-A {chain.name} {rule}" for rule in rules]
        is_placed = hook[-1:] == [jump] if chain == POLICY else jump in hook
        if (is_placed and table[chain.name].lines == lines) if rules else chain.name not in table:
            return False
        ending = [jump if chain == POLICY else f"-I {chain.jump}"] if rules else [f"-X {chain.name}"]
        self._restore(chain.table, f":{chain.name} - [0:0]", *[f"-D {chain.jump}"] * hook.count(jump), *lines, *ending)
        return True

    def _remove_old(self, saved: str) -> None:
        mangle = split_table(saved, "mangle") if OLD_CHAIN in saved else {}
        old = [name for name in mangle if name.startswith(OLD_CHAIN)]
        if old:
            jumps = [f"-D FORWARD -j {OLD_CHAIN}"] * mangle["FORWARD"].lines.count(f"-A FORWARD -j {OLD_CHAIN}")
            self._restore("mangle", *jumps, *(f"-F {name}" for name in old), *(f"-X {name}" for name in old))
        if nf_tables.read_rules(kernel_table(self._family, OLD_TABLE)):
            nf_tables.delete_table(kernel_table(self._family, OLD_TABLE))

    def _restore(self, table: str, *lines: str) -> None:
        self._host.output(restore_command(self._family, "\n".join((f"*{table}", *lines, "COMMIT", ""))))


def _published_ports(copy: Copy) -> list[Subject]:
    """Return the ports with their bridges, which a limit can name. The rule of a port in the routing mesh has none."""
    chains = [f"nat {name}" for name in (*PORT_CHAINS, "POSTROUTING")]
    subjects = [subject for chain in chains for line in copy.rules.get(chain, ()) if (subject := subject_of(chain, line))]
    networks = [subject for subject in subjects if subject.subnet and subject.bridge in copy.networks]
    return [
        port._replace(bridge=port.bridge or next((each.bridge for each in networks if inside(port.address, each.subnet)), ""))
        for port in subjects
        if port.public
    ]
