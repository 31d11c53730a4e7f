# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lists the objects of the swarm, each with who has created it and its team."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from ..._base.core.item import OUR_LABELS, STACK_LABEL, owned
from ..._base.core.table import Document, Json, dig
from ..._base.engine.client import Engine
from ..._base.engine.lock import NAME as LOCK
from ..._base.engine.releases import is_record
from ..._networks.definitions.access import TEAM_LABEL
from ..._networks.definitions.parallel import PARALLEL_LABEL
from ..._services.secrets.model import NAME_LABEL
from ..._services.spec.takeover import DEFINED_BY


def read_owners(engine: Engine, kinds: Sequence[str]) -> Iterator[Json]:
    """Yield the objects of kinds such as "services", without those that Docker or a run creates for its own use.

    `object` is the name in Docker, and `name` that in an inventory. An object has the `team` of a service that uses it.
    """
    services = engine.get("/services") or ()
    teams = _teams_of_used(services)
    for kind in kinds:
        query = {"filters": {"scope": ["swarm"]}} if kind == "networks" else None
        for document in services if kind == "services" else engine.get(f"/{kind}", query) or ():
            spec: Document = document.get("Spec") or document
            labels, name = spec.get("Labels") or {}, str(spec["Name"])
            if spec.get("Ingress") or PARALLEL_LABEL in labels or is_record(document) or (kind, name) == ("configs", LOCK):
                continue
            stack = labels.get(STACK_LABEL) or ""
            yield {
                "kind": kind.removesuffix("s"),
                "name": labels.get(NAME_LABEL) or name,
                "object": name,
                "stack": stack,
                "team": labels.get(TEAM_LABEL) or teams.get(document.get("ID") or document["Id"], ""),
                # the objects of a stack have no label of ownership, only our other ones
                "is_ours": any(label.startswith(OUR_LABELS) for label in labels) if stack else owned(labels),
                "of_inventory": DEFINED_BY in labels,
                "config_from": dig(spec, ("ConfigFrom", "Network")) or "",
            }


def _teams_of_used(services: Sequence[Document]) -> dict[str, str]:
    """Return the team of a service by the IDs of its networks, secrets and configs."""
    teams = {}
    for service in services:
        team, template = dig(service, ("Spec", "Labels", TEAM_LABEL)), service["Spec"]["TaskTemplate"]
        used = [network["Target"] for network in template.get("Networks") or ()]
        for kind in ("Secret", "Config"):
            used += [reference[f"{kind}ID"] for reference in dig(template, ("ContainerSpec", f"{kind}s")) or ()]
        if team:
            teams.update(dict.fromkeys(used, team))
    return teams
