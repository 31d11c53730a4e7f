# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The runs of modules that deploy stacks: one that plans everything, and then those with something to do, in their order."""

import itertools
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ...module_utils._networks.definitions.model import is_encrypted
from ...module_utils._networks.definitions.traits import planned_traits
from .convert import Stack
from .model import Json

CONTENTS = ("secrets", "configs")
PREFIX = "stack_"
"""The prefix of the names of the plans, as the playbook `site` also has plans for other networks and services."""


def plan_entries(
    stacks: Sequence[Stack],
    pruned: Sequence[str],
    registries: Sequence[Json] = (),
    planned: Mapping[str, Any] | None = None,
    held: Sequence[str] = (),
) -> list[Json]:
    """Return the modules to plan for these stacks. `planned` has the names of objects that earlier plans create.

    Objects of the stacks in `pruned` that are no longer in their files are removed: services first, then what they have used.
    The stacks in `held` have `prune` in a run that may not remove.
    """
    lists: dict[str, list[Json]] = {}
    names: dict[str, list[str]] = {}
    for kind in ("networks", *CONTENTS, "services"):
        lists[kind] = [options for stack in stacks for options in getattr(stack, kind)]
        names[kind] = [options["name"] for options in lists[kind]]
    later: Json = {"services_updated_later": names["services"]}
    if registries:
        later["_registries"] = list(registries)
    networks: Json = {"networks": lists["networks"]}
    if pruned:
        networks["_removals"] = {"pruned": list(pruned), "kept": names["services"]}
    entries = [_entry("networks", networks)]
    entries += [_entry(kind, {kind: lists[kind], **later}) for kind in CONTENTS]
    earlier = planned or {}
    new: Json = {}
    for kind in ("networks", *CONTENTS):
        new[kind] = [*earlier.get(kind, ()), *names[kind]]
    new.update(planned_networks(lists["networks"], planned))
    services = _entry("services", {"services": lists["services"], "registries": list(registries), "planned": new})
    entries.append({**services, "prune": list(pruned), "keep": names["services"]})
    entries = [entry for entry in entries if entry["options"][entry["module"]] or entry.get("prune")]
    if pruned or held:
        keep_previous = [stack.name for stack in stacks if stack.keep_previous]
        pruning = {"prune": list(pruned), "keep_previous": keep_previous, **({"held": list(held)} if held else {})}
        for kind in ("networks", *CONTENTS):
            removal = _entry(kind, {kind: []}, f"absent_{kind}")
            entries.append({**removal, **pruning, "keep": names[kind]})
    return entries


def planned_networks(networks: Sequence[Mapping[str, Any]], earlier: Mapping[str, Any] | None = None) -> Json:
    """Return the part of the option `planned` of the module `services` with the options of networks, added to an `earlier` one."""
    encrypted = {str(network["name"]): is_encrypted(network) for network in networks if network.get("encrypted") is not None}
    own: Json = {"_encrypted": encrypted, "_traits": planned_traits(networks)}
    joined = {part: {**(earlier or {}).get(part, {}), **found} for part, found in own.items()}
    return {part: found for part, found in joined.items() if found}


def _entry(module: str, options: Json, name: str = "") -> Json:
    return {"name": PREFIX + (name or module), "module": module, "options": options}


def module_runs(stacks: Sequence[Stack], entries: Sequence[Json], plans: Mapping[str, Mapping[str, Any]]) -> Iterator[tuple[str, Json]]:
    """Yield the modules to run with their options, in their order. `plans` has the plan of each of the `entries`.

    The services start in waves, and each run of the module `services` waits for one wave of all stacks.
    """
    due = [entry for entry in entries if plans[entry["name"]]["steps"] or plans[entry["name"]]["pending"]]
    for entry in due:
        if entry["module"] == "services":
            options = {option: value for option, value in entry["options"].items() if option != "planned"}
            # a wave does not see the services of the others, with which it can share a volume or a tag
            options.update({name: decided for name in ("_pins", "_builds") if (decided := plans[entry["name"]].get(name))})
            options.setdefault("_unready", plans[entry["name"]].get("awaited", []))
            yield from (("services", {**options, "services": wave}) for wave in _waves(stacks, plans[entry["name"]]))
            yield from old_objects(stacks, plans)
        elif "prune" in entry:
            yield entry["module"], {entry["module"]: plans[entry["name"]]["pruned"]}
        else:
            yield entry["module"], entry["options"]


def _waves(stacks: Sequence[Stack], plan: Mapping[str, Any]) -> Iterator[list[Json]]:
    """Yield the services of each wave. The first one also removes services, since others can need their ports.

    No rollback brings a removed service back, so the others of a stack without `prune` go only after all waves have passed.
    """
    last = [entry for entry in plan.get("pruned") or () if entry["name"] in plan.get("removed_last", ())]
    pruned = [entry for entry in plan.get("pruned") or () if entry not in last]
    services = {service["name"]: service for stack in stacks for service in stack.services}
    waves = itertools.zip_longest(*(stack.waves for stack in stacks), fillvalue=())
    named = [[services[name] for wave in group for name in wave] for group in waves]
    first, *later = named or [[]]
    yield [*pruned, *first]
    yield from later
    if last:
        yield last


def old_objects(stacks: Sequence[Stack], plans: Mapping[str, Mapping[str, Any]]) -> Iterator[tuple[str, Json]]:
    """Yield the runs that remove old objects for `keep_previous: false`, after all services use the new ones."""
    for kind in CONTENTS:
        results = (plans.get(PREFIX + kind) or {}).get("results") or {}
        at_once = {entry["name"] for stack in stacks if not stack.keep_previous for entry in getattr(stack, kind)}
        names = [result["name"] for result in results.get(kind, ()) if result.get("old_objects") and result["name"] in at_once]
        if names:
            yield kind, {kind: [{"name": name, "keep_previous": False} for name in names]}
