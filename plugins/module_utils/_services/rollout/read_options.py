# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of the module `services`."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ..._base.core.context import ServicesContext
from ..._base.core.errors import InvalidOption, at
from ..._base.core.item import Item, parse_items
from ..._base.core.table import argument_spec
from ..._base.engine import client
from ..planner.exclusive import Reach
from ..planner.model import RequestedServices
from ..registries.logins import Logins
from ..registries.registry import credentials, registry_options
from ..releases.on_failure import POLICIES, with_on_failure
from ..spec.check import check_service
from ..spec.image_names import host
from ..spec.model import SERVICE


def failure_timeouts(items: Sequence[Item], entries: Sequence[Mapping[str, Any]]) -> dict[str, int | None]:
    """Return the option `failure_timeout` by service. Raises InvalidOption."""
    for item, entry in zip(items, entries):
        if (entry["failure_timeout"] or 0) < 0:
            raise InvalidOption(at(item.where, "failure_timeout"), "seconds, or 0 to wait until wait_timeout", entry["failure_timeout"])
    return {entry["name"]: entry["failure_timeout"] for entry in entries}


def requested_services(params: Mapping[str, Any], entries: Sequence[Mapping[str, Any]], check_mode: bool) -> RequestedServices:
    """Parse the options for the planner. Raises InvalidOption."""
    policies = {entry["name"]: entry["on_failure"] for entry in entries}
    items = tuple(with_on_failure(item, policies[item.name]) for item in parse_items(SERVICE, entries, "services"))
    for item in items:
        check_service(item)
    headers = credentials(params["registries"])
    planned = params["planned"] if check_mode else {}
    kinds = [kind for kind in ("networks", "secrets", "configs") if kind in planned]
    return RequestedServices(
        items,
        params["exclusive"],
        reach=Reach(params["exclusive_team"]),
        exact=frozenset(entry["name"] for entry in entries if entry["exact"] or entry["_defined_by"]),
        consents=frozenset(entry["name"] for entry in entries if entry["exact"]),
        defined_by={entry["name"]: entry["_defined_by"] for entry in entries if entry["_defined_by"]},
        unasked={entry["name"]: entry["_unasked"] for entry in entries if entry["_unasked"]},
        recreate=frozenset(entry["name"] for entry in entries if entry["recreate"]),
        stacks={entry["name"]: entry["stack"] for entry in entries if entry["stack"]},
        supersede=params["supersede_updates"],
        pins=ServicesContext.of(params).pins,
        volume_nodes=ServicesContext.of(params).volume_nodes,
        shared_volumes=ServicesContext.of(params).shared_volumes,
        container_databases=ServicesContext.of(params).container_databases,
        untested=frozenset(entry["name"] for entry in entries if entry["check_image"] is False),
        only_possible=params["only_possible"],
        wait_timeout=float(params["wait_timeout"]) if params["wait"] else None,
        timeout_name=ServicesContext.of(params).timeout_name,
        logins=Logins(headers, {host(registry["server"]) for registry in params["registries"] if registry["resend"]}),
        planned={kind: frozenset(planned[kind] or ()) for kind in kinds},
        newest={kind: {str(name): str(found) for name, found in (planned.get(f"newest_{kind}") or {}).items()} for kind in kinds},
        planned_encryption=planned.get("_encrypted") or {},
        planned_traits=planned.get("_traits") or {},
        judged_together=ServicesContext.of(params).judged_together,
        follows_unknown_tasks=check_mode and client.OPEN_ENGINE not in params,
        rolls_back=any(entry["_earlier_release"] for entry in entries),
        needs_contents=any(entry["_earlier_release"] for entry in entries),
    )


def options() -> dict[str, Any]:
    """Return the argument spec of the module."""
    names = {"type": "list", "elements": "str", "default": []}
    suboptions: dict[str, Any] = {
        **client.named_item(),
        "exact": {"type": "bool"},
        "recreate": {"type": "bool", "default": False},
        "stack": {"type": "str"},
        "force": {"type": "bool", "default": False},
        "on_failure": {"type": "str", "choices": POLICIES, "default": "fail"},
        # an approved plan compares the options that have a default
        "failure_timeout": {"type": "int", "default": None},
        "check_image": {"type": "bool"},
        "_defined_by": {"type": "str"},
        "_unasked": {"type": "str"},
        "_deploy": {"type": "dict"},
        "_earlier_release": {"type": "bool"},
        **argument_spec(SERVICE),
    }
    return {
        **client.argument_spec(),
        **client.wait_option(),
        "services": {"type": "list", "elements": "dict", "required": True, "options": suboptions},
        "exclusive": {"type": "bool", "default": False},
        "allow_interruption": {"type": "bool"},
        "exclusive_team": {"type": "str"},
        "supersede_updates": {"type": "bool", "default": False},
        "registries": {"type": "list", "elements": "dict", "default": [], "options": registry_options()},
        "image_references": {"type": "dict", "default": {}},
        # names of secrets, not their contents
        "planned": {
            "type": "dict",
            "default": {},
            "options": {
                "networks": dict(names),
                "secrets": {**names, "no_log": False},
                "configs": dict(names),
                "newest_secrets": {"type": "dict", "default": {}, "no_log": False},
                "newest_configs": {"type": "dict", "default": {}},
                "_encrypted": {"type": "dict"},
                "_traits": {"type": "dict"},
            },
        },
        "wait": {"type": "bool", "default": True},
        "only_possible": {"type": "bool", "default": False},
        "logs": {"type": "bool"},
    }
