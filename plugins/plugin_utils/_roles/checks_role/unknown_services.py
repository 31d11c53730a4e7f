# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Refuses a check that no run would send, because its service or stack does not exist."""

from ....module_utils._base.core.similar import by_short_name, similar_name
from ..._model.run import Run
from ..._model.variables import Variables
from ..entries import names, present
from .answers import defined_services, defined_stacks, settings


def check_problems(run: Run) -> list[str]:
    """Return a problem for each checked service or stack that will not exist, and that no other run of the inventory deploys."""
    entries = settings(run).value("swarm_checks") or ()
    # a restart and a rollback have an action
    if not entries or "action" in run.selection or not (run.selects("services") or run.selects("stacks")):
        return []
    absent = {service["name"] for service in defined_services(run) if service.get("state") == "absent"}
    own = {name: stack for name, stack in defined_stacks(run).items() if name not in absent}
    existing = {service["name"]: service.get("stack", "") for service in run.info.get("services") or () if service["name"] not in absent}
    whole = Variables(settings(run).raw, settings(run).template)
    unread = set(names(present(whole.stacks_list))).difference(own.values())
    services = {entry["service"] for entry in entries if entry.get("service")}.difference(
        own, existing, names(present(whole.services_list))
    )
    prefixes = tuple(f"{stack}_" for stack in unread)
    services = {name for name in services if not name.startswith(prefixes)}
    stacks = {entry["stack"] for entry in entries if entry.get("stack")}.difference(own.values(), existing.values(), unread)
    if whole.problems:
        return []
    is_new = bool(run.info.get("membership")) and not (run.live_manager or run.info.get("_assumed"))
    knows_swarm = "services" in run.info or is_new
    problems = []
    for kind, unknown, known in (("service", services, frozenset(own)), ("stack", stacks, frozenset(own.values()))):
        full_names = by_short_name(known)
        for name in sorted(unknown):
            meant = full_names.get(name) or (similar_name(name, known, 0.65) if knows_swarm else "")
            # another play can have deployed it, and a mistake in the check of another stack stops no deploy
            if meant or (knows_swarm and (not run.selection or name.partition("_")[0] in own.values())):
                fix = f"Write `{kind}: {meant}`, or" if meant else f"Add the {kind} to the inventory, or"
                fix += f" remove the check until the {kind} exists."
                problems.append(f"swarm_checks: there is no {kind} {name}, so its check is never sent. {fix}")
    return problems
