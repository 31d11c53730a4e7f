# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The restarts of Docker after all moves: for nodes that use another address for IPsec, or that shared theirs for a while."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence

from ....module_utils._base.core.table import Json
from ....module_utils._base.core.values import host_part
from ..._members.rolling_restart import plan_restarts, read_hosts
from ..._model.run import Run
from ..._model.tasks import decision
from ..._results.operations import READDRESS_PLAN
from ..cluster_role.ipsec_addresses import REASON, needs_restart, wrong_ipsec_addresses
from .moves import Move
from .restarts_in_place import AddressedHost, Restart

SHARED = "the gossip, in which another node still had its address"


def early_hosts(members: Sequence[AddressedHost], work: Sequence[Restart | Move]) -> Mapping[str, str]:
    """Return the hosts that start with an address while a later one still advertises it, each with that other host.

    The gossip keeps only one node for each address, and can drop the new one for good (moby, networkdb/nodemgmt.go: purgeReincarnation).
    """
    advertised = {member.host: member.membership.node_addr for member in members}
    found = {}
    for position, step in enumerate(work, 1):
        address = host_part(step.addresses.advertise_addr or "")
        for later in work[position:]:
            if address and advertised[later.host] == address:
                found[step.host] = later.host
    return found


def plan_ipsec_repairs(run: Run, moving: Collection[str]) -> Json:
    """Return the `hosts` to repair, those of them with `restarts`, the `summary` and the `problems`. A `moving` host needs no repair."""
    hosts, restarts, summary = [], [], []
    for name, found in wrong_ipsec_addresses(run).items():
        if name in moving or name not in run.active:
            continue
        if needs_restart(run, name):
            restarts.append(name)
            summary.append(f"{name}: address for IPsec from {found.now} to {found.advertised} (it is drained, and Docker restarts there)")
        elif found.is_wrong_later:
            summary.append(f"{name}: use {found.advertised} for IPsec from the next start of Docker on")
        else:
            continue
        hosts.append(name)
    problems: list[str] = []
    if run.live_manager:
        engines = read_hosts([{"host": name, "membership": run.info_of(name)["membership"], "reason": REASON} for name in restarts])
        allowed = run.own.value("readdress_allow_interruption")
        nodes = run.info_of(run.live_manager)["nodes"]
        problems += map(str, plan_restarts(engines, nodes, allow_interruption=allowed, role="readdress").problems)
    return {"hosts": hosts, "restarts": restarts, "summary": summary, "problems": problems}


@decision()
def list_last_restarts(run: Run) -> Json:
    """Return the hosts on which Docker must still restart after the moves, and the networks that are known to be `dead`."""
    memberships = [run.info_of(name)["membership"] for name in run.active]
    is_apart = any(membership["data_path_addr"] not in ("", membership["node_addr"]) for membership in memberships)
    encrypted = run.info_of(run.live_manager).get("overlays", {}).get("encrypted", [])
    restarts = dict.fromkeys(run.result(READDRESS_PLAN).get("_early", ()), SHARED)
    restarts.update({name: REASON for name in run.active if needs_restart(run, name)})
    return {"restarts": restarts, "dead": encrypted if is_apart else []}
