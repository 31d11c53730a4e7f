# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the swarm has and the inventory lacks. No run removes it without `exclusive`, but an object of ours counts as drift.

The objects of other owners, such as the role of an application, are left out.
"""

from collections.abc import Iterator, Sequence

from ...module_utils._base.core.table import Json
from ...module_utils._services.spec.takeover import INVENTORY
from .._model.owners import entry_owners, variable_owner
from .._model.run import Run
from .._plan.kept import left_keys_of_site
from .._results.common import SITE_HOST_PLAN
from .._roles.entries import names, present
from .._roles.firewall_role.unlisted_nodes import unlisted_nodes

type Key = tuple[str, str, str]
"""The kind and the name of an object, and the host of a container, a label or a key."""


def unlisted_objects(run: Run) -> Iterator[Json]:
    """Yield the entries of `unlisted` in a plan."""
    found: dict[Key, bool] = {("node", name, ""): False for name in unlisted_nodes(run).names}
    found.update(dict.fromkeys(left_keys_of_site(run), True))
    for host in run.active:
        found.update(_of_host(run, host))
    for (kind, name, host), is_drift in sorted(found.items()):
        shown = {"kind": kind, "name": name, "host": host, "drift": is_drift}
        yield {field: value for field, value in shown.items() if value}


def _of_host(run: Run, host: str) -> dict[Key, bool]:
    """Return whether each object is drift. A stack without an entry stands for all its objects."""
    own = run.site[host]
    reported = own.result(SITE_HOST_PLAN).get("_unlisted", ())
    owners = _own_owners(run, host, reported)
    teams = {entry["team"] for entry in reported} - {""}
    if teams:
        # a team without an entry in the inventory deploys from another play, unless its last entry was deleted
        teams.difference_update(
            entry["team"] for entry in reported if entry["kind"] == "service" and owners.intersection(entry.get("owners", ()))
        )
        teams.difference_update(entry.get("team") for entry in present([*own.services_list, *own.stacks_list, *own.stack_services]))
    ours, of_teams, of_others, found = set(), set(), set(), []
    for entry in reported:
        key = (entry["kind"], entry["name"], host if entry["kind"] == "container" else "")
        if entry["stack"] and entry["stack"] not in names(own.stacks_list):
            key = ("stack", entry["stack"], "")
        if key[0] == "service" and not run.selects("services"):
            continue
        found.append(key)
        # the entry of a stack decides about what has left its files
        if entry["is_ours"] and (key[0] == "stack" or not entry["stack"]):
            ours.add(key)
        if entry["team"] in teams:
            of_teams.add(key)
        # a stack stays ours if another owner only uses its network
        if _is_of_others(entry, owners) and (key[0] != "stack" or entry["kind"] == "service"):
            of_others.add(key)
    return {key: key in ours - of_teams for key in found if key not in of_others}


def _own_owners(run: Run, host: str, reported: Sequence[Json]) -> set[str]:
    """Return the inventory, and the other owners of the lists that this run has."""
    owners = {INVENTORY}
    variables = set()
    for entry in reported:
        if _is_of_others(entry, owners):
            variables.update(["containers_list"] if entry["kind"] == "container" else ["services_list", "stacks_list"])
    for variable in variables:
        owners.update(entry_owners(run, host, variable).values())
        # the last entry can be gone
        owners.add(variable_owner(run, host, variable))
    return owners


def _is_of_others(entry: Json, owners: set[str]) -> bool:
    """Return whether another owner has defined an object, or a service that uses it."""
    return not owners.issuperset(entry.get("owners", ()))
