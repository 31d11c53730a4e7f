# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module daemon_config: the settings of the Engine, and the rules of the host that its firewall backend needs."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from .._base.core.context import HostContext
from .._base.core.plan import Step
from .._base.kernel import netlink
from .._base.system.host import Host
from .._hosts.daemon.apply import DaemonWork
from .._hosts.daemon.firewall_backend import DROP_IN, IPTABLES, RULES_FILE, TABLE, BackendFacts, selects_nftables
from .._hosts.daemon.model import merge
from .._hosts.daemon.plan import Daemon
from .._hosts.daemon.role import Needs, Role


class DaemonAndRules(DaemonWork):
    """Reads the rules only on a host whose Docker is to use nftables."""

    def __init__(self, module: Any, host: Host | None = None) -> None:
        super().__init__(module, host)
        self._of_inventory = Needs(**(HostContext.of(module.params).role or {}).get("_nftables", {}))

    def _read_daemon(self) -> Daemon:
        found, host = super()._read_daemon(), self._host
        settings = merge(found.settings or {}, self.requested.settings)
        uses_nftables = selects_nftables(settings, found.arguments)
        if not (uses_nftables or host.exists(DROP_IN)):
            return found
        has_table = any(chain["table"] == TABLE for chain in netlink.nftables_chains())
        facts = BackendFacts(drop_in=host.read(DROP_IN), rules=host.read(RULES_FILE), has_table=has_table)
        if uses_nftables:
            from .read_forwarding import lacks_dsr, read_forwarding, read_same_ports, try_balancer

            role, needs = self._role or Role(), self._of_inventory
            facts = read_forwarding(host, settings, facts, needs.ipv6)
            # the packages of Docker can bring nft
            if (self.requested.swarm or found.member) and (found.installed or host.has("nft")):
                facts = replace(facts, nft_error=try_balancer(host), lacks_dsr=lacks_dsr(host, needs.dsr))
            is_changed = not selects_nftables(found.settings or {}, found.arguments)
            if is_changed and found.member and not (role.allow_incompatible or role.allow_equal_ports):
                facts = replace(facts, same_ports=[port for port in read_same_ports(host) if port not in needs.elsewhere])
        return replace(found, backend=facts)

    def apply(self, step: Step) -> None:
        """Apply one step. Only a running Engine names its bridges, so the rules follow its start."""
        super().apply(step)
        if step.action == "restart" and self._planned.before.backend and self._host.exists(DROP_IN):
            for remaining in self._plan(self.read()).steps:
                if remaining.item in (RULES_FILE, DROP_IN, *IPTABLES.values()) and remaining not in self._planned.steps:
                    super().apply(remaining)
