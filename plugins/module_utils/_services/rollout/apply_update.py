# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Prepares the call that changes a service: its credentials, and the spec that becomes the previous one."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace

from ..._base.core.plan import Call, Step
from ..._base.core.table import Document, dig
from ..._base.engine.client import Engine
from ..._cluster.membership.apply_manager import apply_call
from ..endpoints.plan import Cutover
from ..registries.logins import Logins, NewCredentials
from ..secrets.use import CAN_ROLL_BACK
from ..spec.auto_pin import pin_before_update
from ..spec.image_names import image_of, registry_of
from ..spec.model import is_job, read_service
from ..spec.spec import has_placement, with_placement
from ..spec.tasks import moved_tasks
from .port_change import PortChange
from .read import ServiceList


@dataclass(frozen=True)
class Preparation:
    """`credentials` are by registry, and `ids` by the name of the service. The `broken` services use a removed secret or config."""

    engine: Engine
    listed: ServiceList | None
    logins: Logins
    credentials: Mapping[str, str]
    ids: Mapping[str, str]
    broken: frozenset[str]

    def with_safe_previous(self, step: Step) -> Step:
        """Return a step after preparing the spec that a rollback of it restores.

        This spec must have the section Placement (see `with_placement`), and today's credentials, since the old ones can be revoked.
        """
        if self.listed is None or step.action not in ("create", "update") or not step.name or isinstance(step.call, Cutover):
            return step
        call = replace(step.call, body=with_placement(step.call.body))
        service = self.listed.by_id[self.ids[step.name]] if step.action == "update" else None
        renews = service is not None and self._can_send_credentials_first(step, service)
        pinned = None
        if service and step.name not in self.broken and dig(service, ("UpdateStatus", "State")) not in CAN_ROLL_BACK:
            pinned = pin_before_update(service["Spec"], call.body)
        # a change of the ports adds the section on its way
        if service is None or (not (renews or pinned) and (has_placement(service["Spec"]) or isinstance(call, PortChange))):
            return replace(step, call=call)
        if not has_placement(step.call.body) or is_job(service):
            return step
        # this spec becomes the previous one
        first = replace(step, call=replace(call, body=pinned or with_placement(service["Spec"])))
        if renews:
            first = self.with_credentials(replace(step, call=replace(call, body=self.logins.labeled(pinned or service["Spec"]))))
        apply_call(self.engine, first)
        (updated,) = self.engine.get("/services", {"filters": {"id": [service["ID"]]}})
        return replace(step, call=replace(call, query={"version": updated["Version"]["Index"]}))

    def _can_send_credentials_first(self, step: Step, service: Document) -> bool:
        """Return whether a step changes credentials and more, and an update of the credentials alone would replace no task."""
        if isinstance(step.call, NewCredentials) or is_job(service) or not has_placement(service["Spec"]):
            return False
        if step.name in self.broken or dig(service, ("UpdateStatus", "State")) in CAN_ROLL_BACK:
            return False
        registry = registry_of(image_of(service["Spec"]))
        if registry != registry_of(image_of(step.call.body)) or not self.logins.may_differ(registry, read_service(service)):
            return False
        return not (self.listed and moved_tasks(service, self.listed.tasks([service["ID"]])[service["ID"]]))

    def with_credentials(self, step: Step) -> Step:
        """Return the step with the credentials for the image of the service, if there are any."""
        body = step.call.body if isinstance(step.call, Call) else None
        image = dig(body, ("TaskTemplate", "ContainerSpec", "Image")) or ""
        auth = self.credentials.get(registry_of(image), "") if image else ""
        return replace(step, call=replace(step.call, auth=auth)) if auth else step
