# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the name that a user has meant, for a hint in a message."""

from __future__ import annotations

import difflib
from bisect import bisect
from collections.abc import Iterable
from functools import lru_cache

ALL_COMPARED = 50
NEIGHBORS = 3


def similar_name(name: str, known: Iterable[str], cutoff: float = 0.6) -> str:
    """Return the most similar name, "" if none is similar.

    Each entry of a long list can have a mistake, and a comparison is slow. So of many names, only those that begin or end most like this
    one are compared.
    """
    names = frozenset(known)
    if len(names) > ALL_COMPARED:
        forward, backward = _orders(names)
        names = frozenset([*_around(name, forward), *(other[::-1] for other in _around(name[::-1], backward))])
    return next(iter(difflib.get_close_matches(name, names, 1, cutoff)), "")


def by_short_name(known: Iterable[str]) -> dict[str, str]:
    """Return the names by each form without the prefix of a stack. Of several, the first in the alphabet counts."""
    return {name[end + 1 :]: name for name in sorted(known, reverse=True) for end, sign in enumerate(name) if sign == "_"}


@lru_cache(maxsize=4)
def _orders(names: frozenset[str]) -> tuple[list[str], list[str]]:
    return sorted(names), sorted(name[::-1] for name in names)


def _around(name: str, ordered: list[str]) -> list[str]:
    place = bisect(ordered, name)
    return ordered[max(0, place - NEIGHBORS) : place + NEIGHBORS]
