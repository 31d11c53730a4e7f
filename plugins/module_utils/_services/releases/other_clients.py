# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the services in which another client has replaced what a wait is for."""

from __future__ import annotations

from collections.abc import Callable, Collection, Container, Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.plan import Step
from ..._base.core.table import Document
from ..planner.fingerprints import changed_options
from ..progress.service_progress import Progress
from .unverified import was_rolled_back

SCALED = "scaled it"
MANUAL_ROLLBACK = "manually requested rollback"
"""The status of a rollback that a client has requested (swarmkit: UpdateService). Docker's own has another one."""


class OtherClients:
    """What other clients do to the services of one wait. `kept` is what its runs share, as JSON.

    Only a change that contradicts an entry counts. After any other one, such as that of an autoscaler, the wait can still succeed.
    """

    def __init__(self, kept: dict[str, Any]) -> None:
        self._versions: dict[str, int] = kept.setdefault("versions", {})
        """The last version of each service that matched its entry."""
        self.changes: dict[str, str] = kept.setdefault("changes", {})
        """What another client has done to each service, such as "removed it"."""

    @property
    def has_looked(self) -> bool:
        return bool(self._versions or self.changes)

    def look(
        self,
        names: Collection[str],
        written: Container[str],
        services: Mapping[str, Document],
        requested: Callable[[], Mapping[str, Document]],
    ) -> None:
        """Compare the named services with their entries. `requested` returns the specs that a plan would write now."""
        for name in names:
            if name not in services and (name in written or name in self._versions):
                self.changes[name] = "removed it"
        newer = [name for name in names if name in services and services[name]["Version"]["Index"] != self._versions.get(name)]
        specs = requested() if newer else {}
        for name in newer:
            service = services[name]
            if name not in specs:
                self.changes.pop(name, None)
            change = _change(service, specs[name]) if name in specs else ""
            if not change:
                self._versions[name] = service["Version"]["Index"]
            # a service that never matched its entry has an option that the Engine ignores
            elif name in self._versions or not _difference(service.get("PreviousSpec") or service["Spec"], specs[name]):
                self.changes[name] = change

    def without_changed(self, steps: Sequence[Step]) -> tuple[Step, ...]:
        """Return the steps that overwrite no change of another client."""
        return tuple(step for step in steps if step.name not in self.changes)

    def judged(self, found: Sequence[Progress], protected: Container[str]) -> list[Progress]:
        """Return the progress, in which the wait for each changed service has ended.

        A scaled service still has the new release. So the wait for one that is `protected` by a rollback continues until it runs.
        """
        judged = {service.name: service for service in found}
        for name, change in self.changes.items():
            service = judged.get(name, Progress(name, 0, 0))
            if change != SCALED or name not in protected or service.done:
                judged[name] = replace(Progress(name, service.running, service.requested), ended=True, overruled=change)
        return list(judged.values())


def _change(service: Document, requested: Document) -> str:
    """Say what another client has done to a service that needs this spec; "" if Docker itself is the cause."""
    difference = _difference(service["Spec"], requested)
    if not (difference and was_rolled_back(service)):
        return difference
    return "rolled it back" if service["UpdateStatus"].get("Message") == MANUAL_ROLLBACK else ""


def _difference(spec: Document, requested: Document) -> str:
    options = changed_options(spec, requested)
    if options:
        return f"changed its {', '.join(options)}"
    return SCALED if spec["Mode"] != requested["Mode"] else ""
