# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Refuses a release that `on_failure: rollback_all` could not undo as a whole.

A database that is removed in its first start later runs with a part of its data, and without an error. One that stays can share a
folder, a port, a name or a route with a service that the rollback restores.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping

from ..._base.core.plan import Plan, Problem
from ..._base.core.table import Document
from ..._base.core.wording import list_names
from ..planner.fingerprints import changed_options
from ..planner.model import Services
from ..spec.local_data import written_data
from ..spec.model import is_job
from ..spec.writes import ServiceWrite
from .on_failure import ROLLBACK_ALL

Comparable = Callable[[Document], Document]
"""Returns a spec with the names of its networks."""


def mixed_releases(
    plan: Plan[Services], policies: Mapping[str, str], stacks: Mapping[str, str], comparable: Comparable
) -> Iterator[Problem]:
    """Yield a problem for each new service with data in a release with `rollback_all` that also changes a service."""
    protected = {stacks.get(name, "") for name, policy in policies.items() if policy == ROLLBACK_ALL}
    before = {item.name: item.document["Spec"] for item in plan.before.items}
    writes = [step for step in plan.steps if step.action in ("create", "update") and isinstance(step.call, ServiceWrite)]
    for stack in sorted(protected):
        specs = {
            step.name: step.call.body for step in writes if stacks.get(step.name, "") == stack and not is_job({"Spec": step.call.body})
        }
        changed = [name for name in specs if name in before and _differs(comparable(before[name]), comparable(specs[name]))]
        for name in sorted(specs.keys() - before.keys()):
            data = [str(mount) for mount in written_data(specs[name])]
            if data and changed:
                reason = (
                    f"it is new and writes to {list_names(data)}, and the same release changes {list_names(changed)}. "
                    "rollback_all cannot undo both without a risk to data"
                )
                fix = f"deploy {name} first, without the other changes. Or set `on_failure: rollback` for this release"
                yield Problem(f"service {name}", reason, fix)


def _differs(before: Document, after: Document) -> bool:
    """Return whether an update changes more than our own labels."""
    return bool(changed_options(before, after)) or before.get("Mode") != after.get("Mode")
