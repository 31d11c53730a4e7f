# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of a network that decide what works for its containers."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from ..._base.core.table import Document, Json, dig


class Traits(NamedTuple):
    driver: str
    internal: bool = False
    enable_ipv6: bool = False
    has_parent: bool = True
    config_from: str = ""
    ingress: bool = False
    attachable: bool = False


ON_PARENT = ("macvlan", "ipvlan")
"""These drivers put a container on a parent interface. They are its gateway, and bind no port."""
PREDEFINED_TRAITS = {"bridge": Traits("bridge"), "host": Traits("host"), "none": Traits("null")}


def traits_of(network: Document) -> Traits:
    """Return the traits of a network of the Engine. An overlay network has no driver until Docker has allocated it."""
    return Traits(
        network.get("Driver") or "overlay",
        bool(network.get("Internal")),
        bool(network.get("EnableIPv6")),
        has_parent=bool(dig(network, ("Options", "parent"))),
        config_from=dig(network, ("ConfigFrom", "Network")) or "",
        ingress=bool(network.get("Ingress")),
        attachable=bool(network.get("Attachable")),
    )


def with_config(network: Traits, known: Mapping[str, Traits]) -> Traits:
    """Return the traits with those of the config-only network. One that is not `known` counts as one with a parent."""
    if not network.config_from:
        return network
    config = known.get(network.config_from, network._replace(has_parent=True))
    return network._replace(enable_ipv6=config.enable_ipv6, has_parent=config.has_parent)


def with_planned(found: Mapping[str, Traits], planned: Mapping[str, Document]) -> dict[str, Traits]:
    """Return the traits of the networks after an earlier task. `planned` has the options that their entries set, by name."""
    changed = {name: found.get(name, Traits("overlay", has_parent=False))._replace(**options) for name, options in planned.items()}
    return {**found, **changed}


def planned_traits(entries: Iterable[Document]) -> dict[str, Document]:
    """Return the argument of `with_planned` for entries of networks."""
    planned: dict[str, Document] = {}
    for entry in entries:
        options = {option: entry[option] for option in Traits._fields if entry.get(option) is not None}
        if dig(entry, ("driver_opts", "parent")):
            options["has_parent"] = True
        planned[str(entry["name"])] = options
    return planned


def networks_of(spec: Document) -> list[Json]:
    """Return the networks in the spec of a service, from the current or the deprecated field."""
    return list((spec.get("TaskTemplate") or {}).get("Networks") or spec.get("Networks") or ())
