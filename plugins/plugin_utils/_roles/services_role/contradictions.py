# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Refuses an entry of `swarm_services` that contradicts a stack of the same inventory. Each run would apply one and undo the other."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress

from ....module_utils._base.core.errors import SwarmError
from ....module_utils._base.core.item import Item, parse_items
from ....module_utils._base.core.table import Document, Json, differences
from ....module_utils._base.core.wording import list_names
from ....module_utils._services.releases.on_failure import with_on_failure
from ....module_utils._services.spec.model import SERVICE
from ....module_utils._services.spec.spec import all_options
from ..._compose.convert import Stack
from ..._compose.read_sources import find_files
from ..._inventory.compose_places import option_place
from ..._inventory.source import located, where
from ..._inventory.templates import UNKNOWN
from ..._inventory.variables import VARIABLES, parse_variable
from ..._inventory.whole import is_exact
from ..._model.facts import evaluated
from ..._model.partial_entries import partial_entries
from ..._model.run import Run
from ..._model.variables import OF_INVENTORY, Variables
from ..._stacks.request import load_stacks


def entries_against_stacks(run: Run) -> list[str]:
    """Return a problem for each entry of this run that a stack would undo. A restart and a rollback apply neither."""
    entries = run.own.services_list
    if not entries or run.own.from_swarm or not _both_last(run):
        return []
    listed = _names(run, "stacks_list")
    needed = {stack for stack in listed if any(entry["name"].startswith(f"{stack}_") for entry in entries)}
    if not needed:
        return []
    if run.own.source("stacks_list"):
        return list(_problems(run, entries, run.own.stacks))
    # a deploy of services hides the stacks
    return list(_problems(run, entries, load_stacks({"stacks": _parsed(run, "stacks_list", needed)}, run.own.template).stacks))


def stacks_against_entries(run: Run) -> list[str]:
    """Return the same for the stacks of this run."""
    if not run.own.stacks_list or not _both_last(run):
        return []
    prefixes = tuple(f"{stack['name']}_" for stack in run.own.stacks_list)
    needed = {name for name in _names(run, "services_list") if name.startswith(prefixes)}
    return list(_problems(run, _parsed(run, "services_list", needed), run.own.stacks)) if needed else []


def _whole(run: Run) -> Variables:
    """Return the variables with the entries that a deploy or the call of a role leaves out."""
    return Variables(run.own.raw, run.own.template)


def _both_last(run: Run) -> bool:
    """Return whether `site` has both lists. A list from `-e` or from a play changes a service of a stack only until its next deploy."""
    whole = _whole(run)
    sources = [whole.source("services_list"), whole.source("stacks_list")]
    if not all(sources):
        return False
    applies_both = run.own.is_whole and run.applies("services") and run.applies("stacks")
    if applies_both or not run.inventory:
        return True
    inventory = run.inventory(run.host)
    return all(source in inventory and inventory[source] == whole.raw[source] for source in sources)


def _names(run: Run, variable: str) -> list[str]:
    return [entry["name"] for entry in partial_entries(_whole(run), variable, ("name",)).value or () if entry.get("name")]


def _parsed(run: Run, variable: str, only: Collection[str]) -> list[Json]:
    """Return only these entries. The others can need values that the run does not have."""
    source = _whole(run).source(variable)
    return parse_variable(source, run.own.raw[source], run.own.template, VARIABLES[OF_INVENTORY[variable]], only).value or []


def _problems(run: Run, entries: Sequence[Document], stacks: Sequence[Stack]) -> Iterator[str]:
    of_stacks = {service["name"]: (stack.name, service) for stack in stacks for service in stack.services}
    for entry in entries:
        name = entry["name"]
        if name not in of_stacks:
            continue
        stack, service = of_stacks[name]
        options: list[str] = []
        if entry.get("state") == "absent":
            reason, fix = "removes it", "Remove the service from the Compose file, and remove this entry."
        elif is_exact(entry):
            reason, fix = "defines it again", "Use another name, or change the Compose file and remove this entry."
        elif options := undone_options(entry, service):
            reason, fix = f"changes its {list_names(options)}", "Move this into the Compose file or the entry of the stack."
        else:
            continue
        path = options[0].split(".") if options else []
        text = f"it belongs to stack {stack} ({_compose_place(run, stack, name, path)}), and this entry {reason}"
        place = where(_written(run, "services_list", name), *path)
        yield located(place, f"service {name}: {text}. The entry and the stack would undo each other's changes. {fix}")


def undone_options(entry: Document, service: Document) -> list[str]:
    """Return the options of an entry that the `service` of a Compose file would set back."""
    try:
        requested, defined = _item(entry), _item(service)
    except SwarmError:
        # the module reports an option that is not valid
        return []
    governed = all_options(defined)
    if "replicas" not in defined.values:
        governed.pop("replicas", None)
    if "pinned" not in defined.values and service.get("mounts"):
        # the stack then chooses the pin
        governed["pinned"] = None
    differing = [change.option for change in differences(SERVICE, requested.values, governed)]
    undone = [option for option in differing if option in governed or option not in ("replicas", "placement.platforms")]
    # `validate` has placeholders for the values that it cannot know
    return [option for option in undone if UNKNOWN not in f"{requested.values[option]} {governed.get(option)}"]


def _item(entry: Document) -> Item:
    (item,) = parse_items(SERVICE, [entry], "services")
    return with_on_failure(item, entry.get("on_failure") or "fail")


def _written(run: Run, variable: str, name: str) -> object:
    """Return an entry as the user wrote it, with its place. If a template gives its name, that is the whole list."""
    entries = evaluated(run.own, run.own.raw[_whole(run).source(variable)])
    if not isinstance(entries, list):
        return entries
    return next((entry for entry in entries if isinstance(entry, Mapping) and entry.get("name") == name), entries)


def _compose_place(run: Run, stack: str, service: str, path: Sequence[str]) -> str:
    """Return the line of an option in the Compose files, else that of the stack in the inventory."""
    entries = run.own.stacks_list or _parsed(run, "stacks_list", [stack])
    given = next(entry.get("files") or () for entry in entries if entry["name"] == stack)
    with suppress(SwarmError):
        if place := option_place(find_files(given, run.own.template), f"services.{service.removeprefix(f'{stack}_')}", path):
            return place
    return where(_written(run, "stacks_list", stack)) or _whole(run).source("stacks_list")
