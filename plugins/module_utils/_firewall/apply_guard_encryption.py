# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How the guard keeps encrypted networks encrypted.

Docker's IPsec policies select packets by a mark, which a rule in the firewall of the host sets. The guard sets this mark earlier, inside
the namespace of the network. VXLAN looks up its route with the mark of the frame, and this lookup applies the policy (Linux,
udp_tunnel_dst_lookup). No firewall tool of the host sees this table. It ends with its network, so it cannot affect the next network with
the same VNI.

Only the host can tell whether a packet has arrived in cleartext. So the guard also restores Docker's own rules. It uses the text that it
has seen, because Docker removes them by their text, which differs between its versions.
"""

from __future__ import annotations

import threading
import time
from collections.abc import Iterator, Mapping
from contextlib import suppress

from .._core.commands import Command
from .._core.errors import SwarmError
from .._kernel import netfilter
from .._kernel.namespaces import has_namespace, in_namespace
from .._membership.ports import IPSEC_MARK
from .._system.host import Host
from .apply_iptables_boot import restore_command
from .docker_encryption import MARKING, RuleKey, encryption_rules
from .read_overlays import TABLE, Network, Overlay, network_of, read_networks, read_overlays

INTERFACES = "vxlan"
RETRY_SECONDS, MAX_RETRY_SECONDS = 1.0, 60.0


def kernel_can_mark() -> bool:
    """Tell whether the kernel accepts the table, and change nothing."""
    try:
        netfilter.mark_bridged(TABLE, INTERFACES, IPSEC_MARK, commit=False)
    except OSError:
        return False
    return True


class Networks:
    """The networks of the Engine. A thread asks for them, so that a slow Engine delays no repair."""

    def __init__(self, host: Host) -> None:
        self.known: list[Network] = []
        self._host = host
        self._unknown: set[str] = set()
        self._asking = threading.Thread(target=self._ask)
        self._retry_at = 0.0
        self._pause = RETRY_SECONDS

    def learn(self, overlays: list[Overlay]) -> None:
        """Ask if a namespace belongs to no known network. The pause grows, since a crash of Docker leaves such namespaces."""
        unknown = {overlay.network for overlay in overlays if not network_of(overlay, self.known)}
        if unknown - self._unknown:
            self._retry_at, self._pause = 0.0, RETRY_SECONDS
        self._unknown = unknown
        if unknown and not self._asking.is_alive() and time.monotonic() >= self._retry_at:
            self._retry_at = time.monotonic() + self._pause
            self._pause = min(2 * self._pause, MAX_RETRY_SECONDS)
            self._asking = threading.Thread(target=self._ask, daemon=True)
            self._asking.start()
            self._asking.join(RETRY_SECONDS)

    def _ask(self) -> None:
        with suppress(SwarmError):
            # A connection to docker.socket would start a Docker that a user has stopped.
            state = self._host.run(Command(("systemctl", "is-active", "docker.service"))).output.strip()
            if state in ("active", "activating", "reloading"):
                self.known = read_networks()


class Encryption:
    """The encrypted networks of this host. Methods that change something yield a line for the journal."""

    def __init__(self, host: Host, can_mark: bool) -> None:
        self.networks = Networks(host)
        self.overlays: list[Overlay] = []
        self._host = host
        self._can_mark = can_mark
        self._seen: dict[RuleKey, str] = {}
        self._restored: set[RuleKey] = set()

    def mark(self) -> Iterator[str]:
        """Read the namespaces, and add the table to those of encrypted networks. Raises OSError and SwarmError."""
        self.overlays = read_overlays()
        self.networks.learn(self.overlays)
        for overlay, network in self._in_use():
            if network.encrypted and self._can_mark and not overlay.marked:
                with in_namespace(overlay.namespace):
                    netfilter.mark_bridged(TABLE, INTERFACES, IPSEC_MARK)
                yield f"network {network.name}: its encryption no longer depends on the firewall of the host"

    def restore(self, saved: Mapping[int, str]) -> Iterator[str]:
        """Restore lost rules of Docker. `saved` is the output of iptables-save by address family, read after `mark`."""
        current = _current(saved)
        self._seen.update(current)
        self._restored &= set(current)
        for overlay, network in self._in_use():
            keys = {key for key in self._seen if key.vni in overlay.vnis}
            lost, stale = keys - set(current), keys & self._restored
            if network.encrypted and lost:
                self._restored |= lost
                self._change("-I", lost)
                yield f"network {network.name}: restored the rules of Docker that encrypt its packets and drop cleartext"
            elif not network.encrypted and stale:
                self._change("-D", stale)
                yield f"network {network.name}: removed the restored rules of an earlier network with the same VNI"

    def release(self, saved: Mapping[int, str]) -> Iterator[str]:
        """Remove the tables, except where the network would then send cleartext."""
        marked_by_docker = {key.vni for key in _current(saved) if key.table == MARKING}
        for overlay in read_overlays():
            if overlay.marked and overlay.vnis <= marked_by_docker:
                with in_namespace(overlay.namespace):
                    netfilter.delete_bridge_table(TABLE)
            elif overlay.marked:
                yield f"network {overlay.network}: table {TABLE} stays until Docker restarts, because the rule of Docker is missing"

    def _in_use(self) -> Iterator[tuple[Overlay, Network]]:
        """Docker removes the namespace of a network before its rules. So the rules of an existing one were not removed by Docker."""
        for overlay in self.overlays:
            network = network_of(overlay, self.networks.known)
            if network and has_namespace(overlay.namespace):
                yield overlay, network

    def _change(self, action: str, keys: set[RuleKey]) -> None:
        for family in {key.family for key in keys}:
            text = "".join(f"*{key.table}\n{action} {self._seen[key]}\nCOMMIT\n" for key in sorted(keys) if key.family == family)
            self._host.output(restore_command(family, text))


def _current(saved: Mapping[int, str]) -> dict[RuleKey, str]:
    return {key: rule for family, text in saved.items() for key, rule in encryption_rules(text, family).items()}
