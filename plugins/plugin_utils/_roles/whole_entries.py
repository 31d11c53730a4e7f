# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Says who defines a service or a container, so that the short entry of a play does not strip an object of the inventory."""

from __future__ import annotations

from collections.abc import Iterable

from ...module_utils._base.core.table import Json
from ...module_utils._services.spec.takeover import INVENTORY
from .._inventory.whole import is_exact
from .._model.run import Run


def with_definer(run: Run, variable: str, entries: Iterable[Json]) -> list[Json]:
    """Return entries of a variable for the module. Each exact one says where it is from."""
    definer = _definer(run, variable)
    return [{**entry, "_defined_by": definer} if is_exact(entry) else entry for entry in entries]


def _definer(run: Run, variable: str) -> str:
    source, caller = run.own.source(variable), run.caller or run.host
    raw = run.site[caller].raw
    if not (run.own_play and source and "hostvars" in raw):
        return INVENTORY
    # hostvars has neither the variables of the play nor those of a role
    if any(raw["hostvars"].raw_get(host).get(source) == run.own.raw[source] for host in dict.fromkeys((run.host, caller))):
        return INVENTORY
    return f"play {raw.get('ansible_play_name', '')}"
