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
from ..._base.engine.releases import ReleaseConfigs, is_record
from ..._networks.definitions.access import TEAM_LABEL
from ..._networks.definitions.parallel import PARALLEL_LABEL
from ..._services.secrets.model import NAME_LABEL
from ..._services.spec.takeover import DEFINED_BY, current_definer


def read_owners(engine: Engine, kinds: Sequence[str]) -> Iterator[Json]:
    """Yield the objects of kinds such as "services", without those that Docker or a run creates for its own use.

    `object` is the name in Docker, and `name` that in an inventory. An object has the `team` of a service that uses it, and
    the `owners` of all such services.
    """
    services = engine.get("/services") or ()
    taken_over = ReleaseConfigs(engine).taken_over if services else {}
    teams: dict[str, str] = {}
    owners: dict[str, set[str]] = {}
    for service in services:
        labels = service["Spec"].get("Labels") or {}
        if labels.get(TEAM_LABEL):
            teams.update(dict.fromkeys(_with_used(service), labels[TEAM_LABEL]))
        if owner := current_definer(labels.get(DEFINED_BY), taken_over.get(service["ID"], ())).owner:
            for identity in _with_used(service):
                owners.setdefault(identity, set()).add(owner)
    for kind in kinds:
        query = {"filters": {"scope": ["swarm"]}} if kind == "networks" else None
        for document in services if kind == "services" else engine.get(f"/{kind}", query) or ():
            spec: Document = document.get("Spec") or document
            labels, name = spec.get("Labels") or {}, str(spec["Name"])
            if spec.get("Ingress") or PARALLEL_LABEL in labels or is_record(document) or (kind, name) == ("configs", LOCK):
                continue
            stack = labels.get(STACK_LABEL) or ""
            identity = document.get("ID") or document["Id"]
            yield {
                "kind": kind.removesuffix("s"),
                "name": labels.get(NAME_LABEL) or name,
                "object": name,
                "stack": stack,
                "team": labels.get(TEAM_LABEL) or teams.get(identity, ""),
                # the objects of a stack have no label of ownership, only our other ones
                "is_ours": any(label.startswith(OUR_LABELS) for label in labels) if stack else owned(labels),
                "owners": sorted(owners.get(identity, ())),
                "config_from": dig(spec, ("ConfigFrom", "Network")) or "",
            }


def _with_used(service: Document) -> list[str]:
    """Return the IDs of a service, and of its networks, secrets and configs."""
    template = service["Spec"]["TaskTemplate"]
    used = [network["Target"] for network in template.get("Networks") or ()]
    for kind in ("Secret", "Config"):
        used += [reference[f"{kind}ID"] for reference in dig(template, ("ContainerSpec", f"{kind}s")) or ()]
    return [service["ID"], *used]
