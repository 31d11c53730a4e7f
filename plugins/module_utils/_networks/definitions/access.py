# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Who may use a network: the teams and stacks that its entry lists.

Docker cannot change the labels of a network. So the lists stay in the inventory, and a change of them never recreates a network.
"""

from __future__ import annotations

import re
from typing import Any

from ..._base.core.item import OUR_LABELS
from ..._base.core.table import Json, Kind, Row, Table, Unfit, nested
from ..._base.core.values import WORDS, text, words

TEAM_LABEL = OUR_LABELS + "team"
_TEAM = re.compile(r"[A-Za-z0-9][A-Za-z0-9_.-]*")
_VALID = "a name of letters, digits, _, . and -"


def _team(value: Any) -> str:
    if text(value) and not _TEAM.fullmatch(text(value)):
        raise ValueError(_VALID)
    return text(value)


def _names(value: Any) -> tuple[str, ...]:
    for index, name in enumerate(words(value)):
        if not _TEAM.fullmatch(name):
            raise Unfit(_VALID, f"[{index}]", name)
    return tuple(words(value))


TEAM = Kind("str", _team)
_NAMES = Kind("list", _names, WORDS.show, elements="str")
ACCESS: Table = (Row("allowed_teams", "", _NAMES), Row("allowed_stacks", "", _NAMES))
"""Options of a network that are neither compared nor sent to the Engine."""


def team_row(labels: str) -> Row:
    """Return the option `team`, which is stored in the labels at this path of the Engine's JSON. An empty value removes the label."""

    def put(document: Json, value: str) -> None:
        found = nested(document, labels.split("/"))
        found.pop(TEAM_LABEL, None)
        if value:
            found[TEAM_LABEL] = value

    return Row("team", f"{labels}/{TEAM_LABEL}", TEAM, absent="", put=put)
