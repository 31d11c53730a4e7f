# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Builds each call that creates or updates a service, so that no operation can forget the rule for new tasks, the pin or the rollback.

The timers of jobs run a copy of this file, so it imports no option table.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, TypeVar

from ..._base.core.errors import SwarmError
from ..._base.core.plan import Call, Verdict
from ..._base.core.table import Document, dig
from .auto_pin import has_auto_pin, pin_of, with_auto_pin, with_pin_of
from .local_data import is_pinned

Kind = TypeVar("Kind", bound="ServiceWrite")
PLACEMENT = ("TaskTemplate", "Placement")


@dataclass(frozen=True)
class ServiceWrite(Call):
    """The creation or an update of a service. Only `write_service` builds one."""

    verdict: Verdict = Verdict.UNKNOWN
    home: str = ""
    """The constraint for the node that has the data, if the current spec does not keep the service there."""

    def fallback(self, current: Document) -> Document:
        """Return the spec to which a failure of this update must lead. The service needs it before a task stops."""
        return _kept_at(self.home, current)

    def as_kind(self, kind: type[Kind], **fields: Any) -> Kind:
        """Return the same write as a subclass, which a run applies in its own way."""
        return kind(self.method, self.path, self.query, self.body, self.auth, self.verdict, self.home, **fields)


def write_service(
    service: Document | None, spec: Document, verdict: Verdict, *, may_unpin: bool = False, home: str = "", to_previous: bool = False
) -> ServiceWrite:
    """Return the call that gives a service this spec, unless it has changed since it was read. Without a service, it creates one.

    The pin stays, also if the spec lacks it. Only a plan that has applied the rule for data `may_unpin`.
    With `to_previous`, Docker ignores the spec and rolls the service back. Raises SwarmError if the write needs a `verdict`, and has none.
    """
    if verdict is Verdict.UNKNOWN and _starts_tasks(service["Spec"] if service else {}, spec):
        raise SwarmError(
            f"service {spec['Name']}: this step would start tasks without the rule for new tasks. Please report this as a bug."
        )
    if service is None:
        return ServiceWrite("POST", "/services/create", body=_kept_at(home, spec), verdict=verdict)
    current = service["Spec"]
    if not may_unpin:
        spec = with_pin_of(spec, current)
    # dockerd can panic if a service loses this section, see `with_placement`
    if dig(current, PLACEMENT) is not None and dig(spec, PLACEMENT) is None:
        spec = {**spec, "TaskTemplate": {**spec["TaskTemplate"], "Placement": {}}}
    if has_auto_pin(spec):
        home = pin_of(spec)
    query = {"version": service["Version"]["Index"]}
    if to_previous:
        query["rollback"] = "previous"
    return ServiceWrite("POST", f"/services/{service['ID']}/update", query, spec, verdict=verdict, home=home)


def _starts_tasks(current: Document, spec: Document) -> bool:
    """Return whether a service gets more tasks, or other ones. The rule does not apply to jobs."""
    if not {"Replicated", "Global"}.intersection(spec.get("Mode") or ()):
        return False
    before, after = (dig(each, ("Mode", "Replicated", "Replicas")) for each in (current, spec))
    if after == 0:
        return False
    old_template, new_template = ({**each.get("TaskTemplate", {}), "Placement": None} for each in (current, spec))
    old_ports, new_ports = (dig(each, ("EndpointSpec", "Ports")) or [] for each in (current, spec))
    return old_template != new_template or old_ports != new_ports or (after or 0) > (before or 0)


def _kept_at(home: str, spec: Document) -> Document:
    """Return the spec with the default pin, if it needs one to start on the node with its data."""
    if not home or is_pinned(spec) or "Replicated" not in spec["Mode"]:
        return spec
    return with_auto_pin(spec, home)
