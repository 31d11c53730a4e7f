# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An entry with an image defines the whole service or container, and removes nothing without consent.

The one exception is the entry of the inventory, after it has taken over the object. A label says that it has.
"""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence

from ..._base.core.item import OUR_LABELS
from ..._base.core.plan import MEND_INVENTORY, Problem
from ..._base.core.private import HIDDEN
from ..._base.core.table import Difference, Json, nested

DEFINED_BY = OUR_LABELS + "defined-by"
INVENTORY, STACK, PART = OF_INVENTORY = ("inventory", "stack", "part of stack")
"""An entry and a stack of the inventory, and such a stack with `prune: false`, which shares its name. Only these are stored."""
OTHER_ENTRY, OTHER_STACK = "other entry", "other stack"
"""Those of a play, a role, a task or `-e`."""
INCOMPLETE = "incomplete inventory"
"""Any entry or stack of a run that may not remove. No consent counts for it."""
_IDENTITIES = {"publish": "published_port", "mounts": "target", "networks": "name"}
"""Clients or data depend on each entry of these lists, so another one does not replace it."""
_ONE_VALUE = ("command", "args", "healthcheck.test")
"""Lists whose words are no entries of their own."""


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


def lost_settings(losses: Sequence[Difference]) -> str:
    """Return what a run would remove, in the words of a plan: "env (RELEASE removed), labels (backup removed)"."""
    return ", ".join(loss.change for loss in losses)


def takeover_problems(where: str, noun: str, definer: str, losses: Sequence[Difference]) -> list[Problem]:
    """Return the refusal of an entry that would remove something, with the options to paste into it."""
    if not losses:
        return []
    if definer == INCOMPLETE:
        return [Problem(where, f"the run would remove settings from its {lost_settings(losses)}", MEND_INVENTORY)]
    options: Json = {}
    for loss in losses:
        *parents, name = loss.option.split(".")
        nested(options, parents)[name] = loss.found
    lines = ", ".join(f"`{name}: {json.dumps(value)}`" for name, value in options.items())
    hidden = f" (`docker {noun} inspect` shows the hidden values)" if HIDDEN in lines else ""
    cause, duration = f"defines the whole {noun} for the first time", " for one run"
    if definer != INVENTORY:
        cause, duration = f"defines the whole {noun}, is not that of the inventory", ""
    reason = f"this entry {cause}, and would remove settings from its {', '.join(options)}"
    fix = (
        f"To keep them, put {lines} into the entry{hidden}. To remove them, set `exact: true`{duration}. "
        "To change only the options that the entry names, set `exact: false`"
    )
    return [Problem(where, reason, fix)]
