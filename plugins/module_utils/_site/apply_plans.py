# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan of a host as the module `_phases` returns it. That of a deploy also takes the locks, and records the baseline."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import asdict
from operator import itemgetter
from typing import Any

from .._base.core.context import Context
from .._base.core.errors import EngineUnreachable, MissingLibrary, place_of
from .._base.core.item import owned
from .._base.core.table import Document, Json
from .._base.engine import client
from .._base.engine.client import SOCKET
from .._base.engine.plain import reading_engine
from .apply_inner import read_inner
from .model import CHECKS, Baseline
from .read import plan_modules

LOCAL_ENGINE = {"docker_host": SOCKET, "timeout": 60}
PLAN_OPTIONS = {"plans": {"type": "list", "elements": "dict", "default": []}, "baseline": {"type": "dict"}}


def plan_with_baseline(module: Any) -> Json:
    """Return the `plans`, and the `baseline` if the run will compare with one. Raises SwarmError."""
    result = serve_plans(module.params, plan_modules)
    baseline = module.params["baseline"]
    # the module would search all of them for secrets once more
    module.params = {}
    if not baseline or "plans" not in result or any(plan["problems"] for plan in result["plans"].values()):
        return result
    has_steps = any(plan["steps"] for plan in result["plans"].values())
    if has_steps or baseline["without_steps"]:
        from .._services.http_checks.check_results import CheckRequest

        request = CheckRequest.read(baseline["request"])
        result["baseline"] = ask_early(asdict(request if has_steps else request.without_changes()))
    return result


def run_checks(options: Document) -> Json:
    """Return the result of the module `_answers`."""
    from .._services.waiting import send_checks

    return read_inner(CHECKS, send_checks.options(), options, send_checks.run_checks)


def ask_early(request: Json) -> Baseline | None:
    """Return the `check_results` for a later task, with their `request`; None after an error."""
    outcome = run_checks({"request": request})
    # the checks have headers
    return None if outcome.get("failed") else {"request": {**request, "checks": []}, "check_results": outcome["check_results"]}


def serve_plans(params: Document, plan: Callable[[Sequence[Json]], Mapping[str, Json]]) -> Json:
    """Return the plans of this host. With the option `_run`, a deploy takes its locks for them."""
    context = Context.of(params)
    entries = params["plans"]
    if not context.run:
        return with_unlisted(plan(entries), entries, context.unlisted)
    from .apply_queue import plan_in_turn

    result = plan_in_turn(reading_engine(LOCAL_ENGINE), context.run, lambda: plan(entries))
    if "plans" in result:
        result.update(with_unlisted(result["plans"], entries, context.unlisted))
    return result


def with_unlisted(plans: Mapping[str, Json], entries: Sequence[Json], kinds: Sequence[str]) -> Json:
    """Return the `plans`, and the objects of these kinds that are `_unlisted`."""
    plans = {name: _with_places(plan) for name, plan in plans.items()}
    if not kinds:
        return {"plans": plans}
    return {"plans": plans, "_unlisted": _read_unlisted(kinds, entries, plans)}


def _with_places(plan: Json) -> Json:
    """Ansible carries only the text of a problem, so its place travels beside it."""
    places = [place and asdict(place) for place in map(place_of, plan["problems"])]
    return {**plan, "_places": places} if any(places) else plan


def _read_unlisted(kinds: Sequence[str], entries: Sequence[Json], plans: Mapping[str, Json]) -> list[Json]:
    """Return the objects of these kinds, such as "services", that no entry names, and that none of the `plans` removes.

    The swarm has them, but the inventory does not. No run changes these objects, so a deleted entry would be forgotten.
    """
    hosts = [entry["options"]["docker_host"] for entry in entries if "docker_host" in entry["options"]]
    try:
        engine = reading_engine({"docker_host": hosts[0] if hosts else client.SOCKET, "timeout": 60})
    except (EngineUnreachable, MissingLibrary):
        return []
    removed = {step.get("item") for plan in plans.values() for step in plan["steps"] if step["action"] == "remove"}
    found = list(_containers(engine)) if "containers" in kinds else []
    if of_swarm := [kind for kind in kinds if kind != "containers"]:
        # only one host compiles this
        from .._operations.swarm.read_owners import read_owners

        found += read_owners(engine, of_swarm)
    listed = {
        (entry["module"], item.get("name")) for entry in entries if entry["module"] in kinds for item in entry["options"][entry["module"]]
    }
    kept = [each for each in found if f"{each['kind']} {each['object']}" not in removed]
    return sorted((each for each in kept if (f"{each['kind']}s", each["name"]) not in listed), key=itemgetter("kind", "name"))


def _containers(engine: Any) -> Iterator[Json]:
    """Yield the containers that this collection created, as `read_owners` does. A host can have any others."""
    from .._services.spec.container_owners import container_definer
    from .._services.spec.read_container_owners import read_taken_over

    taken_over = read_taken_over() if engine.on_this_host else {}
    for document in engine.get("/containers/json", {"all": "true"}) or ():
        if not owned(document.get("Labels") or {}):
            continue
        # the other names are links of other containers
        for name in [name[1:] for name in document.get("Names") or () if name.count("/") == 1]:
            owner = container_definer(name, document["Id"], document["Labels"], taken_over).owner
            owners = [owner] if owner else []
            yield {"kind": "container", "name": name, "object": name, "stack": "", "team": "", "is_ours": True, "owners": owners}
