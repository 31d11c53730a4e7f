# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compares the DNS records of checked URLs with the addresses of the hosts, before the first deploy behind them."""

from __future__ import annotations

from ....module_utils._base.core.values import host_part
from ....module_utils._base.system.connections import resolve
from ....module_utils._cluster.membership.addresses import is_address
from ..._model.run import Run
from .answers import defined_stacks, settings, url_checks

RESOLVE_SECONDS = 30.0


def dns_warnings(run: Run) -> list[str]:
    """Return a warning for each name that leads to no host. Later runs are silent, since a load balancer can be in front."""
    if settings(run).problems_of("swarm_checks"):
        return []
    existing = {service["name"] for service in run.info_of(run.live_manager or run.host).get("services") or ()}
    stacks = defined_stacks(run)
    names = set()
    for check in url_checks(run).values():
        owners = check.owners(stacks) if check.owner else set(stacks)
        if owners and existing.isdisjoint(owners) and not is_address(check.host):
            names.add(check.host)
    own = _addresses_of_hosts(run) if names else set()
    warnings = []
    for name in sorted(names):
        addresses = resolve(name, RESOLVE_SECONDS)
        if not addresses:
            warnings.append(f"swarm_checks: {name} does not resolve on the controller. Create its DNS record before the deploy.")
        elif own.isdisjoint(addresses):
            warnings.append(
                f"swarm_checks: {name} resolves to {', '.join(sorted(addresses))}, which is no host of the swarm. "
                "Correct its DNS record, unless that is a load balancer or a floating address."
            )
    return warnings


def _addresses_of_hosts(run: Run) -> set[str]:
    """Return the addresses that the hosts have, and those at which Ansible reaches them. They differ behind NAT."""
    addresses = set()
    for host in run.names:
        addresses.update(run.info_of(host).get("addresses", {}).get("addresses", ()))
        addresses.add(host_part(run.configured_address(host)))
        addresses.update(resolve(run.site[host].text("ansible_host") or host, RESOLVE_SECONDS))
    return addresses
