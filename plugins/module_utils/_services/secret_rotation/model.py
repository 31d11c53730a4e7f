# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The input of the plan of secrets and configs, and its parts while it is built."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

from ..._base.core.item import Item
from ..._base.core.plan import Problem, Step
from ..secrets.model import (
    Family,
)
from ..secrets.use import by_object

UPDATED = "updated"
ENDED = "ended"
"""What a step waits for, with the names of services after a colon: they run with the new object, or their current updates have ended."""


@dataclass(frozen=True)
class Contents:
    """All secrets or all configs, and the services of the swarm (GET /services?status=true).

    `outdated` has the IDs of secrets without a digest whose content is not the requested one.
    """

    items: tuple[Item, ...] = ()
    services: tuple[Mapping[str, Any], ...] = ()
    outdated: frozenset[str] = frozenset()


@dataclass(frozen=True)
class RequestedContents:
    """The secrets or configs in the options of the module, and the contents by name.

    `salt` is for the digests of new objects. The objects of `without_digest` get no digest. The newest object of each name in `newer_than`
    must have a higher number (`force`). `updated_earlier` are services that an earlier task of the run updates or removes, in check mode.
    `updated_later` are services that a later task updates, with the new object and all other changes.
    The old objects of the names in `without_previous` do not stay for a rollback. With `whole_run`, the plan is only shown, and also has
    the removals that follow the later task. `vault_texts` has the encrypted files of secrets, which versions before 1.6.0 did not decrypt.
    """

    items: tuple[Item, ...]
    contents: Mapping[str, bytes] = field(default_factory=dict)
    salt: bytes = b""
    without_digest: frozenset[str] = frozenset()
    newer_than: Mapping[str, int] = field(default_factory=dict)
    exclusive: bool = False
    updated_earlier: frozenset[str] = frozenset()
    updated_later: frozenset[str] = frozenset()
    without_previous: frozenset[str] = frozenset()
    whole_run: bool = False
    vault_texts: Mapping[str, bytes] = field(default_factory=dict)


@dataclass(frozen=True)
class Move:
    """The update of a service that replaces objects (by ID) with newer ones (by name)."""

    service: str
    id: str
    successors: Mapping[str, str]

    def __str__(self) -> str:
        return f"POST /services/{self.id}/update"


@dataclass
class Draft:
    """The parts of the plan, while it is built. `replaced` has pairs of an old object and its successor, `names` all names in use.

    `lost` has the names of removed objects that services still use, by ID. `entries` has the requested names.
    """

    family: Family
    services: tuple[Mapping[str, Any], ...]
    updated_later: frozenset[str] = frozenset()
    outdated: frozenset[str] = frozenset()
    kept: list[Item] = field(default_factory=list)
    creations: list[Step] = field(default_factory=list)
    labels: list[Step] = field(default_factory=list)
    waits: list[Step] = field(default_factory=list)
    moves: list[Step] = field(default_factory=list)
    removals: list[Step] = field(default_factory=list)
    problems: list[Problem] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)
    replaced: list[tuple[Item, Item]] = field(default_factory=list)
    names: set[str] = field(default_factory=set)
    entries: set[str] = field(default_factory=set)
    lost: Mapping[str, str] = field(default_factory=dict)

    @cached_property
    def services_of(self) -> dict[str, list[Mapping[str, Any]]]:
        return by_object(self.services, self.family.noun)

    def named(self, item: Item) -> str:
        return f"{self.family.noun} {item.name}"


def services_text(names: Collection[str]) -> str:
    return f"service{'' if len(names) == 1 else 's'} {', '.join(sorted(names))}"
