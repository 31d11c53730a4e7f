# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The steps that create and remove networks."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.item import Item, owner_label
from ..._base.core.plan import Call, Step
from ..._base.core.table import Json, merged, read, write
from .model import NETWORK, parent_of, requested_driver
from .subnets import Pool


def network_body(item: Item, **extra: Any) -> Json:
    """Return the body of POST /networks/create: the requested options, the driver, and the label of this collection.

    The Engine allows no labels together with ConfigFrom, and no driver and scope together with ConfigOnly.
    """
    body: Json = {"Name": item.name, "CheckDuplicate": True}
    if not item.values.get("config_only"):
        body["Driver"] = requested_driver(item)
    if not item.values.get("config_from"):
        body["Labels"] = owner_label(item.values.get("labels"))
    return write(NETWORK, item.values, {**body, **extra})


def predicted_network(item: Item) -> Item:
    """Return the network after its creation, except for what Docker allocates."""
    body = network_body(item)
    scope = "swarm" if body.get("Driver") == "overlay" else "local"
    values = merged(NETWORK, item.values, read(NETWORK, {"Scope": scope, **body}))
    return Item(item.name, values, id=f"(new network {item.name})", document=body)


def describe_network(item: Item) -> str:
    """Return a short description: "overlay network backend 10.20.1.0/24, encrypted, attachable"."""
    values = item.values
    kind = "config-only" if values.get("config_only") else requested_driver(item)
    parts = [f"{kind} network {item.name} {_describe_addresses(item)}"]
    if parent_of(item):
        parts.append(f"parent {parent_of(item)}")
    parts += [trait for trait in ("encrypted", "attachable", "internal") if values.get(trait)]
    if values.get("mtu"):
        parts.append(f"MTU {values['mtu']}")
    return ", ".join(parts)


def _describe_addresses(item: Item) -> str:
    if item.values.get("config_from"):
        return f"from config-only network {item.values['config_from']}"
    if item.values.get("subnets"):
        return " ".join(map(_describe_pool, item.values["subnets"]))
    if item.values.get("ipam_driver", "default") != "default":
        return f"with a subnet from the IPAM driver {item.values['ipam_driver']}"
    return "with a subnet from the default address pool"


def _describe_pool(pool: Pool) -> str:
    parts = []
    if pool.gateway:
        parts.append(f"gateway {pool.gateway}")
    if pool.ip_range:
        parts.append(f"range {pool.ip_range}")
    return f"{pool.subnet} ({', '.join(parts)})" if parts else pool.subnet


def create_step(item: Item, body: Json, awaits: str = "", old: Json | None = None) -> Step:
    """Return the step that creates a network. `old` is the body of the removed network that it replaces."""
    call = Call("POST", "/networks/create", body=body)
    restore = replace(call, body=old) if old else None
    return Step("create", f"network {item.name}", f"create {describe_network(item)}", call, awaits=awaits, restore=restore)


def remove_step(item: Item, awaits: str = "") -> Step:
    """Return the step that removes a network."""
    call = Call("DELETE", f"/networks/{item.id}")
    return Step("remove", f"network {item.name}", f"remove {describe_network(item)}", call, awaits=awaits, name=item.name)


def with_costs(steps: Sequence[Step], costs: Iterable[str]) -> list[Step]:
    """Add what a whole replacement costs to the impact of its first step."""
    texts = [cost.rstrip(".") for cost in costs]
    first = [replace(step, impact="; ".join(filter(None, (step.impact, *texts)))) for step in steps[:1]]
    return [*first, *steps[1:]]
