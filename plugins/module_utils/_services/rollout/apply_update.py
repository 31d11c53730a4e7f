# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the update of a service needs beside its call: credentials, and a safe previous spec."""

from __future__ import annotations

from dataclasses import replace

from ..._base.core.plan import Call, Step, Verdict
from ..._base.core.table import Document, dig
from ..._base.engine.client import Engine
from ..._cluster.membership.apply_manager import apply_call
from ..endpoints.apply import ServiceUpdates
from ..endpoints.plan import Cutover
from ..endpoints.port_change import PortChange
from ..progress.read import ServiceList
from ..registries.logins import Logins, NewCredentials
from ..secrets.use import CAN_ROLL_BACK
from ..spec.image_names import image_of, registry_of
from ..spec.model import is_job, read_service
from ..spec.spec import has_placement, with_placement
from ..spec.tasks import is_running, moved_tasks, of_template
from ..spec.writes import ServiceWrite, write_service


def with_safe_previous(engine: Engine, step: Step, listed: ServiceList, logins: Logins, is_broken: bool) -> Step:
    """Return a step after preparing the spec that a rollback of it restores. A service `is_broken` without one of its secrets or configs.

    This spec must have the section Placement (see `with_placement`), and today's credentials, since the old ones can be revoked.
    """
    if step.action not in ("create", "update") or not step.name or isinstance(step.call, Cutover):
        return step
    call = replace(step.call, body=with_placement(step.call.body))
    if step.action == "create":
        return replace(step, call=call)
    service = listed.by_name[step.name]
    works = not is_broken and dig(service, ("UpdateStatus", "State")) not in CAN_ROLL_BACK
    renews = works and _can_send_credentials_first(step, listed, logins)
    pinned = None if is_broken else _pinned_first(call, service, listed)
    # a change of the ports adds the section on its way
    if not (renews or pinned) and (has_placement(service["Spec"]) or isinstance(call, PortChange)):
        return replace(step, call=call)
    if not has_placement(step.call.body) or is_job(service):
        return step
    previous = pinned or with_placement(service["Spec"])
    first = replace(step, call=write_service(service, logins.labeled(dict(previous)) if renews else previous, Verdict.UNKNOWN))
    apply_call(engine, with_credentials(first, logins) if renews else first)
    updated = ServiceUpdates(engine, service["ID"]).read()
    return replace(step, call=replace(call, query={"version": updated["Version"]["Index"]}))


def _pinned_first(call: Call, service: Document, listed: ServiceList) -> Document | None:
    """Return the current spec with the pin that a rollback of this call needs; None if it needs none."""
    fallback = call.fallback(service["Spec"]) if isinstance(call, ServiceWrite) else service["Spec"]
    if fallback == service["Spec"]:
        return None
    if dig(service, ("UpdateStatus", "State")) not in CAN_ROLL_BACK:
        return fallback
    running = [task for task in listed.tasks([service["ID"]])[service["ID"]] if is_running(task)]
    # any update continues a paused one, which would replace the old task that still works
    return fallback if of_template(service, running) == running else None


def _can_send_credentials_first(step: Step, listed: ServiceList, logins: Logins) -> bool:
    """Return whether a step changes credentials and more, and an update of the credentials alone would replace no task."""
    service = listed.by_name[step.name]
    if isinstance(step.call, NewCredentials) or is_job(service) or not has_placement(service["Spec"]):
        return False
    registry = registry_of(image_of(service["Spec"]))
    if registry != registry_of(image_of(step.call.body)) or not logins.may_differ(registry, read_service(service)):
        return False
    return not moved_tasks(service, listed.tasks([service["ID"]])[service["ID"]])


def with_credentials(step: Step, logins: Logins) -> Step:
    """Return the step with the credentials for the image of the service, if there are any."""
    image = image_of(step.call.body or {}) if isinstance(step.call, Call) else ""
    auth = logins.headers.get(registry_of(image), "") if image else ""
    return replace(step, call=replace(step.call, auth=auth)) if auth else step
