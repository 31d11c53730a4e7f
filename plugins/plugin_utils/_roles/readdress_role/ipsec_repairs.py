# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The repair of nodes that keep their addresses, but use another one for IPsec. They keep their IDs, too."""

from __future__ import annotations

from collections.abc import Collection

from ....module_utils._base.core.table import Json
from ..._members.rolling_restart import plan_restarts, read_hosts
from ..._model.run import Run
from ..._model.tasks import decision
from ..cluster_role.ipsec_addresses import REASON, needs_restart, wrong_ipsec_addresses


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
def list_ipsec_restarts(run: Run) -> Json:
    """Return the hosts on which Docker must still restart after the moves, and the networks that are known to be `dead`."""
    memberships = [run.info_of(name)["membership"] for name in run.active]
    is_apart = any(membership["data_path_addr"] not in ("", membership["node_addr"]) for membership in memberships)
    encrypted = run.info_of(run.live_manager).get("overlays", {}).get("encrypted", [])
    restarts = {name: REASON for name in run.active if needs_restart(run, name)}
    return {"restarts": restarts, "dead": encrypted if is_apart else []}
