# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the entries of services say about room, for the phases of `site` that replace tasks before these entries are applied."""

from ansible.errors import AnsibleError

from ...module_utils._base.core.errors import SwarmError
from ...module_utils._base.core.table import Json
from .._inventory.whole import is_exact
from .._model.run import Run
from .entries import present

OPTIONS = (("update_config", "order", "stop-first"), ("placement", "replicas_max_per_node", 0))


def with_corrections(run: Run, options: Json) -> Json:
    """Return the options of a module with the order and the limit of each entry. It applies those without which an update cannot end."""
    if not run.with_plan or not run.live_manager:
        return options
    corrections = {}
    for entry in _entries(run):
        values = {}
        for section, option, default in OPTIONS:
            value = (entry.get(section) or {}).get(option)
            if value is not None or is_exact(entry):
                values[section] = {option: default if value is None else value}
        if values:
            corrections[entry["name"]] = values
    return {**options, "_site": {**options.get("_site", {}), "corrections": corrections}} if corrections else options


def _entries(run: Run) -> list[Json]:
    """Return the services of the inventory and of its stacks. A run whose tags leave them out must work without them."""
    try:
        return present([*run.own.services_list, *run.own.stack_services])
    except AnsibleError, SwarmError:
        return []
