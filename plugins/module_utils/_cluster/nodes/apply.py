# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Changes the roles, the availability and the labels of nodes, and removes nodes."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.context import Context
from ..._base.core.errors import SwarmError
from ..._base.core.item import Item, parse_items
from ..._base.core.plan import Plan, Step
from ..._base.core.read_inventory import HOSTS
from ..._base.core.table import argument_spec, show
from ..._base.core.waiting import despite_elections
from ..._base.engine import client
from ..membership.apply_manager import ManagerWork
from .model import NODE, Nodes, hostname, is_stale, manager, node_name, reachable, running_tasks
from .plan import (
    EMPTY,
    RELEASED,
    RequestedNodes,
    UpdateNode,
    find_id,
    joining_node,
    null_labels,
    plan_nodes,
    settled,
)
from .read import list_nodes, list_nodes_with_tasks, name_tasks, show_node, tasks_on


class NodesWork(ManagerWork[Nodes]):
    """The requested nodes."""

    def __init__(self, module: Any) -> None:
        super().__init__(module, "nodes")
        entries: list[dict[str, Any]] = module.params["nodes"]
        hostnames = {entry["id"] or entry["name"] for entry in entries if not entry["id"] or entry["id"] in HOSTS}
        self._first_list = self._identify(entries)
        joining = [entry for entry in entries if module.check_mode and not entry["id"]]
        for entry in joining:
            entry["id"] = f"{entry['name']} (joins in this run)"
        reported = {name: host.hostname for name, host in HOSTS.items()}
        self.joining: Sequence[Item] = [joining_node(entry, reported.get(entry["name"], "")) for entry in joining]
        self.promoted: set[str] = set()
        self.demoted: set[str] = set()
        items = parse_items(NODE, entries, "nodes", key="id")
        forced = frozenset(entry["id"] for entry in entries if entry["force"])
        self.requested = RequestedNodes(
            items,
            module.params["merge_labels"],
            forced,
            zone_label=module.params["zone_label"],
            removed_labels=null_labels(entries),
            unmatched=frozenset(hostnames.intersection(entry["id"] for entry in entries)),
            rejoins=any(entry["_away"] == "rejoin" for entry in entries),
            away=frozenset(entry["id"] for entry in entries if entry["_away"]),
            demoted_later=frozenset(Context.of(module.params).site.get("demoted_later", ())),
        )
        self.drained = [item.name for item in items if item.state == "absent" or item.values.get("availability") == "drain"]

    def _identify(self, entries: Sequence[dict[str, Any]]) -> Nodes:
        """Give each entry that has a hostname the ID of its node. Returns the nodes if it has read them. Raises SwarmError."""
        # with both, as in the roles, the name is only for messages
        unsure = {index: entry for index, entry in enumerate(entries) if None in (entry["id"], entry["name"])}
        if not unsure:
            return ()
        found = despite_elections(lambda: list_nodes(self.engine) if self.on_manager() else ())
        for index, entry in unsure.items():
            if entry["id"] is None and not entry["name"]:
                raise SwarmError(f"nodes[{index}]: the entry names no node. Set `name` to its hostname, or set `id`.")
            name = entry["id"] or entry["name"] or ""
            if self.assumed and entry["state"] == "present":
                entry.update(id="", name=name)
            else:
                entry["id"] = find_id(name, found, f"nodes[{index}]", removes=entry["state"] == "absent")
        return found

    def wait_status(self, awaited: str, found: Nodes) -> str:
        """Describe the tasks that keep a node busy.

        Docker does not stop those of jobs on a drained node (swarmkit: manager/orchestrator/jobs).
        """
        state, _colon, node_id = awaited.rpartition(":")
        node = next((candidate for candidate in found if candidate.id == node_id), None)
        if not node or f"{state}:" not in (EMPTY, RELEASED) or not running_tasks(node):
            return ""
        tasks = name_tasks(self.engine, tasks_on(self.engine, [node.id]))
        return f"node {node_name(node)} still has these tasks: {tasks}. If they belong to jobs, wait for their end"

    def read(self) -> Nodes:
        listed, self._first_list = self._first_list, ()
        if self.drained or not listed:
            listed = list_nodes_with_tasks(self.engine, self.drained) if self.on_manager() else ()
        return (*listed, *self.joining)

    def plan(self, found: Nodes) -> Plan[Nodes]:
        return self.with_assumption(plan_nodes(replace(self.requested, here=self.here), found))

    def settled(self, awaited: str, found: Nodes) -> bool:
        return settled(awaited, found)

    def apply(self, step: Step) -> None:
        super().apply(step)
        if not isinstance(step.call, UpdateNode):
            return
        if step.action == "promote":
            self.promoted.add(step.call.node_id)
        elif step.action == "demote":
            self.demoted.add(step.call.node_id)

    def pending(self, found: Nodes) -> Sequence[str]:
        """Return the managers that do not have their new role yet.

        That takes some seconds. The port of a demoted manager can only be closed after that.
        """
        coming = [node_name(node) for node in found if node.id in self.promoted and not reachable(node)]
        leaving = [node_name(node) for node in found if node.id in self.demoted and manager(node)]
        waiting = [
            f"node {name}: not reachable as a manager yet. The other managers must reach it on port 2377/tcp" for name in sorted(coming)
        ]
        waiting += [f"node {name}: still a manager" for name in sorted(leaving)]
        return waiting

    def show(self, state: Nodes) -> Mapping[str, Any]:
        joining = {node.id for node in self.joining}
        return {node_name(node) if is_stale(node) or node.id in joining else hostname(node): show(NODE, node.values) for node in state}

    def results(self, state: Nodes) -> Mapping[str, Any]:
        return {"nodes": [show_node(node) for node in state]}


def options() -> dict[str, Any]:
    """Return the argument spec of the module."""
    suboptions: dict[str, Any] = {
        "id": {"type": "str"},
        "name": {"type": "str"},
        "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
        "force": {"type": "bool", "default": False},
        "_away": {"type": "str", "choices": ["restart", "rejoin", "removal"]},
        **argument_spec(NODE),
    }
    return {
        **client.argument_spec(),
        **client.wait_option(),
        "nodes": {"type": "list", "elements": "dict", "required": True, "options": suboptions},
        "merge_labels": {"type": "bool", "default": True},
        "zone_label": {"type": "str", "default": "zone"},
        "accept_data_loss": {"type": "list", "elements": "str", "default": []},
    }
