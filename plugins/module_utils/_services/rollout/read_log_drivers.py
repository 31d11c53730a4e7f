# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the log drivers that no suitable node has. Docker accepts such a service, and never gives its tasks a node."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence

from ..._base.core.item import Item
from ..._base.core.plan import Problem, Step
from ..._base.core.table import Document, dig, read
from ..._base.core.wording import list_names
from ..._base.engine.releases import has_no_replicas
from ..._cluster.nodes.model import node_name
from ..progress.read import PLACEMENT
from .work import Rollout, changes_service


def missing_log_drivers(run: Rollout, steps: Sequence[Step]) -> Iterator[Problem]:
    """Yield a problem for each step that gives a service such a driver."""
    # in the check mode of a user's play, an earlier task can have installed it
    if run.requested.follows_unknown_tasks or run.requested.rolls_back:
        return
    for step in filter(changes_service, steps):
        service = {"Spec": step.call.body} if step.action in ("create", "update") else {}
        driver = _driver(service)
        if driver in ("", "none", _driver(run.listed.by_name.get(step.name, {}))) or has_no_replicas(service):
            continue
        nodes = run.listed.candidates.suitable(read(PLACEMENT, service))
        if nodes and all(_lacks(node, driver) for node in nodes) and not _is_just_installed(run, driver):
            reason = f"no task would run, because no suitable node has the log driver {driver}"
            fix = f"Install it on {list_names(sorted(map(node_name, nodes)))} with `docker plugin install`, or correct `logging.driver`"
            yield Problem(step.item, reason, fix)


def _driver(service: Document) -> str:
    return str(dig(service, ("Spec", "TaskTemplate", "LogDriver", "Name")) or "")


def _is_among(driver: str, names: Collection[str]) -> bool:
    return driver in names or f"{driver}:latest" in names


def _lacks(node: Item, driver: str) -> bool:
    """Return whether a node lists log drivers, and not this one (swarmkit: PluginFilter)."""
    plugins = dig(node.document, ("Description", "Engine", "Plugins")) or ()
    names = [plugin["Name"] for plugin in plugins if plugin["Type"] == "Log"]
    return bool(names) and not _is_among(driver, names)


def _is_just_installed(run: Rollout, driver: str) -> bool:
    """Return whether this manager has the plugin, and its node does not list it yet. Nodes report their plugins every 20 seconds."""
    if not any(node.id == run.here and _lacks(node, driver) for node in run.listed.candidates.nodes):
        return False
    return _is_among(driver, [plugin["Name"] for plugin in run.engine.get("/plugins") or () if plugin["Enabled"]])
