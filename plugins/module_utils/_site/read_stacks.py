# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads which objects of a stack are no longer in its files."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from typing import Any

from .._base.core.item import STACK_LABEL
from .._base.core.table import Document, Json, dig
from .._base.engine.client import Engine
from .._base.engine.releases import is_record
from .._services.planner.old_objects import needed_for_rollback
from .._services.planner.whole import BY_PROFILE
from .._services.secrets.model import NAME_LABEL
from .._services.spec.local_data import mounts_of


def read_unlisted(
    engine: Engine,
    module: str,
    stacks: Collection[str],
    keep: Collection[str],
    keep_previous: Collection[str] = (),
    unasked: Document | None = None,
) -> Json:
    """Return the options of a module that remove the objects of these stacks, except for those whose name is in `keep`.

    The services of the stacks change before their other objects are removed, and then no longer use them.
    The stacks in `keep_previous` also keep what a rollback of their services needs. Those in `unasked` have no `prune`, so the planner
    judges each removal. Each of them has its `definer`, and the `inactive` services, which only a profile leaves out.
    """
    objects = list(_objects(engine, module, stacks))
    names = {name: stack for name, stack, _identity in objects}
    if module == "services":
        return {module: [_absent_service(name, names[name], unasked or {}) for name in sorted(names) if name not in keep]}
    kept = set(keep)
    if not kept.issuperset(names):
        needed = needed_for_rollback(engine.get("/services") or (), keep_previous)
        kept.update(name for name, _stack, identity in objects if identity in needed)
    entries = [{"name": name, "state": "absent"} for name in sorted(names) if name not in kept]
    services = sorted(name for name, _stack, _identity in _objects(engine, "services", stacks))
    return {module: entries, "services_updated_earlier": services}


def _absent_service(name: str, stack: str, unasked: Document) -> Json:
    entry = {"name": name, "state": "absent", "stack": stack}
    if stack not in unasked:
        return entry
    return {**entry, "_unasked": BY_PROFILE if name in unasked[stack]["inactive"] else unasked[stack]["definer"]}


def removable_last(engine: Engine, pruned: Collection[Json]) -> list[str]:
    """Return the services among these that have no port, mount or alias which another service can need."""
    names = {entry["name"] for entry in pruned if entry.get("_unasked")}
    removable = []
    for service in engine.get("/services") if names else ():
        spec = service["Spec"]
        aliases = [alias for network in dig(spec, ("TaskTemplate", "Networks")) or () for alias in network.get("Aliases") or ()]
        has_aliases = any(not spec["Name"].endswith(f"_{alias}") for alias in aliases)
        if spec["Name"] in names and not (dig(spec, ("EndpointSpec", "Ports")) or mounts_of(spec) or has_aliases):
            removable.append(spec["Name"])
    return removable


def _objects(engine: Engine, kind: str, stacks: Collection[str]) -> Iterator[tuple[str, str, str]]:
    """Yield the names of the networks, services, secrets or configs of these stacks, each with its stack and ID. None without a swarm."""
    if not (engine.get("/info").get("Swarm") or {}).get("ControlAvailable"):
        return
    for document in engine.get(f"/{kind}") or ():
        spec: Mapping[str, Any] = document if kind == "networks" else document["Spec"]
        labels = spec.get("Labels") or {}
        if labels.get(STACK_LABEL) in stacks and not is_record(document):
            yield str(labels.get(NAME_LABEL) or spec["Name"]), str(labels[STACK_LABEL]), document.get("ID") or document["Id"]
