# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The spec of a service in the calls that create and update it, and the service as it will be."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.image_name import ImageName
from ..._base.core.item import Item, of_ours, owner_label
from ..._base.core.table import Difference, Json, differences, read, write
from ..._networks.definitions.access import TEAM_LABEL
from .local_data import HOLD_LABEL, PINNED_LABEL
from .model import SERVICE, with_defaults

WITHOUT_DEFAULT = ("init", "limits.swap", "limits.memory_swappiness")
"""Options for which the node decides if they are not set."""


def service_spec(item: Item, exact: bool = False) -> Json:
    """Return the body of POST /services/create: the requested options, and the label of this collection.

    If the entry is `exact`, the body has the same empty sections as that of `docker stack deploy`. Docker replaces tasks whose spec has
    a section more or less, although it is empty (swarmkit: IsTaskDirty).
    """
    template: Json = {"ContainerSpec": {}}
    if exact:
        template = {"ContainerSpec": {"Privileges": {}}, "Resources": {}, "Placement": {}}
    base: Json = {"Name": item.name, "Labels": owner_label(item.values.get("labels")), "EndpointSpec": {"Mode": "vip"}}
    base.update(TaskTemplate=template, Mode={"Replicated": {}})
    spec: Json = write(SERVICE, item.values, {"Spec": base})["Spec"]
    return spec


def has_placement(spec: Mapping[str, Any]) -> bool:
    return spec["TaskTemplate"].get("Placement") is not None


def with_placement(spec: Mapping[str, Any]) -> Json:
    """Return the spec with the section Placement, which can be empty. Adding it replaces no task.

    A service must never lose it, not even in a rollback: if a task differs from its service only by having one, dockerd panics on each
    leader (swarmkit: nodeMatches, Engine 26.1).
    """
    return {**spec, "TaskTemplate": {**spec["TaskTemplate"], "Placement": spec["TaskTemplate"].get("Placement") or {}}}


def all_options(item: Item) -> dict[str, Any]:
    """Return the options of an exact entry, with the defaults of those that are not set.

    `placement.platforms` stays unmanaged: clients that resolve the digest of an image add its platforms.
    """
    values = {option: value for option, value in predicted_service(item).values.items() if value is not None or option in WITHOUT_DEFAULT}
    if "placement.platforms" not in item.values:
        del values["placement.platforms"]
    return values


def exact_spec(item: Item, current: Item) -> Json:
    """Return the body of an update with an exact entry: a new spec, with what clients and this collection have added to the current one."""
    spec, before = service_spec(item, exact=True), current.document["Spec"]
    template, old = spec["TaskTemplate"], before["TaskTemplate"]
    ours = of_ours(before.get("Labels") or {})
    spec["Labels"].update({name: value for name, value in ours.items() if name not in (TEAM_LABEL, PINNED_LABEL)})
    template["ForceUpdate"] = old.get("ForceUpdate") or 0
    image = {"image": item.values["image"]} if "image" in item.values else {}
    if not differences(SERVICE, image, current.values):
        template["ContainerSpec"]["Image"] = old["ContainerSpec"]["Image"]
        platforms = (old.get("Placement") or {}).get("Platforms")
        if platforms:
            template["Placement"] = {"Platforms": platforms, **template["Placement"]}
    if any(not port.published for port in item.values.get("publish") or ()):
        # a port that the swarm has chosen stays
        changes = differences(SERVICE, {"publish": item.values["publish"]}, current.values)
        spec["EndpointSpec"]["Ports"] = updated_spec(item, current, changes)["EndpointSpec"]["Ports"]
    if HOLD_LABEL in ours:
        # the operation finds its constraints by their exact text
        template["Placement"]["Constraints"] = (old.get("Placement") or {}).get("Constraints") or []
    return spec


def without_old_platforms(item: Item, current: Item) -> Item:
    """Return the current service without the platforms of its image, if the entry has another image.

    Clients that resolve the digest of an image add its platforms to the service. Docker would run the new image only on these.
    """
    requested = {"image": item.values.get("image", current.values["image"])}
    resolved = ImageName.parse(str(current.values["image"])).digest and current.values["placement.platforms"]
    if not resolved or "placement.platforms" in item.values or not differences(SERVICE, requested, current.values):
        return current
    platforms: dict[str, Any] = {"placement.platforms": ()}
    return replace(current, values={**current.values, **platforms}, document=write(SERVICE, platforms, current.document))


def updated_spec(item: Item, current: Item, changes: Sequence[Difference]) -> Json:
    """Return the whole spec of an existing service with the changes."""
    spec: Json = write(SERVICE, {change.option: item.values[change.option] for change in changes}, current.document)["Spec"]
    return spec


def predicted_service(item: Item) -> Item:
    """Return a new service as it will be."""
    return service_from_spec(item.name, service_spec(item))


def service_from_spec(name: str, spec: Json) -> Item:
    """Return a service as the Engine will return it after it was created with this spec."""
    document = {"Spec": spec}
    return Item(name, with_defaults(read(SERVICE, document)), id=f"(new service {name})", document=document)
