# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whether the node of a host takes tasks."""

from ....module_utils._base.core.table import Json
from ..._model.run import Run


def listed_node(run: Run, host: str) -> Json:
    """Return the node of a host as the live manager listed it, {} if it has none."""
    identity = run.info_of(host).get("membership", {}).get("node_id")
    if not run.live_manager:
        return {}
    listed = run.info_of(run.live_manager).get("nodes") or ()
    return next((node for node in listed if node["id"] == identity), {})


def availability(run: Run, host: str) -> str:
    """Return the availability of the node of a host after the role `nodes`."""
    requested = run.site[host].nodes_availability if run.applies("nodes") else ""
    return str(requested or listed_node(run, host).get("availability") or "active")


def drained_hosts(run: Run) -> set[str]:
    """Return the hosts of the run that take no tasks after it. A new one can join as drained."""
    new = [name for name in run.active if not listed_node(run, name)]
    found = {name for name in new if run.site[name].cluster_availability == "drain"}
    return found.union(name for name in run.active if availability(run, name) == "drain")
