# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Stacks: the labels of `docker stack deploy`, and the changes that need the name of the stack."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from .item import STACK_LABEL, Item, of_ours, of_users
from .plan import Problem
from .table import Difference, Json, Kind, Row, dig
from .values import labels

PREFIX = "com.docker.stack."
IMAGE_LABEL = PREFIX + "image"


def stack_of(document: Mapping[str, Any]) -> str:
    """Return the stack of a service, or ""."""
    return str((dig(document, ("Spec", "Labels")) or {}).get(STACK_LABEL) or "")


def _kept(requested: Mapping[str, str], found: Mapping[str, str]) -> dict[str, str]:
    """Return the stack's labels that the user does not set."""
    return {name: value for name, value in found.items() if name.startswith(PREFIX) and name not in requested}


def _same(requested: Mapping[str, str], found: Any) -> bool:
    """Compare labels. That with the image only repeats `image`, and `docker service update --image` leaves it."""
    return {**_merged(requested, found), IMAGE_LABEL: ""} == {**(found or {}), IMAGE_LABEL: ""}


def _merged(requested: Mapping[str, str], found: Any) -> dict[str, str]:
    return {**_kept(requested, found or {}), **requested}


STACK_LABELS = Kind("dict", labels, dict, labels, same=_same, merge=_merged)


def labels_row(option: str, path: str) -> Row:
    """Return the row for labels that can include a stack's, at `path` in the Engine's JSON."""
    *parents, name = path.split("/")

    def get(document: Mapping[str, Any]) -> dict[str, str]:
        return of_users(labels(dig(document, path.split("/")) or {}))

    def put(document: Json, value: Mapping[str, str]) -> None:
        level = document
        for parent in parents:
            level = level.setdefault(parent, {})
        current = level.get(name) or {}
        level[name] = {**_merged(value, current), **of_ours(current)}

    return Row(option, path, STACK_LABELS, get=get, put=put)


def _defined_stack(item: Item) -> str:
    """Return the stack whose compose file has this entry, or ""."""
    return str((item.values.get("labels") or {}).get(STACK_LABEL) or "")


def stack_problems(item: Item, current: Item | None, stack: str, changes: Sequence[Difference]) -> list[Problem]:
    """Return the problems of an entry for a stack's service. `stack` is the entry's own, or "".

    To remove the service, to recreate it or to change its image, the entry must name the stack: the compose file also defines these, and
    the service could have the same name by accident. Entries with the label of the stack come from its compose file.
    """
    actual = stack_of(current.document) if current else ""
    defined = _defined_stack(item)
    if defined:
        reason = f"the service exists and belongs to {f'stack {actual}' if actual else 'no stack'}, not to {defined}"
        return [Problem(item.where, reason, "use another name")] if current and actual != defined else []
    if stack and current is None and item.state == "present":
        return [Problem(item.where, f"stack {stack} has no service {item.name}", "deploy the stack first, or remove `stack`")]
    if current is not None and stack and actual != stack:
        reason = f"the service belongs to stack {actual}" if actual else "the service belongs to no stack"
        fix = f"set `stack: {actual}`, or remove `stack` from the entry" if actual else "remove `stack` from the entry"
        return [Problem(item.where, f"{reason}, not to {stack}", fix)]
    if not actual or stack:
        return []
    change = "remove it" if item.state == "absent" else next((f"change its {diff.option}" for diff in changes if _owned_by_stack(diff)), "")
    if not change:
        return []
    return [
        Problem(
            item.where,
            f"the service belongs to stack {actual}, and this entry would {change}",
            f"change the compose file of the stack, use another name, or set `stack: {actual}` to allow it",
        )
    ]


def _owned_by_stack(change: Difference) -> bool:
    return change.option == "image" or not change.mutable
