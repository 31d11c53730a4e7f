# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a run has done to services, so that a failed release can be described and rolled back."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, fields
from typing import TypedDict

from ..._base.core.errors import SwarmError
from ..._base.core.item import STACK_LABEL
from ..._base.core.plan import Step
from ..._base.core.sensitive import without_secrets
from ..._base.core.table import Document, dig
from ..._networks.definitions.traits import networks_of
from ..registries.logins import NewCredentials
from ..spec.edge_labels import PREFIX, read_routes
from ..spec.local_data import written_data
from ..spec.model import is_job
from ..spec.ports import read_ports
from ..spec.schedule import schedule_of
from .old_objects import ContentRemoval


class ReleaseBaseline(TypedDict):
    """Which ports and checks of a `service` have passed `before` its unverified release."""

    service: str
    before: dict[str, bool]


class Holding(TypedDict):
    """The mounts with `data` of a `service`, and the ports, aliases, routes and mounts that it has `in_use`.

    A service `can_share_traffic` with others by an alias, or by a label, such as the rule of a proxy.
    """

    service: str
    data: list[str]
    in_use: list[str]
    can_share_traffic: bool


def _routes(service: str, labels: Mapping[str, str]) -> list[str]:
    """Return what Traefik and the role edge send to a service, with one text for each claim."""
    shown = {name: without_secrets(value) for name, value in labels.items()}
    rules = [value for name, value in shown.items() if name.endswith(".rule")]
    try:
        return [*rules, *(claim for route in read_routes(service, shown) for claim in route.claims)]
    except SwarmError:
        # such as the placeholder for a host name from the vault
        return [*rules, *(value for name, value in shown.items() if name.startswith(PREFIX) and name.endswith(".host"))]


def _holding(spec: Document) -> Holding:
    ports = [f"port {port.published}/{port.protocol}" for port in read_ports(dig(spec, ("EndpointSpec", "Ports")) or ()) if port.published]
    names = [spec["Name"], *(alias for network in networks_of(spec) for alias in network.get("Aliases") or ())]
    # the record leaves the module, and an alias can come from the vault
    aliases = [f"alias {without_secrets(name)}" for name in names]
    data = [str(mount) for mount in written_data(spec)]
    labels = spec.get("Labels") or {}
    routes = [f"route {claim}" for claim in _routes(spec["Name"], labels)]
    in_use = ports if _is_stopped(spec) else [*ports, *aliases, *routes, *data]
    has_alias = any(spec["Name"] not in (name, f"{labels.get(STACK_LABEL)}_{name}") for name in names)
    has_label = any(not name.startswith(("com.docker.", "io.meshwork.swarm.")) for name in labels)
    return {"service": spec["Name"], "data": data, "in_use": in_use, "can_share_traffic": has_alias or has_label}


def _is_stopped(spec: Document) -> bool:
    return bool(dig(spec, ("Mode", "Replicated", "Replicas")) == 0)


@dataclass
class Release:
    """The names of services, each list in the order of the steps. It is the return value `_release`.

    `updated` omits those that only got new credentials. `returned` are back on their previous
    version, by the run or by Docker. `failed` were not done when the run ended.
    `unverified` still have their record, which a later task removes after the verification.
    `scheduled` are the updated jobs with a schedule, which an update does not start.
    `need_timers` are the new ones.
    `resumed` have the unverified release of an earlier run, and this run cannot roll it back.
    `overruled` are the failed ones that another client changed during the wait. No rollback touches them.
    """

    updated: list[str] = field(default_factory=list)
    created: list[str] = field(default_factory=list)
    removed: list[str] = field(default_factory=list)
    jobs: list[str] = field(default_factory=list)
    returned: list[str] = field(default_factory=list)
    failed: list[str] = field(default_factory=list)
    unverified: list[str] = field(default_factory=list)
    scheduled: list[str] = field(default_factory=list)
    need_timers: list[str] = field(default_factory=list)
    resumed: list[str] = field(default_factory=list)
    overruled: list[str] = field(default_factory=list)
    baselines: list[ReleaseBaseline] = field(default_factory=list)
    """For the comparison in a role, which has no plan to take them from."""
    holdings: list[Holding] = field(default_factory=list)
    """Those of the created services."""
    stopped: list[str] = field(default_factory=list)
    """The updated services that no longer have replicas. A new one can be their successor."""
    given_up: list[Holding] = field(default_factory=list)
    """What the updated services no longer have, and need again for a rollback."""

    def note(self, step: Step, old_spec: Document | None) -> None:
        """Add the service that a step creates, updates or removes."""
        if not step.name or step.action not in ("create", "update", "remove") or isinstance(step.call, ContentRemoval):
            return
        if step.action == "remove":
            self.removed.append(step.name)
        elif is_job({"Spec": step.call.body}):
            if not schedule_of({"Spec": step.call.body}):
                self.jobs.append(step.name)
            elif step.action == "create":
                self.need_timers.append(step.name)
            elif not isinstance(step.call, NewCredentials):
                self.scheduled.append(step.name)
        elif step.action == "create":
            self.created.append(step.name)
            self.holdings.append(_holding(step.call.body))
        elif not isinstance(step.call, NewCredentials):
            self.updated.append(step.name)
            if old_spec:
                self._note_given_up(_holding(old_spec), _holding(step.call.body))
            if old_spec and _is_stopped(step.call.body) and not _is_stopped(old_spec):
                self.stopped.append(step.name)

    def _note_given_up(self, old: Holding, new: Holding) -> None:
        if lost := [part for part in old["in_use"] if part not in new["in_use"]]:
            self.given_up.append({**old, "in_use": lost})

    def add(self, later: Release) -> None:
        """Add the services of a later run of the module."""
        for part in fields(self):
            getattr(self, part.name).extend(getattr(later, part.name))
