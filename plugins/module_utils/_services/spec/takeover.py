# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An entry with an image defines the whole service or container. The first time that it does, it removes nothing without consent.

A label says who defines the object: the inventory, a play, or the files of a stack. A line that this one deletes needs no consent.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping, Sequence

from ..._base.core.item import OUR_LABELS
from ..._base.core.plan import Problem
from ..._base.core.private import HIDDEN
from ..._base.core.table import Difference, Json, nested

DEFINED_BY = OUR_LABELS + "defined-by"
INVENTORY, STACK = "inventory", "stack"
_ONE_VALUE = ("command", "args", "healthcheck.test")
"""Lists whose words are no entries of their own."""


def next_definer(definer: str, earlier: Iterable[str], consents: bool) -> str:
    """Return the label after an update. A play that only repeats an entry of the inventory does not take its object."""
    return INVENTORY if INVENTORY in earlier and not consents else definer


def shortened(changes: Sequence[Difference]) -> list[Difference]:
    """Return the changes that take a key from a dictionary, or leave a list with fewer entries."""
    return [change for change in changes if change.option not in _ONE_VALUE and _loses(change)]


def _loses(change: Difference) -> bool:
    if isinstance(change.found, Mapping):
        return bool(set(change.found).difference(change.requested or ()))
    return isinstance(change.found, list) and len(change.found) > len(change.requested or ())


def takeover_problems(where: str, noun: str, losses: Sequence[Difference]) -> list[Problem]:
    """Return the refusal of an entry that would remove something, with the options to paste into it."""
    if not losses:
        return []
    options: Json = {}
    for loss in losses:
        *parents, name = loss.option.split(".")
        nested(options, parents)[name] = loss.found
    lines = ", ".join(f"`{name}: {json.dumps(value)}`" for name, value in options.items())
    hidden = f" (`docker {noun} inspect` shows the hidden values)" if HIDDEN in lines else ""
    reason = f"this entry defines the whole {noun} for the first time, and would remove settings from its {', '.join(options)}"
    fix = (
        f"To keep them, put {lines} into the entry{hidden}. To remove them, set `exact: true` for one run. "
        "To change only the options that the entry names, set `exact: false`"
    )
    return [Problem(where, reason, fix)]
