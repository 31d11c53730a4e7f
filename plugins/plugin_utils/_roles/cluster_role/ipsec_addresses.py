# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Nodes that use another address for IPsec than the advertised one: what the plan says, and when Docker restarts for it.

A restart repairs nothing that is in use until a network is encrypted, so only then does a run restart Docker.
"""

from ....module_utils._cluster.membership.ipsec_address import IpsecAddress, reported_ipsec_address
from ..._model.run import Run
from ..nodes_role.availability import availability

REASON = "its address for IPsec"
RUN_READDRESS = "Run the playbook readdress"


def wrong_ipsec_addresses(run: Run) -> dict[str, IpsecAddress]:
    """Return the wrong addresses of the hosts that the run has read."""
    return {name: found for name, report in run.reports.items() if (found := reported_ipsec_address(report))}


def needs_restart(run: Run, host: str) -> bool:
    """Return whether encrypted networks need a restart of Docker on a host."""
    found = reported_ipsec_address(run.info_of(host))
    return bool(found and found.is_wrong_now and run.hosts.encrypted)


def awaits_restart(run: Run, host: str) -> bool:
    """Return whether a join or readdress has stored the right address, and the role cluster can complete that."""
    found = reported_ipsec_address(run.info_of(host))
    return bool(found and found.is_stored) and needs_restart(run, host) and run.site[host].engine_restart != "never"


def ipsec_messages(run: Run) -> tuple[list[str], list[str]]:
    """Return the faults of the nodes that the role cluster does not repair, and the warnings for those that are drained."""
    faults: list[str] = []
    warnings: list[str] = []
    for name, found in wrong_ipsec_addresses(run).items():
        if (run.hosts.encrypted or not found.next_start) and not awaits_restart(run, name):
            is_idle = found.next_start and availability(run, name) == "drain"
            (warnings if is_idle or name not in run.active else faults).append(f"{name}: {found.reason}. {RUN_READDRESS}.")
    return faults, warnings


def encryption_problems(run: Run) -> list[str]:
    """Return the nodes on which a new encrypted network would be dead. A drained node has no task that needs it."""
    if not run.hosts.newly_encrypted:
        return []
    repairs = run.pending("cluster")
    drained = {node["id"] for node in run.info_of(run.hosts.manager).get("nodes", ()) if node["availability"] == "drain"}
    problems = []
    for name, found in wrong_ipsec_addresses(run).items():
        is_repaired = repairs and name in run.active and awaits_restart(run, name)
        if found.is_wrong_now and not is_repaired and run.info_of(name)["membership"]["node_id"] not in drained:
            problems.append(f"{name}: {found.reason}. {RUN_READDRESS} first.")
    return problems
