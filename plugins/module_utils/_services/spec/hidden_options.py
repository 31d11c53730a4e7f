# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of a service or a container that have a secret.

A label names each of them, because a later run no longer knows the secret: a rollback, or the run that removes it. The label stays,
and has nothing of the value.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from ..._base.core import table
from ..._base.core.item import OUR_LABELS
from ..._base.core.sensitive import FREE_TEXTS, as_sensitive, is_sensitive, marked
from ..._base.core.table import Document, Json, Path, Row, Table

PREFIX = OUR_LABELS + "hidden."


def with_hidden_options(rows: Table, labels_path: Path) -> Table:
    """Return the rows, which read and write these labels at `labels_path`."""
    return tuple(_hiding(row, labels_path) if row.option in FREE_TEXTS else row for row in rows)


def _hiding(row: Row, labels_path: Path) -> Row:
    label = PREFIX + row.option

    def parse(written: Any) -> Any:
        return marked(row.kind.parse(written))

    def get(document: Document) -> Any:
        value = marked(table.get(row, document))
        labels = table.dig(document, labels_path) or {}
        if isinstance(value, Mapping):
            hidden = {name: as_sensitive(text) for name, text in value.items() if f"{label}.{name}" in labels}
            return {**value, **hidden}
        return as_sensitive(value) if label in labels else value

    def put(document: Json, value: Any) -> None:
        for place, text in (*places(get(document)), *places(value)):
            if is_sensitive(text):
                table.nested(document, labels_path)[place] = "true"
        table.put(row, document, value)

    def places(value: Any) -> list[tuple[str, Any]]:
        if isinstance(value, Mapping):
            return [(f"{label}.{name}", text) for name, text in value.items()]
        return [(label, value)]

    def merge(requested: Any, found: Any) -> Any:
        return _inherited(row.kind.merge(requested, found), found)

    return replace(row, kind=replace(row.kind, parse=parse, merge=merge), get=get, put=put)


def _inherited(value: Any, replaced: Any) -> Any:
    """Mark a value that replaces a secret, such as the earlier password in a rollback."""
    if isinstance(value, Mapping):
        return {name: _inherited(text, (replaced or {}).get(name)) for name, text in value.items()}
    return as_sensitive(value) if is_sensitive(replaced) else value
