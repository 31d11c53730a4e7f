# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Creates and removes the temporary service of a restore or a drill."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Any

from ..._base.core.credentials import without_credentials
from ..._base.core.errors import EngineError, NotReady, SwarmError
from ..._base.core.plan import Call, Plan, Step, Verdict
from ..._base.core.table import Document, Json, dig
from ..._base.core.waiting import look_until
from ..._cluster.membership.apply_manager import ManagerWork
from ..._services.registries.registry import credentials
from ..._services.spec.image_names import registry_of
from ..._services.spec.tasks import error_of, last_created
from ..._services.spec.writes import write_service
from ..restic.job import Prepared
from ..restic.records import read_record
from .apply_service import ENDED, read_service
from .model import RestorePlan
from .temporary import isolated_network, loading_spec, volumes_spec

LOADING = "loading"
VOLUMES = "volumes"
ABSENT = "absent"


@dataclass(frozen=True)
class Temporary:
    """The service of the user, the temporary one with its task, and the networks. Missing ones are empty."""

    original: Document
    service: Document
    task: Document
    networks: Sequence[Document]


class TemporaryWork(ManagerWork[Temporary]):
    """Creates the temporary service of a plan in place of an earlier one, or removes it."""

    def __init__(self, module: Any) -> None:
        super().__init__(module, "temporary service")
        self._state = str(module.params["state"])
        self._plan = read_record(RestorePlan, module.params["plan"])
        self._prepared = read_record(Prepared, module.params["prepared"])
        self._credentials = credentials(module.params["registries"])
        self._name = self._plan.job.temporary_name
        self._is_created = False

    def read(self) -> Temporary:
        self.on_manager()
        original, _tasks = read_service(self.engine, self._plan.switch.service)
        service, tasks = read_service(self.engine, self._name)
        networks = self.engine.get("/networks", {"filters": {"name": [self._name]}}) or []
        # the list lacks the ID that the network `host` has in the swarm
        for attachment in dig(original, ("Spec", "TaskTemplate", "Networks")) or ():
            networks.append(self.engine.get(f"/networks/{attachment['Target']}"))
        return Temporary(original, service, last_created(tasks), networks)

    def plan(self, found: Temporary) -> Plan[Temporary]:
        if self._is_created:
            return Plan(found, found)
        steps = []
        networks = [network["Id"] for network in found.networks if network["Name"] == self._name]
        if found.service:
            steps.append(self._step("remove", "service", Call("DELETE", f"/services/{found.service['ID']}")))
        if self._state == ABSENT:
            steps += [self._step("remove", "network", Call("DELETE", f"/networks/{network}")) for network in networks]
            return Plan(found, found, tuple(steps))
        if self._state == LOADING and not self._plan.job.has_networks and not networks:
            steps.append(self._step("create", "network", Call("POST", "/networks/create", body=isolated_network(self._name))))
        spec = self._spec(found)
        auth = self._credentials.get(registry_of(spec["TaskTemplate"]["ContainerSpec"]["Image"]), "")
        steps.append(self._step("start", "service", replace(write_service(None, spec, Verdict.PLACES_DATA), auth=auth)))
        return Plan(found, found, tuple(steps))

    def _spec(self, found: Temporary) -> Json:
        if not found.original:
            raise SwarmError(f"service {self._plan.switch.service}: another client has removed it. Run site, and then this again.")
        if self._state == VOLUMES:
            return volumes_spec(found.original["Spec"], self._plan)
        host_networks = [network["Id"] for network in found.networks if network["Driver"] == "host"]
        return loading_spec(found.original["Spec"], self._plan, self._prepared, host_networks)

    def _step(self, action: str, kind: str, call: Call) -> Step:
        return Step(action, f"{kind} {self._name}", f"{action} the temporary {kind} {self._name}", call)

    def apply(self, step: Step) -> None:
        # Docker refuses to remove a network until it has marked the task of the removed service
        look_until(lambda: self._try(step), bool, self.deadline)
        if step.action == "start":
            self._is_created = True

    def _try(self, step: Step) -> bool:
        try:
            super().apply(step)
        except EngineError as error:
            if "in use by task" not in error.message:
                raise
            return False
        return True

    def pending(self, found: Temporary) -> Sequence[str]:
        if self._state == ABSENT:
            return ()
        if not found.task:
            return [f"service {self._name} has no task"]
        state = found.task["Status"]["State"]
        error = without_credentials(error_of(found.task, {}))
        if state == "rejected":
            raise NotReady(f"{self._plan.switch.target.host} cannot run a task of service {self._plan.switch.service}: {error}.")
        # the node watches the container from here on, and can read its log
        if state in ENDED or (self._state == LOADING and state in ("starting", "running")):
            return ()
        return [f"the task of service {self._name} is {state}: {error}"]

    def show(self, state: Temporary) -> Document:
        return {}
