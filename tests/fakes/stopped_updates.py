# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Updates that Docker stops because their first new task has failed once."""

from . import documents
from .engine import FakeEngine, Json
from .scheduling import has_template

CANCELED = "failed to read config content: rpc error: code = Canceled desc = context canceled"
EXITED = "task: non-zero exit (1)"


class StoppedUpdate:
    """Stops one update of a service that replaces tasks, after `skip` others. The replacement of the failed task runs."""

    def __init__(self, engine: FakeEngine, name: str, error: str, skip: int = 0) -> None:
        self.has_happened = False
        self._swarm = engine.managed()
        self._name = name
        self._error = error
        self._skip = skip
        self._run_tasks = engine._run_tasks
        engine._run_tasks = self._run

    def _run(self, service: Json) -> None:
        old = self._old_tasks(service)
        if old and service["Spec"]["Name"] == self._name:
            self._skip -= 1
            if self._skip == -1:
                self._stop(service, old)
                return
        self._run_tasks(service)

    def _old_tasks(self, service: Json) -> list[Json]:
        if not documents.requested_tasks(service, self._swarm.nodes):
            return []
        own = [task for task in self._swarm.tasks if task["ServiceID"] == service["ID"] and task["DesiredState"] == "running"]
        return [task for task in own if not has_template(task, service)]

    def _stop(self, service: Json, old: list[Json]) -> None:
        self.has_happened = True
        swarm = self._swarm
        if len(old) == 1:
            self._run_tasks(service)
        else:
            old[0].update(DesiredState="shutdown", Status={"State": "shutdown"})
            swarm.begin(service, old[0]["Slot"], old[0]["NodeID"])
        rejected = {"ID": documents.identity(), "DesiredState": "shutdown", "Status": {"State": "rejected", "Err": self._error}}
        swarm.tasks.append({**swarm.tasks[-1], **rejected})
        swarm.updating.pop(service["ID"], None)
        if service.get("UpdateStatus", {}).get("State") == "rollback_started":
            service["UpdateStatus"] = {"State": "rollback_paused"}
        elif service["Spec"].get("UpdateConfig", {}).get("FailureAction") == "rollback":
            documents.update_service(service, service["Spec"], True)
            service["Endpoint"].update(documents.endpoint(service["Spec"], swarm.dynamic, service["Endpoint"]))
            service["UpdateStatus"] = {"State": "rollback_completed"}
            self._run_tasks(service)
        else:
            service["UpdateStatus"] = {"State": "paused"}
