# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How the guard keeps encrypted networks encrypted.

Docker's IPsec policies select packets by a mark, which a rule in the firewall of the host sets. The guard sets this mark earlier, inside
the namespace of the network (read_guard_tables.py). No firewall tool of the host sees this table.

Only the host can tell whether a packet has arrived in cleartext. So the guard also restores Docker's own rules. It uses the text that it
has seen, because Docker removes them by their text, which differs between its versions.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress

from ..._base.core.commands import Commands, RemoveFile, WriteFile
from ..._base.core.errors import SwarmError
from ..._base.core.plan import Step
from ..._base.kernel import nf_tables
from ..._base.kernel.namespaces import has_namespace, in_namespace
from ..._base.system.host import Host
from ..backends.apply_iptables_boot import restore_command
from ..encryption.docker_encryption import MARKING, RuleKey, encryption_rules
from ..encryption.encryption_order import plan_corrections
from ..rules.guard import ENCRYPTION_TABLE, SEEN_RULES, hidden_message
from ..ruleset.docker_rules import OVERLAY_TABLE
from .apply_guard_overlay_table import OverlayTable
from .read_guard_tables import OF_NETWORK, network_table
from .read_lost_rules import StoredRules
from .read_networks import Network, Networks
from .read_overlays import Overlay, OverlayWatch, read_ends, read_lost_tunnels, read_tunnels


class Encryption:
    """The encrypted networks of this host. Methods that change something yield a line for the journal."""

    def __init__(self, host: Host, can_mark: bool) -> None:
        self.networks = Networks(host)
        self.watch = OverlayWatch()
        self.overlays: list[Overlay] = []
        self._host = host
        self._can_mark = can_mark
        self._seen = _read_seen(host)
        self._table = OverlayTable(host)
        self._restored: set[RuleKey] = set()
        self._rule_vnis: set[int] = set()
        self._hidden: set[str] = set()
        self._reported: set[str] = set()
        self.lost_tunnels: set[str] = set()

    @property
    def needs_check(self) -> bool:
        """Whether another check must confirm what the last one found."""
        return bool(self._table.waits or self.lost_tunnels or self._hidden - self._reported)

    @property
    def encrypted(self) -> list[Overlay]:
        """The namespaces of the encrypted networks."""
        pairs = zip(self.overlays, map(self.networks.of, self.overlays))
        return [overlay for overlay, network in pairs if overlay.marked or (network and network.encrypted)]

    def check_namespaces(self) -> Iterator[str]:
        """Name each network once whose namespace was missing in two checks."""
        before = self._hidden
        self._hidden = {network.name for network in self.networks.hidden}
        confirmed = before & self._hidden
        yield from map(hidden_message, sorted(confirmed - self._reported))
        self._reported = confirmed

    def check_tunnels(self) -> Iterator[str]:
        """Name the nodes whose tunnels were missing in two checks. Only Docker has their keys."""
        before = self.lost_tunnels
        self.lost_tunnels = read_lost_tunnels(self.encrypted)
        nodes = ", ".join(sorted(before & self.lost_tunnels))
        if nodes:
            yield (
                f"encrypted networks cannot reach {nodes}: the IPsec policies or states of Docker are missing, "
                "as after `ip xfrm policy flush`. Run the playbook site or the role firewall, or restart Docker."
            )

    def mark(self) -> Iterator[str]:
        """Read the namespaces, and add the table to those of encrypted networks. Raises SwarmError at the end, and OSError."""
        self.overlays = self.watch.read()
        self.networks.observe(self.overlays, self._rule_vnis, read_ends())
        errors = []
        for overlay, network in self._in_use():
            if not network.encrypted or not self._can_mark or overlay.tagged:
                continue
            try:
                with in_namespace(overlay.namespace):
                    nf_tables.write_table(network_table(overlay.interface))
                yield f"network {network.name}: added table {ENCRYPTION_TABLE}, which keeps it encrypted during a flush of the firewall"
            except (SwarmError, OSError) as error:
                errors.append(f"network {network.name}: {error}")
        if errors:
            raise SwarmError("; ".join(errors))

    def keep_table(self) -> Iterator[str]:
        """Restore the table of a Docker that uses nftables. Raises SwarmError."""
        hidden = [vni for network in self.networks.hidden if network.encrypted for vni in network.vnis]
        noted = self._table.process
        yield from self._table.keep({*hidden, *(vni for overlay in self.encrypted for vni in overlay.vnis)})
        if self._table.process != noted:
            # an earlier Docker wrote these rules, and this one would never remove them
            self._seen.clear()

    def remember(self, saved: Mapping[int, str]) -> dict[RuleKey, str]:
        """Note the text of Docker's rules, and return the current ones. `saved` is the output of iptables-save by address family."""
        current = _current(saved)
        changed_families = {key.family for key, rule in current.items() if self._seen.get(key) != rule}
        self._seen.update(current)
        for family in changed_families:
            lines = [f"-A {rule}\n" for key, rule in self._seen.items() if key.family == family]
            # a full /run must not prevent a repair
            with suppress(SwarmError):
                self._host.write(WriteFile(SEEN_RULES[family], "".join(lines)))
        return current

    def repairs(self, stored: StoredRules) -> list[Step]:
        """Plan the return of Docker's rules to where they have their effect. `stored` was read after `mark`, and gets the errors."""
        current = self.remember(stored.saved)
        self._rule_vnis = {key.vni for key in current}
        self.networks.observe(self.overlays, self._rule_vnis, read_ends())
        missing = {key for key in self._seen if key not in current and (key.family, key.table) not in stored.unread}
        self._restored -= missing
        networks = {vni: network for overlay, network in self._in_use() for vni in overlay.vnis}
        networks.update({vni: network for network in self.networks.hidden for vni in network.vnis})
        lost = {key for key in missing if key.vni in networks and networks[key.vni].encrypted}
        stale = {key for key in self._restored if key.vni in networks and not networks[key.vni].encrypted}
        self._restored |= lost
        steps = []
        for family, text in stored.saved.items():
            rules = {key: self._seen[key] for key in lost if key.family == family}
            in_use = rules or any(key.family == family for key in current)
            for correction in plan_corrections(text, family, read_tunnels(family), rules) if in_use else ():
                network = networks.get(correction.key.vni)
                description = correction.describe(network.name if network else "")
                if correction.lines:
                    steps.append(_step(description, family, correction.lines))
                else:
                    stored.errors.append(description)
        for key in sorted(stale):
            description = f"network {networks[key.vni].name}: removed a restored rule of an earlier network with the same VNI"
            steps.append(_step(description, key.family, f"*{key.table}\n-D {self._seen[key]}\nCOMMIT\n"))
        return steps

    def release(self, saved: Mapping[int, str]) -> Iterator[str]:
        """Remove the tables, except where the network would then send cleartext, and forget the rules of Docker."""
        marked_by_docker = {key.vni for key in _current(saved) if key.table == MARKING}
        has_table = bool(nf_tables.family_with_rules(OVERLAY_TABLE))
        for overlay in self.watch.read():
            if overlay.marked and (has_table or overlay.vnis <= marked_by_docker):
                with in_namespace(overlay.namespace):
                    nf_tables.delete_table(OF_NETWORK)
            elif overlay.marked:
                yield f"namespace {overlay.namespace}: table {ENCRYPTION_TABLE} stays until Docker restarts, because its rule is missing"
        for path in SEEN_RULES.values():
            self._host.remove(RemoveFile(path))

    def _in_use(self) -> Iterator[tuple[Overlay, Network]]:
        """Yield the rules of the networks that are still in use.

        Docker removes the namespace of a network before its rules. So the rules of an existing one were not removed by Docker.
        """
        for overlay in self.overlays:
            network = self.networks.of(overlay)
            if network and has_namespace(overlay.namespace):
                yield overlay, network


def _step(description: str, family: int, lines: str) -> Step:
    return Step("rules", "Docker", description, Commands((restore_command(family, lines),)))


def _read_seen(host: Host) -> dict[RuleKey, str]:
    """Return the rules of Docker that an earlier guard has seen since the boot."""
    texts = {}
    for family, path in SEEN_RULES.items():
        with suppress(SwarmError):
            texts[family] = host.read(path) or ""
    return _current(texts)


def _current(saved: Mapping[int, str]) -> dict[RuleKey, str]:
    return {key: rule for family, text in saved.items() for key, rule in encryption_rules(text, family).items()}
