# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The modules that make a host a node. The module `_batch` runs them, and `_host_plan` plans them."""

from __future__ import annotations

from .._base.core.work import Module


def host_module(name: str) -> Module:
    """Return the module with this name. Imports no others, since Python compiles everything that a module imports."""
    if name == "daemon_config":
        from .._firewall.apply_daemon import DaemonAndRules
        from .._hosts.daemon import apply as daemon

        return daemon.options(), DaemonAndRules
    if name == "host":
        from .._hosts.settings import apply as host

        return host.options(), host.build
    if name == "gwbridge":
        from .._networks.gwbridge import apply as gwbridge

        return gwbridge.options(), gwbridge.GwbridgeWork
    if name == "firewall":
        from .._firewall import apply as firewall

        return firewall.options(), firewall.build
    if name == "cluster":
        from .._operations.swarm import apply as swarm

        return swarm.options(), swarm.ClusterWork
    if name == "ingress_network":
        from .._operations.ingress import apply as ingress

        return ingress.options(), ingress.IngressWork
    from .._cluster.membership import apply as membership

    return membership.options(), membership.MembershipWork
