# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the Compose files of stacks on the controller, and prepares their plan."""

import os
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial
from itertools import starmap
from typing import Any

from ansible.module_utils.common.arg_spec import ArgumentSpecValidator

from ...module_utils._base.core.context import ServicesContext
from ...module_utils._base.core.errors import SwarmError
from ...module_utils._base.core.table import Json
from ...module_utils._services.spec.image_names import with_references
from ...module_utils._services.spec.model import JOBS
from ...module_utils._services.spec.takeover import INCOMPLETE, PART, STACK, Definer
from .._compose.convert import Stack, convert_project
from .._compose.convert_service import normalized
from .._compose.load import load_project
from .._compose.model import Message, Tally, messages_of
from .._compose.options import stack_options, with_stack_options
from .._compose.plan import PREFIX, module_runs, old_objects, plan_entries
from .._compose.read_sources import StackFiles, Template, find_files
from .._inventory.source import WORDS, Sources
from .._runtime.results import plain
from .deploy import StackDeploy
from .kept_env import LAST_DEPLOY, load_with_kept
from .waves import as_one_release, periodic_jobs_last, waits_last, with_replaced_secret

DEFINER = "_definer"
COMMON = ("docker_host", "timeout", "wait_timeout")
"""Options of the module `stacks` that all modules have."""
FOR_SERVICES = (
    "_backups",
    "_listeners",
    "_volume_nodes",
    "_shared_volumes",
    "_container_databases",
    "_checks",
    "_skip_checks",
    "_requires_answer",
    "_compare_tags",
    "_timeout_name",
    "_spares_failing",
    "_drained",
    "supersede_updates",
    "allow_interruption",
)
"""Options that the playbooks have for the module `services`."""
type ModuleRun = tuple[str, Json]
"""The name of a module, and its options."""
type RunAll = Callable[[Sequence[ModuleRun]], Iterable[Json]]
"""Runs modules in their order, and returns their results up to the first failure."""


@dataclass(frozen=True)
class StackRequest:
    """The stacks of a task. `entries` are the modules to plan, with their options."""

    stacks: tuple[Stack, ...]
    entries: tuple[dict[str, Any], ...]
    problems: tuple[Message, ...]


def load_stacks(options: Mapping[str, Any], template: Template | None = None, files: StackFiles | None = None) -> StackRequest:
    """Load the files of the module `stacks`. Its option `_planned` has the networks, secrets and configs that an earlier plan creates.

    `template` has the variables for the files that are templates. Filters have none, and read these files as they are.
    `files` replaces the usual reader of the files.
    """
    sources = files or StackFiles(template)
    stacks, problems, pruned, held, unasked = [], [], [], [], {}
    for given in options["stacks"]:
        tally = Tally()
        try:
            entry = _validated({name: value for name, value in given.items() if name != LAST_DEPLOY})
            entry[LAST_DEPLOY] = given.get(LAST_DEPLOY)
            entry[DEFINER] = _definer(entry, ServicesContext.of(options))
            stack = _load(entry, options.get("image_references") or {}, tally, sources)
        except SwarmError as error:
            problems += [*messages_of(error), *tally.unset]
            continue
        stacks.append(stack)
        problems += stack.problems
        if entry.get("state") == "absent" or (entry.get("prune") and entry[DEFINER] != INCOMPLETE):
            pruned.append(stack.name)
        elif entry.get("prune") is not False:
            unasked[stack.name] = {"inactive": [*stack.inactive], "definer": entry[DEFINER]}
            held += [stack.name] if entry.get("prune") else []
    entries = plan_entries(stacks, pruned, options.get("registries") or (), ServicesContext.of(options).planned, held)
    with_common = tuple(_with_common_options(_with_unasked(entry, unasked), options) for entry in entries)
    return StackRequest(tuple(stacks), with_common, tuple(problems))


def _definer(entry: Json, context: ServicesContext) -> str:
    """Return what the files of a stack may remove, as the `option` of a Definer."""
    if context.has_gap:
        return INCOMPLETE
    kind = PART if entry.get("prune") is False else STACK
    consents = bool(entry.get("prune") or entry["prune_settings"])
    return Definer(kind, context.stack_owners.get(entry["name"], ""), consents).option


def _with_unasked(entry: Json, unasked: Mapping[str, Json]) -> Json:
    """Return an entry of the plan in which the stacks without `prune` remove services, too."""
    if entry["module"] == "services" and unasked:
        return {**entry, "prune": [*entry["prune"], *unasked], "unasked": unasked}
    return entry


def _with_common_options(entry: Json, options: Mapping[str, Any]) -> Json:
    """Return an entry of the plan with those `options` of the module `stacks` that its own module has, too."""
    common = {name: options[name] for name in COMMON if name in options}
    if entry["module"] == "networks":
        # the roles give the subnets and MTUs of the hosts, with which the networks are compared
        common.update(ServicesContext.of(options).host_addresses)
        if options.get("allow_interruption"):
            common["allow_interruption"] = True
    elif entry["module"] == "services":
        common.update({name: options[name] for name in FOR_SERVICES if options.get(name)})
        common.update({name: options[name] for name in ("_noted", "_unready") if options.get(name) is not None})
    return {**entry, "options": {**entry["options"], **common}}


def apply_stacks(
    request: StackRequest, plans: Mapping[str, Any], waits: bool, run_module: Callable[[str, Json], Json], run_all: RunAll | None = None
) -> Json:
    """Run the modules that have something to do, and return their results as one. See `waits_last` for `waits`.

    With `run_all`, only the modules after a failure need `run_module`.
    """
    services_plan = plans.get(f"{PREFIX}services", {})
    deploy = StackDeploy(request.stacks, services_plan, run_module)
    stacks = waits_last(periodic_jobs_last(request.stacks, services_plan), services_plan, waits)
    runs = [(module, options) for module, options in module_runs(stacks, request.entries, plans) if options[module]]
    runs = as_one_release(runs, stacks, services_plan)
    outcomes = run_all(runs) if run_all else starmap(run_module, runs)
    for index, outcome in enumerate(outcomes):
        deploy.add(outcome)
        if deploy.result.get("unreachable"):
            break
        if not deploy.errors:
            continue
        later_waves = [options for module, options in runs[index + 1 :] if module == "services"]
        deploy.complete(with_replaced_secret(request.stacks, plans.get(f"{PREFIX}secrets", {})), later_waves)
        result = deploy.end()
        failed_module, _options = runs[index]
        if failed_module == "services":
            for kind, removal in old_objects(request.stacks, plans):
                names = ", ".join(entry["name"] for entry in removal[kind])
                result["msg"] += f"\nIn spite of keep_previous, the old contents of these {kind} can still be in use: {names}."
        return result
    return deploy.result


def _validated(entry: Mapping[str, Any]) -> dict[str, Any]:
    """Return the options of a stack with their types. An inventory can have a string in place of a list."""
    validated = ArgumentSpecValidator(stack_options()).validate(plain(entry))
    if validated.error_messages:
        raise SwarmError("\n".join(f"stack {entry.get('name', '')}: {message}" for message in validated.error_messages))
    found: dict[str, Any] = validated.validated_parameters
    return found


def _load(entry: Mapping[str, Any], image_references: Mapping[str, str], tally: Tally, sources: StackFiles) -> Stack:
    name = str(entry["name"])
    if entry.get("state") == "absent":
        return Stack(name)
    if not entry.get("files"):
        raise SwarmError(f"stack {name}: files is empty. Add the Compose file, or set `state: absent` to remove the stack.")
    env = _variables(entry.get("env") or {}, f"stack {name}: env", tally)

    def load_without(file: str, variables: Mapping[str, str]) -> Stack:
        # the messages about such a probe are not those of the stack
        return _load_files(entry, image_references, Tally(), sources, variables, file)

    return load_with_kept(entry, env, os.environ, partial(_load_files, entry, image_references, tally, sources), load_without)


def _load_files(
    entry: Mapping[str, Any],
    image_references: Mapping[str, str],
    tally: Tally,
    sources: StackFiles,
    environment: Mapping[str, str],
    without: str = "",
) -> Stack:
    name = str(entry["name"])
    files = find_files(entry["files"], sources.template)

    def read(path: str) -> str:
        if os.path.relpath(path, os.path.dirname(os.path.abspath(files[0]))) == without:
            raise FileNotFoundError(path)
        return sources.text(tally, path)

    project = load_project(files, read, environment, entry.get("profiles") or (), name, tally)
    stack = convert_project(project, sources.content, entry.get("ignore") or ())
    references = {normalized(image): reference for image, reference in image_references.items()}
    references.update(image_references)
    shared = {"team": entry["team"]} if entry.get("team") else {}
    shared["_defined_by"] = entry[DEFINER]
    stack = replace(stack, services=tuple(with_stack_options(stack.services, entry)))
    if not entry["keep_previous"]:
        secrets = _with_option(stack.secrets, entry, "keep_previous")
        stack = replace(stack, secrets=secrets, configs=_with_option(stack.configs, entry, "keep_previous"), keep_previous=False)
    services = with_references([{**service, **shared} for service in stack.services], references)
    return replace(
        stack,
        networks=_with_option(stack.networks, entry, "replace"),
        secrets=_with_option(stack.secrets, entry, "force"),
        services=_with_option(services, entry, "on_failure"),
    )


def _with_option(objects: Sequence[Mapping[str, Any]], entry: Mapping[str, Any], option: str) -> tuple[dict[str, Any], ...]:
    """Return the objects with an option of the stack. Jobs have no updates, so `on_failure` is not valid for them."""
    return tuple(dict(options) if options.get("mode") in JOBS else {**options, option: entry[option]} for options in objects)


def _variables(env: Mapping[Any, Any], where: str, tally: Tally) -> dict[str, str]:
    """Return the variables as they were typed. In the options of a task, YAML has made 1.1 of `1.10`, and false of `NO`."""
    sources, found = Sources(), {}
    for name, value in env.items():
        if isinstance(value, bool):
            word = sources.boolean(value, env, name) or ""
            typed: str | None = word if word.lower() in WORDS else str(value).lower()
        elif value is None:
            typed = ""
        elif isinstance(value, str):
            typed = str(value)
        else:
            typed = sources.number(value)
        if typed is None and isinstance(value, float):
            reason = "YAML reads the value as a number and can change it, such as 1.10 to 1.1"
            tally.doubt(Message(f"{where}.{name}: {reason}. Put it in quotes."))
        found[str(name)] = str(value) if typed is None else typed
    return found
