# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module daemon_config: the settings of the Engine, and the rules of the host that its firewall backend needs."""

from __future__ import annotations

from dataclasses import replace

from .._base.core.plan import Step
from .._base.kernel import netlink
from .._hosts.daemon.apply import DaemonWork
from .._hosts.daemon.firewall_backend import DROP_IN, IPTABLES, RULES_FILE, TABLE, BackendFacts, selects_nftables
from .._hosts.daemon.model import merge
from .._hosts.daemon.plan import Daemon


class DaemonAndRules(DaemonWork):
    """Reads the rules only on a host whose Docker is to use nftables."""

    def _read_daemon(self) -> Daemon:
        found, host = super()._read_daemon(), self._host
        settings = merge(found.settings or {}, self.requested.settings)
        uses_nftables = selects_nftables(settings, found.arguments)
        if not (uses_nftables or host.exists(DROP_IN)):
            return found
        has_table = any(chain["table"] == TABLE for chain in netlink.nftables_chains())
        facts = BackendFacts(drop_in=host.read(DROP_IN), rules=host.read(RULES_FILE), has_table=has_table)
        if uses_nftables:
            from .read_forwarding import read_forwarding, read_same_ports, try_balancer

            facts = read_forwarding(host, settings, facts)
            # the packages of Docker can bring nft
            if (self.requested.swarm or found.member) and (found.installed or host.has("nft")):
                facts = replace(facts, nft_error=try_balancer(host))
            is_changed = not selects_nftables(found.settings or {}, found.arguments)
            if is_changed and found.member and not (self._role and self._role.allow_incompatible):
                facts = replace(facts, same_ports=read_same_ports(host))
        return replace(found, backend=facts)

    def apply(self, step: Step) -> None:
        """Apply one step. Only a running Engine names its bridges, so the rules follow its start."""
        super().apply(step)
        if step.action == "restart" and self._planned.before.backend and self._host.exists(DROP_IN):
            for remaining in self._plan(self.read()).steps:
                if remaining.item in (RULES_FILE, DROP_IN, *IPTABLES.values()) and remaining not in self._planned.steps:
                    super().apply(remaining)
