# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The volumes of a stack begin with its name. So a new name in the entry starts it empty, beside the old stack."""

from collections.abc import Iterator, Mapping

from ....module_utils._base.core.plan import Problem
from ....module_utils._base.core.table import Json
from ....module_utils._services.spec.local_data import ABANDON_LABEL, label_entries, state_of
from ..._model.run import Run
from ..._results.common import SITE_HOST_PLAN
from ..entries import names
from ..volume_backups_role.backup_problems import spec_of_entry


def renamed_stacks(run: Run, plans: Mapping[str, Mapping[str, Json]]) -> Iterator[str]:
    """Yield a problem for each new stack with data that has the services of a stack which has lost its entry.

    A deploy of one stack is not judged, since pipelines deploy one file under many names.
    """
    manager = run.hosts.manager
    if run.selection or manager not in plans:
        return
    own = run.site[manager]
    lost: dict[str, set[str]] = {}
    for found in own.result(SITE_HOST_PLAN).get("_unlisted", ()):
        if found["kind"] == "service" and found["stack"] and not found["team"] and found["stack"] not in names(own.stacks_list):
            lost.setdefault(found["stack"], set()).add(found["name"].removeprefix(f"{found['stack']}_"))
    created = {step.get("item") for plan in plans[manager].values() for step in plan["steps"] if step["action"] == "create"}
    for stack in own.stacks if lost and created else ():
        new = {service["name"].removeprefix(f"{stack.name}_") for service in stack.services if f"service {service['name']}" in created}
        old = next((name for name, services in lost.items() if services == new), "")
        for service in stack.services if old else ():
            spec = spec_of_entry(service)
            if old not in label_entries(spec, ABANDON_LABEL) and any(data.source.startswith(f"{stack.name}_") for data in state_of(spec)):
                reason = f"it starts on new volumes, while stack {old} has the same services and no entry"
                fix = (
                    'To rename it, see "Rename a stack" in docs/data/databases.md. '
                    f"If it is another application, add the service label {ABANDON_LABEL}={old}"
                )
                yield str(Problem(f"service {service['name']}", reason, fix))
