# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Floating addresses that are on no host, or on several."""

from collections.abc import Iterator

from ....module_utils._diagnosis.evidence.cluster import Cluster, addresses_of
from ....module_utils._hosts.floating_addresses.model import UNIT
from ..._model.run import Run
from ..._results.common import FLOATING_EDGE
from ..._roles.floating_role.tasks import misplaced
from ..findings.cases import TASKS, Case
from ..findings.model import UNKNOWN, Finding, listed
from .failed_units import failure


def check_floating(cluster: Cluster, run: Run) -> Iterator[Case]:
    """Check the floating IPs on the nodes, and on the edge hosts outside of the swarm.

    A node can also have an address without our keepalived.
    """
    reports = {host.name: dict(host.evidence.get("floating") or {}) for host in cluster.hosts}
    reports |= {result["item"]: result.get("addresses") or {} for result in run.result(FLOATING_EDGE).get("results", ())}
    sharing = {address: entry["hosts"] for report in reports.values() for address, entry in report.items()}
    if not sharing:
        return
    for host in cluster.hosts:
        if failed := failure(host, UNIT):
            reports[host.name] = {address: {**entry, "reason": failed} for address, entry in reports[host.name].items()}
        held = [address for link in host.links.values() for address in addresses_of(link) if address in sharing]
        for address in held:
            reports[host.name].setdefault(address, {"held": True, "reason": "it does not share this address"})
    for address, holders, reasons in misplaced(reports):
        unread = [name for name in sharing[address] if address not in reports.get(name, {})]
        if holders:
            unfit = [f"{name}: {reports[name][address]['reason']}" for name in holders if reports[name][address]["reason"]]
            yield Case(_several(address, holders, unfit), TASKS, proven=True)
        # --limit can exclude the holder
        elif all(name in reports for name in unread):
            yield Case(_nowhere(address, reasons, unread), TASKS, proven=True)


def _nowhere(address: str, reasons: str, unread: list[str]) -> Finding:
    return Finding(
        id="F130",
        host="swarm",
        subject=f"floating address {address}",
        seen="no host has it" + (f", but {listed(unread)} did not report it" if unread else ""),
        expected="one host has it",
        cause=reasons or f"{UNKNOWN}: the hosts pass their checks, and keepalived does not take it",
        impact="clients of this address get no answer",
        fix=f"Correct the cause on one host, which then takes the address. Run the playbook site, and see `journalctl -u {UNIT}`",
    )


def _several(address: str, holders: list[str], unfit: list[str]) -> Finding:
    vrrp = "Allow IP protocol 112 (VRRP) between these hosts in each firewall and security group, and run the playbook site"
    return Finding(
        id="F131",
        host=", ".join(holders),
        subject=f"floating address {address}",
        seen=f"{len(holders)} hosts have it",
        expected="one host has it",
        cause=f"a host has it that must not ({'; '.join(unfit)})" if unfit else "their keepaliveds do not accept VRRP from each other",
        impact="clients alternate between these hosts, which ends their connections",
        fix=f"Delete {address} on that host with `ip address delete`" if unfit else vrrp,
    )
