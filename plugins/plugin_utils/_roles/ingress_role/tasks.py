# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of the tasks of the role ingress: those on a manager, and those of the bypass on each node."""

from __future__ import annotations

from ....module_utils._base.core.table import Json
from ..._model.run import Run
from ..networks_role.tasks import ingress


def network(run: Run) -> Json | None:
    """Return the ingress network, and the nodes on which this run can start a bypass."""
    options = ingress(run)
    nodes = list(filter(None, (_node_id(run, host) for host in run.active)))
    return options and {**options, "_bypass": {"enabled": run.own.value("ingress_bypass"), "nodes": nodes}}


def start_bypass(run: Run) -> Json | None:
    """Return the options that start the bypass, if the manager chose this node."""
    return _bypass(run, "present") if _node_id(run, run.host) in run.result("ingress_result")["_bypass"]["start"] else None


def remove_bypass(run: Run) -> Json | None:
    """Return the options that remove the bypass. Any node can have one from an interrupted run."""
    return _bypass(run, "absent") if _node_id(run, run.host) else None


def _bypass(run: Run, state: str) -> Json:
    return {"state": state, "routes": run.result("ingress_result")["_bypass"]["routes"], **run.own.options("ingress", "wait_timeout")}


def _node_id(run: Run, host: str) -> str:
    return str(run.info_of(host).get("membership", {}).get("node_id") or "")
