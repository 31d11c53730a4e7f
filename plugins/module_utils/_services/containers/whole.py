# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Containers that an entry defines as a whole. Docker cannot change a label, so only a new container says that the inventory defines it."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field, replace

from ..._base.core.item import Item
from ..._base.core.plan import Problem
from ..._base.core.records import Entry
from ..._base.core.table import Json, differences, merged, read
from ..spec.takeover import DEFINED_BY, INVENTORY, shortened, takeover_problems
from .model import CONTAINER
from .spec import NEW, comparable_values

OF_ENTRIES: Mapping[str, Json] = {"mounts": {"read_only": False}, "networks": {"aliases": ()}}
"""The defaults inside of lists. Docker fills in other options, such as the address, so these stay as they are."""


@dataclass(frozen=True)
class Whole:
    """The fields are those of `RequestedServices`. Another list connects the `attached` containers to their networks."""

    consents: Collection[str] = ()
    defined_by: Mapping[str, str] = field(default_factory=dict)
    attached: Collection[str] = ()

    def entry(self, entry: Item, old: Item | None) -> tuple[Item, list[Problem]]:
        """Return an entry with the defaults that the `old` container lacks, and the refusal to remove what it has never defined."""
        definer, consents = self.defined_by.get(entry.name, ""), entry.name in self.consents
        if not (definer or consents) or entry.state == "absent" or "image" not in entry.values:
            return entry, []
        earlier = (old.document["Config"].get("Labels") or {}).get(DEFINED_BY) if old else None
        if INVENTORY in (definer, earlier):
            entry = replace(entry, document={"Labels": {DEFINED_BY: INVENTORY}})
        if old is None:
            return entry, []
        whole = self._all_options(entry, old)
        current = comparable_values(old.document, whole)
        changes = differences(CONTAINER, whole, current)
        omitted = {change.option for change in differences(CONTAINER, whole, merged(CONTAINER, entry.values, current))}
        values = {**entry.values, **{option: whole[option] for option in omitted}}
        # an empty list would also remove the entrypoint of the image
        if "command" in omitted:
            entry = replace(entry, document={**entry.document, "Entrypoint": None})
        losses = [change for change in changes if change.option in omitted or shortened([change])]
        problems = [] if consents or definer == earlier else takeover_problems(entry.where, "container", definer, losses)
        return replace(entry, values=values), problems

    def _all_options(self, entry: Item, old: Item) -> Json:
        defaults = read(CONTAINER, NEW)
        # Docker sets this on a host that cannot limit the swap
        if old.values["limits.swap"] == -1:
            del defaults["limits.swap"]
        # a container that was created without a network has got its others from an attachment, which can be in another play
        if entry.name in self.attached or old.document["HostConfig"].get("NetworkMode") in ("default", "bridge"):
            del defaults["networks"]
        values = {**defaults, **entry.values}
        for option in OF_ENTRIES.keys() & entry.values:
            values[option] = tuple(Entry({**OF_ENTRIES[option], **each}) for each in values[option])
        return values
