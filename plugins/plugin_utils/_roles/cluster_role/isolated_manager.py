# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the last lines of site say about an only manager that no node has called since its restart."""

from __future__ import annotations

from ..._model.run import Run


def isolated_manager(run: Run) -> list[str]:
    """Return a line if the gossip of the only manager has no other node. The call of a node can still come, so it stops no run."""
    name = run.hosts.manager
    report = run.info_of(name or run.host)
    membership, peers = report.get("membership") or {}, (report.get("overlays") or {}).get("peers")
    if not name or run.selection or not peers or len(membership.get("managers") or ()) != 1:
        return []
    if set(peers) - {membership["node_addr"], membership.get("data_path_addr")}:
        return []
    ready = {node["id"] for node in report.get("nodes") or () if node["state"] == "ready"}
    if not any(other["membership"].get("node_id") in ready for host, other in run.reports.items() if host != name):
        return []
    reason = "this manager is outside of the gossip, so its containers reach no other node"
    return [f"{name}: {reason}. If Docker started there more than a minute ago, run the playbook mend."]
