# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options and the result that the modules `host_plan` and `_deploy` share."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import asdict
from typing import Any

from .._base.core.context import Context
from .._base.core.errors import EngineUnreachable, MissingLibrary, place_of
from .._base.core.item import OUR_LABELS, STACK_LABEL, owned
from .._base.core.table import Json, dig
from .._base.engine import client
from .._base.engine.client import SOCKET
from .._base.engine.plain import reading_engine
from .model import DeployReport, DeployRequest

TEAM_LABEL = OUR_LABELS + "team"
LOCAL_ENGINE = {"docker_host": SOCKET, "timeout": 60}


def plan_options() -> Json:
    """Return the argument spec for the plans."""
    return {
        "plans": {"type": "list", "elements": "dict", "default": []},
    }


def serve_plans(params: DeployRequest, plan: Callable[[Sequence[Json]], Mapping[str, Json]]) -> DeployReport:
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


def with_unlisted(plans: Mapping[str, Json], entries: Sequence[Json], kinds: Sequence[str]) -> DeployReport:
    """Return the return values of the module `host_plan`."""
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
    found: dict[tuple[str, str], Mapping[str, str]] = {}
    services = (engine.get("/services") or ()) if set(kinds) - {"containers"} else ()
    for kind in kinds:
        listed = {item.get("name") for entry in entries if entry["module"] == kind for item in entry["options"][kind]}
        noun = kind.removesuffix("s")
        objects = _containers(engine) if kind == "containers" else _objects(engine, kind, services)
        for own, name, labels in objects:
            if name not in listed and f"{noun} {own}" not in removed:
                found[noun, name] = {**found.get((noun, name), {}), **labels}
    return [{"kind": noun, "name": name, **_owners(labels)} for (noun, name), labels in sorted(found.items())]


def _owners(labels: Mapping[str, str]) -> Json:
    """Return the stack and the team of an object, and whether it `is_ours`. A stack has no label of ownership, only our other ones."""
    stack = str(labels.get(STACK_LABEL) or "")
    is_ours = any(name.startswith(OUR_LABELS) for name in labels) if stack else owned(labels)
    return {"stack": stack, "team": str(labels.get(TEAM_LABEL) or ""), "is_ours": is_ours}


def _containers(engine: Any) -> Iterator[tuple[str, str, Json]]:
    """Yield the containers that this collection created, as `_objects` does. A host can have any others."""
    for document in engine.get("/containers/json", {"all": "true"}) or ():
        if owned(document.get("Labels") or {}):
            # the other names are links of other containers
            yield from ((name[1:], name[1:], document["Labels"]) for name in document.get("Names") or () if name.count("/") == 1)


def _objects(engine: Any, kind: str, services: Sequence[Json]) -> Iterator[tuple[str, str, Json]]:
    """Yield the name of each object in Docker and in an inventory, and its labels. An object has the team of a service that uses it.

    Without those that Docker or a run creates for its own use.
    """
    # only one host compiles these
    from .._base.engine.lock import NAME as LOCK
    from .._base.engine.releases import is_record
    from .._networks.definitions.parallel import PARALLEL_LABEL
    from .._services.secrets.model import NAME_LABEL

    query = {"filters": {"scope": ["swarm"]}} if kind == "networks" else None
    teams = _teams_of_used(services)
    for document in services if kind == "services" else engine.get(f"/{kind}", query) or ():
        spec: Mapping[str, Any] = document.get("Spec") or document
        labels, name = spec.get("Labels") or {}, str(spec["Name"])
        if not (spec.get("Ingress") or PARALLEL_LABEL in labels or is_record(document) or (kind, name) == ("configs", LOCK)):
            yield name, str(labels.get(NAME_LABEL) or name), {**teams.get(document.get("ID") or document["Id"], {}), **labels}


def _teams_of_used(services: Sequence[Json]) -> dict[str, Json]:
    """Return the label with the team of a service, by the IDs of its networks, secrets and configs."""
    teams = {}
    for service in services:
        team, template = dig(service, ("Spec", "Labels", TEAM_LABEL)), service["Spec"]["TaskTemplate"]
        used = [network["Target"] for network in template.get("Networks") or ()]
        for kind in ("Secret", "Config"):
            used += [reference[f"{kind}ID"] for reference in dig(template, ("ContainerSpec", f"{kind}s")) or ()]
        if team:
            teams.update({identity: {TEAM_LABEL: team} for identity in used})
    return teams
