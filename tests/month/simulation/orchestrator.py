# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Applies the decisions of the scheduler as time passes: tasks start, fail and restart, and an update replaces them one by one."""

from dataclasses import dataclass
from typing import TYPE_CHECKING

from fakes import documents, scheduler
from fakes.engine import FakeEngine, Json, Swarm

from .clock import CLOCK

if TYPE_CHECKING:
    from .node import Node

RESTART_DELAY = MONITOR = 5.0
HISTORY = 5
FAULTY = 5
"""After so many failures of a service in five minutes, the scheduler prefers other nodes."""
WANTED = ("running", "ready")
ENDED = ("failed", "rejected", "shutdown")


@dataclass
class Update:
    """A rolling update. `latest` is the new task for which it waits, and `replaced` the old one of the order start-first."""

    is_rollback: bool
    new: set[str]
    latest: Json | None = None
    replaced: Json | None = None
    ends: float = 0.0


def _set_state(task: Json, state: str, **status: str) -> None:
    task["UpdatedAt"] = CLOCK.stamp()
    task["Status"].pop("Err", None)
    task["Status"].update({"State": state, "Message": "started" if state == "running" else state, "Timestamp": task["UpdatedAt"]}, **status)
    task["Version"] = {"Index": task["Version"]["Index"] + 1}


class Orchestrator:
    def __init__(self, swarm: Swarm, nodes: dict[str, Node]) -> None:
        self._swarm, self._nodes = swarm, nodes
        self._updates: dict[str, Update] = {}
        self._due: dict[str, float] = {}
        self._failures: list[tuple[float, str, int, str]] = []

    def advance(self, until: float) -> None:
        """Let the seconds pass. Once all is quiet, the others need no look."""
        while CLOCK.now + 0.5 <= until and self.look():
            CLOCK.now += 1

    def begin_update(self, _engine: FakeEngine, service: Json) -> None:
        """Begin the rolling update after a change of a service, and end an earlier one."""
        self._swarm.updating.pop(service["ID"], None)
        service["UpdatedAt"] = CLOCK.stamp()
        self._updates[service["ID"]] = Update("UpdateStatus" in service, set())
        self._scale(service)
        self._roll(service)

    def look(self) -> bool:
        """Take each task one step further. Returns whether anything is under way."""
        for node in self._nodes.values():
            node.stop_all_but({task["ID"] for task in self._swarm.tasks if task["Status"]["State"] == "running"})
        is_busy = False
        for task in list(self._swarm.tasks):
            if task["Status"]["State"] not in ENDED and task["ServiceID"] in self._swarm.services:
                is_busy |= self._step(task, self._swarm.services[task["ServiceID"]])
        for service in self._swarm.services.values():
            if service["ID"] in self._updates:
                self._roll(service)
            elif "paused" not in service.get("UpdateStatus", {}).get("State", ""):
                is_busy |= self._end_twins(service)
            is_busy |= self._scale(service)
        return is_busy or bool(self._updates)

    def _create(self, service: Json, slot: int, delay: float = 0) -> Json:
        task = documents.task(service, slot, "", self._swarm.networks.values())
        del task["Status"]["ContainerStatus"]
        _set_state(task, "pending")
        task["DesiredState"] = "ready" if delay else "running"
        self._due[task["ID"]] = CLOCK.now + delay
        earlier = [each for each in self._swarm.tasks if (each["ServiceID"], each["Slot"]) == (service["ID"], slot)]
        for old in earlier[: 1 - HISTORY]:
            if old["Status"]["State"] in ENDED:
                self._swarm.tasks.remove(old)
        self._swarm.tasks.append(task)
        return task

    def _scale(self, service: Json) -> bool:
        wanted = scheduler.current_tasks(self._swarm, service)
        used, slots = {task["Slot"] for task in wanted}, scheduler.slots(service, wanted)
        for task in wanted:
            if task["Slot"] not in slots:
                _set_state(task, "shutdown")
                self._swarm.tasks.remove(task)
        for slot in slots:
            if slot not in used:
                self._create(service, slot)
        return used != set(slots)

    def _end_twins(self, service: Json) -> bool:
        """The order start-first can leave two tasks in a slot. The updater keeps one, unless the update is paused."""
        wanted = scheduler.current_tasks(self._swarm, service)
        kept = {task["Slot"]: task for task in sorted(wanted, key=lambda task: task["Status"]["State"] == "running")}
        twins = [task for task in wanted if task is not kept[task["Slot"]]]
        for task in twins:
            task["DesiredState"] = "shutdown"
        return bool(twins)

    def _roll(self, service: Json) -> None:
        update = self._updates[service["ID"]]
        if update.latest and update.latest["Status"]["State"] not in ("running", *ENDED):
            return
        if update.replaced and update.latest["Status"]["State"] == "running":
            update.replaced["DesiredState"] = "shutdown"
        wanted = scheduler.current_tasks(self._swarm, service)
        old = next((task for task in wanted if scheduler.is_outdated(self._swarm, task, service)), None)
        if old:
            if "UpdateStatus" not in service:
                self._set_status(service, "updating", "update in progress")
            update.replaced = old if scheduler.starts_first(service, update.is_rollback) else None
            if not update.replaced:
                old["DesiredState"] = "shutdown"
            update.latest, update.ends = self._create(service, old["Slot"]), 0.0
            update.new.add(update.latest["ID"])
            return
        update.ends = update.ends or CLOCK.now + (MONITOR if update.new else 0)
        if CLOCK.now >= update.ends:
            del self._updates[service["ID"]]
            if "UpdateStatus" in service:
                self._set_status(service, "rollback_completed" if update.is_rollback else "completed", "update completed")
                service["UpdateStatus"]["CompletedAt"] = CLOCK.stamp()

    def _set_status(self, service: Json, state: str, message: str) -> None:
        service["UpdateStatus"] = {"StartedAt": CLOCK.stamp(), **service.get("UpdateStatus", {}), "State": state, "Message": message}
        self._swarm.bump(service)

    def _step(self, task: Json, service: Json) -> bool:
        if not task["NodeID"]:
            return self._place(task, service)
        node, document = self._nodes[task["NodeID"]], self._swarm.nodes[task["NodeID"]]
        if task["DesiredState"] in WANTED and scheduler.is_evacuated(document):
            self._restart(task, service, 0)
            return True
        if node.is_off:
            return False
        state = task["Status"]["State"]
        if task["DesiredState"] == "shutdown":
            node.stop(task["ID"])
            _set_state(task, "shutdown")
        elif not scheduler.meets(document, task["Spec"]) and not scheduler.meets(document, service["Spec"]["TaskTemplate"]):
            self._fail(task, service, "rejected", "assigned node no longer meets constraints")
        elif state == "running":
            if node.runs(task["ID"]):
                return False
            task["Status"]["ContainerStatus"]["ExitCode"] = 1
            self._fail(task, service, "failed", "task: non-zero exit (1)")
        elif state == "preparing" and (error := node.prepare(task)):
            self._fail(task, service, "rejected", error)
        elif CLOCK.now < self._due[task["ID"]]:
            _set_state(task, "ready") if state != "ready" else None
        else:
            task["DesiredState"] = "running"
            node.start(task, service)
            _set_state(task, "running")
        return True

    def _place(self, task: Json, service: Json) -> bool:
        if task["DesiredState"] not in WANTED:
            self._swarm.tasks.remove(task)
            return True
        if not scheduler.suitable_nodes(self._swarm, task["Spec"]):
            available = scheduler.available_nodes(self._swarm)
            reasons = [f"scheduling constraints not satisfied on {len(available)} node{'s' * (len(available) != 1)}"]
            if lacking := len(self._swarm.nodes) - len(available):
                reasons.append(f"{lacking} node{'s' * (lacking != 1)} not available for new tasks")
            task["Status"].update(Message="pending task scheduling", Err=f"no suitable node ({'; '.join(reasons)})")
            task["DesiredState"] = "running"
            return False
        placed = [each for each in self._swarm.tasks if each["DesiredState"] in WANTED]
        version = self._version(service)
        failures = [node for at, owner, of, node in self._failures if (owner, of) == (service["ID"], version) and CLOCK.now - at < 300]

        def load(node: str) -> tuple[int, int, int]:
            here = [each["ServiceID"] for each in placed if each["NodeID"] == node]
            return failures.count(node) if failures.count(node) >= FAULTY else 0, here.count(service["ID"]), len(here)

        task["NodeID"] = scheduler.choose_node(self._swarm, task["Spec"], load)
        _set_state(task, "preparing")
        return True

    def _version(self, service: Json) -> int:
        return hash(repr(service["Spec"]))

    def _fail(self, task: Json, service: Json, state: str, error: str) -> None:
        self._nodes[task["NodeID"]].stop(task["ID"])
        _set_state(task, state, Err=error)
        self._failures = [*self._failures[-100:], (CLOCK.now, service["ID"], self._version(service), task["NodeID"])]
        update = self._updates.get(service["ID"])
        if update and task["ID"] in update.new:
            del self._updates[service["ID"]]
            message = f"update paused due to failure or early termination of task {task['ID']}"
            self._set_status(service, "rollback_paused" if update.is_rollback else "paused", message)
        self._restart(task, service, RESTART_DELAY)

    def _restart(self, task: Json, service: Json, delay: float) -> None:
        task["DesiredState"] = "shutdown"
        self._create(service, task["Slot"], delay)
