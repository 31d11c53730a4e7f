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
from ..._base.core.image_name import ImageName
from ..._base.core.item import OUR_LABELS
from ..._base.core.private import hide
from ..._base.core.sensitive import (
    FREE_TEXTS,
    HOSTS,
    KNOWN,
    LISTS,
    NAMES,
    as_sensitive,
    has_rare_secret,
    is_sensitive,
    marked,
    suspect,
    texts_in,
)
from ..._base.core.table import Document, Json, Path, Row, Table

PREFIX = OUR_LABELS + "hidden."
WHOLE = "true"
"""The value of a label. That of a mapping or of a list of entries has the names of the fields instead, such as "source,target"."""


def with_hidden_options(rows: Table, labels_path: Path) -> Table:
    """Return the rows, which read and write these labels at `labels_path`."""
    return tuple(_hiding(row, labels_path) if row.option in FREE_TEXTS else _labeling(row, labels_path) for row in rows)


def _labeling(row: Row, labels_path: Path) -> Row:
    """Return a row whose value the roles can need, such as the image. It stays as it is until it leaves the module."""
    if row.kind.type in ("bool", "int", "float") or row.option in NAMES:
        return row
    label = PREFIX + row.option
    label_path = (*labels_path, label)

    def get(document: Document) -> Any:
        value = table.get(row, document)
        if labeled := table.dig(document, label_path):
            fields = _fields(row, value)
            for name in labeled.split(","):
                suspect(fields.get(name, ()))
        return value

    def put(document: Json, value: Any) -> None:
        table.put(row, document, value)
        names = {name for name, texts in _fields(row, value).items() if has_rare_secret(texts)} if KNOWN else set()
        if names:
            labels = table.nested(document, labels_path)
            names.update(labels.get(label, "").split(","))
            labels[label] = ",".join(sorted(names - {""}))

    return replace(row, get=get, put=put)


def _fields(row: Row, value: Any) -> dict[str, list[str]]:
    """Return the texts that the output would show of a value, by their field."""
    if not value:
        return {}
    option = row.option.rpartition(".")[2]
    shown = hide({option: row.kind.show(value)})
    if option == "image":
        # messages leave out the digest
        return {WHOLE: [ImageName.parse(shown[option]).name]}
    entries = shown[option] if isinstance(shown[option], LISTS) else [shown[option]]
    if option == HOSTS or not all(isinstance(entry, Mapping) for entry in entries):
        return {WHOLE: list(texts_in(shown))}
    names = {name for entry in entries for name in entry}.difference(NAMES)
    return {name: list(texts_in([entry.get(name) for entry in entries])) for name in names}


def _as_in_errors(value: Any) -> list[str]:
    """Return what an error of a task can quote: the whole text, or a command line that stands in place of a program."""
    words = list(texts_in(value))
    return [" ".join(words), *(word for word in words if " " in word)]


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
        if label in labels:
            suspect(_as_in_errors(value))
            return as_sensitive(value)
        return value

    def put(document: Json, value: Any) -> None:
        for place, text in (*places(get(document)), *places(marked(value))):
            if is_sensitive(text):
                table.nested(document, labels_path)[place] = WHOLE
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
