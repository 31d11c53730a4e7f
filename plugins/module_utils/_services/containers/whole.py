# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Containers that an entry defines as a whole."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace

from ..._base.core.commands import Commands, WriteFile
from ..._base.core.formats import write_json
from ..._base.core.item import Item
from ..._base.core.plan import Problem, Step
from ..._base.core.records import Entry
from ..._base.core.table import Document, Json, differences, merged, read
from ..._base.core.wording import list_names
from ..spec import container_owners
from ..spec.takeover import DEFINED_BY, Definer, shortened, takeover_problems
from .model import CONTAINER
from .spec import NEW, comparable_values

OF_ENTRIES: Mapping[str, Json] = {"mounts": {"read_only": False}, "networks": {"aliases": ()}}
"""The defaults inside of lists. Docker fills in other options, such as the address, so these stay as they are."""


def _earlier(container: Item, taken_over: Document | None) -> Definer:
    return container_owners.container_definer(container.name, container.id, container.document["Config"].get("Labels"), taken_over)


@dataclass(frozen=True)
class Whole:
    """The fields are those of `RequestedServices`. Another list connects the `attached` containers to their networks."""

    consents: Collection[str] = ()
    defined_by: Mapping[str, str] = field(default_factory=dict)
    attached: Collection[str] = ()

    def entry(self, entry: Item, old: Item | None, taken_over: Document | None) -> tuple[Item, list[Problem]]:
        """Return an entry with the defaults that the `old` container lacks, and the refusal to remove what it has never defined."""
        definer = Definer.parse(self.defined_by.get(entry.name))
        consents = entry.name in self.consents
        if not (definer.kind or consents) or entry.state == "absent" or "image" not in entry.values:
            return entry, []
        earlier = _earlier(old, taken_over) if old else Definer()
        owning = definer.after(earlier) if definer.owner else earlier
        if owning.owner:
            entry = replace(entry, document={"Labels": {DEFINED_BY: owning.label}})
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
        if consents or definer.owns(earlier):
            losses = []
        return replace(entry, values=values), takeover_problems(entry.where, "container", definer, earlier, losses)

    def takeover(self, kept: Iterable[Item], taken_over: Document | None) -> tuple[list[Step], Document | None]:
        """Return the step that records the new owners of the containers which are not recreated, and the records after it."""
        new = {}
        for container in kept:
            earlier = _earlier(container, taken_over)
            definer = Definer.parse(self.defined_by.get(container.name)).after(earlier)
            if definer.owner and not definer.owns(earlier):
                new[container.name] = {"id": container.id, "defined_by": definer.label}
        if not new or taken_over is None:
            return [], taken_over
        records = {**taken_over, **new}
        path = container_owners.OWNERS_FILE
        write = Commands((WriteFile(path, write_json(container_owners.FORMAT, {"containers": records})),))
        subject = f"container{'s' if len(new) > 1 else ''} {list_names(sorted(new))}"
        return [Step("record", path, f"take over {subject} without a change", write)], records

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
