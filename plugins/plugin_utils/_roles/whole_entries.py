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
from .._runtime.ansible_internals import extra_variables


def with_definer(run: Run, variable: str, entries: Iterable[Json]) -> list[Json]:
    """Return entries of a variable for the module. Each exact one says where it is from."""
    source = definer(run, variable)
    return [{**entry, "_defined_by": source} if is_exact(entry) else entry for entry in entries]


def definer(run: Run, variable: str) -> str:
    """Return where the value of a variable is from: the inventory, `-e`, or one call of a role."""
    source = run.own.source(variable)
    if source and "hostvars" in run.own.raw and source in extra_variables():
        return "extra variables"
    return INVENTORY if is_of_inventory(run, variable) or not run.own_play else run.own_play.name()


def is_of_inventory(run: Run, variable: str) -> bool:
    """Return whether no play, role or task has given a variable its value."""
    source = run.own.source(variable)
    if not (run.own_play and source):
        return True
    hosts = dict.fromkeys((run.host, run.caller or run.host))
    return any(run.own_play.inventory_of(host).get(source) == run.own.raw[source] for host in hosts)
