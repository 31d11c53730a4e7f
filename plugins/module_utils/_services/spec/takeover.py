# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An entry with an image defines the whole service or container. Only the owner that has defined it removes a setting without consent."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace

from ..._base.core.item import OUR_LABELS
from ..._base.core.plan import MEND_INVENTORY, Problem
from ..._base.core.private import HIDDEN
from ..._base.core.table import Difference, Json, nested

DEFINED_BY = OUR_LABELS + "defined-by"
INVENTORY = "inventory"
"""One owner. The others have names such as "role blog" and "file site.yml"."""
ENTRY, STACK, PART = "entry", "stack", "part of stack"
"""What can define an object. A stack with `prune: false` is a part, since it can share its name."""
INCOMPLETE = "incomplete inventory"
"""Any entry or stack of a run that may not remove. No consent counts for it."""
COPY = "copy in "
"""The controller puts this before an owner if the inventory has an entry of the same name. No object stores it."""
_OF_INVENTORY = {ENTRY: INVENTORY, STACK: STACK, PART: PART}
"""The labels of the inventory, by their kind. Those of other owners are KIND:OWNER."""
_CONSENT = "consenting "
_IDENTITIES = {"publish": "published_port", "mounts": "target", "networks": "name"}
"""Clients or data depend on each entry of these lists, so another one does not replace it."""
_ONE_VALUE = ("command", "args", "healthcheck.test")
"""Lists whose words are no entries of their own."""


@dataclass(frozen=True)
class Definer:
    """The entry or the stack that defines an object. One from `-e` or from the task of a module has no `owner`."""

    kind: str = ""
    owner: str = ""
    consents: bool = field(default=False, compare=False)
    """Whether a stack may remove any setting. Each of its services is exact, so that cannot be the consent."""
    is_copy: bool = field(default=False, compare=False)

    @classmethod
    def parse(cls, text: str | None) -> Definer:
        """Read a `label` or an `option`."""
        text = text or ""
        label = text.removeprefix(_CONSENT)
        for kind, of_inventory in _OF_INVENTORY.items():
            if label == of_inventory:
                return cls(kind, INVENTORY, label != text)
        kind, _colon, owner = label.partition(":")
        return cls(kind, owner.removeprefix(COPY), label != text, owner.startswith(COPY))

    @property
    def label(self) -> str:
        """The text that an object stores."""
        return _OF_INVENTORY[self.kind] if self.owner == INVENTORY else f"{self.kind}:{self.owner}"

    @property
    def option(self) -> str:
        """The text that a module gets."""
        return _CONSENT + self.label if self.consents else self.label

    @property
    def is_stack(self) -> bool:
        """Whether Compose files define the object."""
        return self.kind in (STACK, PART)

    def owns(self, earlier: Definer) -> bool:
        """Return whether this is the `earlier` definer of an object. `prune: false` does not change that."""
        return bool(self.owner) and self.owner == earlier.owner and self.is_stack == earlier.is_stack

    def after(self, earlier: Definer) -> Definer:
        """Return who defines an object after this run. An entry that is still in the inventory has not moved."""
        return earlier if self.is_copy and earlier.owner == INVENTORY else self

    def __str__(self) -> str:
        noun = "stack" if self.is_stack else "entry"
        return f"{noun} in the {self.owner}" if self.owner else f"{noun} without an owner"


def shortened(changes: Sequence[Difference]) -> list[Difference]:
    """Return the changes that take a key from a dictionary, or an entry from a list."""
    return [change for change in changes if change.option not in _ONE_VALUE and _loses(change)]


def _loses(change: Difference) -> bool:
    if isinstance(change.found, Mapping):
        return bool(set(change.found).difference(change.requested or ()))
    if not isinstance(change.found, list):
        return False
    requested = change.requested or ()
    if key := _IDENTITIES.get(change.option):
        named = {entry[key] for entry in change.found if entry.get(key)}
        if not named.issubset(entry.get(key) for entry in requested):
            return True
    return len(change.found) > len(requested)


def _lost_part(loss: Difference) -> Difference:
    """Return a loss without the keys and the entries that stay."""
    found, requested = loss.found, loss.requested or ()
    if isinstance(found, Mapping):
        part = {key: value for key, value in found.items() if key not in requested}
        return replace(loss, found=part, requested={}) if part else loss
    if not isinstance(found, list) or loss.option in _ONE_VALUE:
        return loss
    gone = [entry for entry in found if not any(_keeps(loss.option, other, entry) for other in requested)]
    return replace(loss, found=gone, requested=[]) if gone else loss


def _keeps(option: str, requested: object, found: object) -> bool:
    """Return whether an entry of a list stands for a current one, with all of its options."""
    key = _IDENTITIES.get(option)
    if key and isinstance(requested, Mapping) and isinstance(found, Mapping):
        return requested.get(key) == found.get(key) and all(requested.get(name) for name, value in found.items() if value)
    return requested == found


def takeover_problems(where: str, noun: str, definer: Definer, earlier: Definer, losses: Sequence[Difference]) -> list[Problem]:
    """Return the refusal of an entry or a stack that would remove something from the object of an `earlier` one."""
    if not losses:
        return []
    parts = [_lost_part(loss) for loss in losses]
    effect = f"would remove settings of this {noun}: {', '.join(part.change for part in parts)}"
    if definer.kind == INCOMPLETE:
        return [Problem(where, f"the run {effect}", MEND_INVENTORY)]
    history = f"The {earlier} owns the {noun}" if earlier.owner else f"The {noun} has no owner yet"
    reason = f"the {definer} {effect}. {history}"
    duration = " for one run" if definer.owner else ""
    if definer.is_stack:
        fix = (
            "To keep the settings, add them to the Compose file. "
            f"To remove them, set `prune_settings: true` in the entry of the stack{duration}"
        )
        return [Problem(where, reason, fix)]
    options: Json = {}
    for part in parts:
        *parents, name = part.option.split(".")
        nested(options, parents)[name] = part.found
    lines = ", ".join(f"`{name}: {json.dumps(value)}`" for name, value in options.items())
    hidden = f" (`docker {noun} inspect` shows the hidden values)" if HIDDEN in lines else ""
    fix = (
        f"To keep the settings, add {lines} to the entry{hidden}. To remove them, set `exact: true`{duration}. "
        "To change only the options that the entry names, set `exact: false`"
    )
    return [Problem(where, reason, fix)]


def current_definer(label: str | None, takeovers: Sequence[Sequence[str]]) -> Definer:
    """Return who has defined a service. Each of its `takeovers` has the label that it found, and the new one. The newest is last.

    A takeover counts only while the service has the label that it found.
    """
    for found, new in reversed(takeovers):
        if found == (label or ""):
            return Definer.parse(new)
    return Definer.parse(label)
