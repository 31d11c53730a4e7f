# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lets the policy DROP of FORWARD return, and closes the bridges of Docker while its own rules cannot."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence

from ..._base.core.docker_names import DOCKER_TABLE
from ..._base.kernel import nf_tables
from ..._base.system.docker_process import docker_pid, wants_policy
from ..._base.system.host import Host
from ..backends.apply_iptables import NAME
from ..backends.apply_iptables_boot import restore_command
from ..backends.iptables_chain import MARK, Chain
from ..docker_copy.listing import Rules
from ..docker_copy.other_programs import Others, accepted_by, chains_of_others, in_place_of_policy
from ..docker_copy.plan import Copy
from ..docker_copy.read_copy import kernel_table, replaced_tables
from ..docker_copy.user_chain import filter_table
from ..ruleset.docker_rules import PREFIX, USER_CHAIN
from ..ruleset.iptables import split_table
from ..ruleset.model import NFT

POLICY = Chain("filter", "FORWARD", "MESHWORK-POLICY", f'-m comment --comment "{MARK}in place of the policy DROP"')
BRIDGES = Chain("mangle", "FORWARD", "MESHWORK-UNPUBLISHED", f'-m comment --comment "{MARK}in place of the table filter"')
REPLIES = "-m conntrack --ctstate RELATED,ESTABLISHED -j RETURN"
REPLIES_AND_PORTS = "-m conntrack --ctstate RELATED,ESTABLISHED,DNAT -j RETURN"
OLD_CHAIN, OLD_TABLE = "MESHWORK-BRIDGES", f"{DOCKER_TABLE}-meshwork"
"""With these, the guard of the versions 1.11 and 2.0 has closed the bridges after a flush. They stay until Docker has its rules."""


class StandIns:
    """The guard's own rules in one address family. Methods that change something yield a line for the journal."""

    def __init__(self, host: Host, family: int, others: Others) -> None:
        self._host, self._family = host, family
        self.others = others

    def note(self, saved: str, unread: Collection[str], copy: Copy, repaired: Rules, has_loss: bool) -> None:
        """Note the rules of other programs, with the `repaired` chains. Without `has_loss`, their owners have changed them."""
        if "filter" in unread and not replaced_tables(self._family, ["filter"]):
            return
        chains = chains_of_others({**filter_table(saved), **repaired}) if copy.program != NFT else {}
        self.others = self._with_policy(self.others._replace(chains=chains), self.others, saved, copy, has_loss)

    def close_bridges(self, saved: str, unread: Collection[str], copy: Copy, closes_ports: bool) -> Iterator[str]:
        """Drop new connections to containers. With `closes_ports`, drop all that DOCKER-USER can have limited.

        That includes published ports, also those that come later, and the connections of containers to the outside.
        """
        is_replaced = bool(copy.process and replaced_tables(self._family, set(unread) - {"nat"}))
        rules = []
        if is_replaced or closes_ports:
            rules.append(REPLIES if closes_ports else REPLIES_AND_PORTS)
            rules += [f"! -i {bridge} -o {bridge} -j DROP" for bridge in sorted(copy.networks)]
        if closes_ports:
            rules += [f"-i {bridge} ! -o {bridge} -j DROP" for bridge in sorted(copy.networks)]
        if "mangle" not in unread and write_chain(self._host, self._family, saved, BRIDGES, rules) and is_replaced:
            yield f"added chain {BRIDGES.name}, which closes the unpublished ports of containers while Docker lacks the table filter"

    def _with_policy(self, others: Others, before: Others, saved: str, copy: Copy, has_loss: bool) -> Others:
        forward = split_table(saved, "filter").get("FORWARD")
        if forward and forward.policy == "DROP":
            # a tool can close the chain while it loads its rules
            is_at_rest = any(f"-j {PREFIX}" in line for line in forward.lines)
            return others._replace(drops=before.drops or is_at_rest, lost_policy=False, accepted=())
        if not (before.lost_policy or (has_loss and before.drops)) or not wants_policy(self._host, docker_pid(self._host)):
            return others._replace(drops=False, lost_policy=False, accepted=())
        # DOCKER-USER has its copy, or the rules of the tool
        earlier = accepted_by({**before.chains, USER_CHAIN: ()}, copy.networks) if has_loss else ()
        current = accepted_by(others.chains, copy.networks)
        accepted = [matches for matches in dict.fromkeys((*before.accepted, *earlier)) if matches not in current]
        return others._replace(lost_policy=True, accepted=accepted)

    def keep_policy(self, saved: str, unread: Collection[str], copy: Copy, is_complete: bool) -> Iterator[str]:
        """Set the policy again, which Docker does only when it turns forwarding on. `is_complete`: Docker has its rules."""
        accepted = self.others.accepted
        if "filter" in unread:
            return
        if self.others.lost_policy and not accepted:
            self._host.output(restore_command(self._family, "*filter\n:FORWARD DROP [0:0]\nCOMMIT\n"))
            yield f"restored the policy DROP of FORWARD ({NAME[self._family]})"
        rules = in_place_of_policy(accepted, copy.networks) if accepted else ()
        if write_chain(self._host, self._family, saved, POLICY, rules) and rules:
            yield f"added chain {POLICY.name} in place of the policy DROP, which would block what lost rules of another program accepted"
        if is_complete:
            self._remove_old(saved)

    def release(self, saved: str) -> None:
        """Remove the rules. Raises SwarmError and OSError."""
        for chain in (POLICY, BRIDGES):
            write_chain(self._host, self._family, saved, chain, ())
        self._remove_old(saved)

    def _remove_old(self, saved: str) -> None:
        mangle = split_table(saved, "mangle") if OLD_CHAIN in saved else {}
        old = [name for name in mangle if name.startswith(OLD_CHAIN)]
        if old:
            jumps = [f"-D FORWARD -j {OLD_CHAIN}"] * mangle["FORWARD"].lines.count(f"-A FORWARD -j {OLD_CHAIN}")
            _restore(self._host, self._family, "mangle", *jumps, *(f"-F {name}" for name in old), *(f"-X {name}" for name in old))
        if nf_tables.read_rules(kernel_table(self._family, OLD_TABLE)):
            nf_tables.delete_table(kernel_table(self._family, OLD_TABLE))


def write_chain(host: Host, family: int, saved: str, chain: Chain, rules: Sequence[str]) -> bool:
    """Give a chain these rules, or remove it. Its jump is the last rule of FORWARD, or the first one elsewhere. Raises SwarmError."""
    table = split_table(saved, chain.table)
    hook = table[chain.hook].lines if chain.hook in table else []
    jump, lines = f"-A {chain.jump}", [f"-A {chain.name} {rule}" for rule in rules]
    is_placed = hook[-1:] == [jump] if chain == POLICY else jump in hook
    if (is_placed and table[chain.name].lines == lines) if rules else chain.name not in table:
        return False
    ending = [jump if chain == POLICY else f"-I {chain.jump}"] if rules else [f"-X {chain.name}"]
    _restore(host, family, chain.table, f":{chain.name} - [0:0]", *[f"-D {chain.jump}"] * hook.count(jump), *lines, *ending)
    return True


def _restore(host: Host, family: int, table: str, *lines: str) -> None:
    host.output(restore_command(family, "\n".join((f"*{table}", *lines, "COMMIT", ""))))
