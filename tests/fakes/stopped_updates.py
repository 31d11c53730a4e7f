# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Updates that Docker stops because their first new task has failed once."""

from . import documents, scheduler
from .engine import FakeEngine, Json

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
        self._usual_updater = engine.updater
        engine.updater = self._update

    def _update(self, engine: FakeEngine, service: Json) -> None:
        current = scheduler.current_tasks(self._swarm, service)
        old = [task for task in current if not scheduler.has_template(task, service)]
        if old and service["Spec"]["Name"] == self._name and scheduler.places(self._swarm, service, current):
            self._skip -= 1
            if self._skip == -1:
                self._stop(engine, service, old)
                return
        self._usual_updater(engine, service)

    def _stop(self, engine: FakeEngine, service: Json, old: list[Json]) -> None:
        self.has_happened = True
        swarm = self._swarm
        if len(old) == 1:
            self._usual_updater(engine, service)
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
            self._usual_updater(engine, service)
        else:
            service["UpdateStatus"] = {"State": "paused"}
