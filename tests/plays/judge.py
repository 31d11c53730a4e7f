# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The records of the releases, and the differences from them that differences.yml does not list."""

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cache
from typing import NamedTuple

import yaml

from .catalog import HERE, load
from .observe import Record

RECORD = HERE / "record.yml"
HEADER = """# yamllint disable-file
# What the plays did with commit {}. `make plays RECORD=1` writes this file; never edit it.
---
"""
ROW_NAME = re.compile(r"\w+")
ROW_FIELD = re.compile(r", (\w+)[\w.]*=.*?(?=, [\w.]+=|$)")


def recorded_commit() -> str:
    """Return the commit of the last release."""
    return re.findall(r"with commit (\w+)", RECORD.read_text())[0]


@cache
def recorded() -> Mapping[str, Record]:
    """Return what each play did with the last release."""
    return yaml.load(RECORD.read_text(), yaml.CSafeLoader)


class _Dumper(yaml.SafeDumper):
    """Writes a short list in one line."""

    def represent_list(self, lines: list[str]) -> yaml.Node:
        return self.represent_sequence("tag:yaml.org,2002:seq", lines, flow_style=len(", ".join(lines)) < 160)


_Dumper.add_representer(list, _Dumper.represent_list)


def store(commit: str, records: Mapping[str, Record]) -> None:
    """Write the records of a release. Equal lists stand only once, with an anchor."""
    lists: dict[tuple[str, ...], list[str]] = {}

    def short(lines: list[str]) -> list[str]:
        return lists.setdefault(tuple(lines), lines) if len("".join(lines)) > 80 else list(lines)

    stored = {play: {subject: short(lines) for subject, lines in record.items()} for play, record in records.items()}
    RECORD.write_text(HEADER.format(commit) + yaml.dump(stored, Dumper=_Dumper, width=10_000, sort_keys=False))


class Difference(NamedTuple):
    """A line that only the older release has (`<`), or only the newer one (`>`)."""

    play: str
    subject: str
    side: str
    line: str

    def __str__(self) -> str:
        return f"{self.subject} {self.side} {self.line}"


def differences(play: str, old: Record, new: Record) -> Iterator[Difference]:
    """Yield how two records of a play differ. A further return value, field of a report or metric is no difference."""
    for subject in {**old, **new}:
        before, after = old.get(subject, []), new.get(subject, [])
        if subject.startswith("report ") and before:
            after = _known_fields(before, after)
        lost, added = Counter(before) - Counter(after), Counter(after) - Counter(before)
        # this subject has several objects, which a host pulls at the same time
        is_ordered = not subject.endswith("Engine images")
        if is_ordered and before != after and not lost and not added:
            yield Difference(play, subject, ">", "another order")
        if subject.endswith("_result") and before:
            known = {_field(line) for line in before}
            added = Counter(line for line in added if _field(line) in known)
        yield from (Difference(play, subject, "<", line) for line in lost)
        yield from (Difference(play, subject, ">", line) for line in added)


def _known_fields(before: Sequence[str], after: Sequence[str]) -> list[str]:
    """Return the later rows of a report without the tables, fields and metrics that the earlier one lacks."""
    tables = {ROW_NAME.match(row)[0] for row in before}
    fields = {name for row in before for name in ROW_FIELD.findall(row)}
    rows = [row for row in after if ROW_NAME.match(row)[0] in tables]
    return [ROW_FIELD.sub(lambda field: field[0] if field[1] in fields else "", row) for row in rows]


def _field(line: str) -> str:
    return re.sub(r"\.\d+\b", "", line.partition("=")[0])


@dataclass(frozen=True)
class Row:
    """A row of differences.yml, which explains the fields."""

    changelog: str
    lines: list[str]
    plays: list[str]

    def explains(self, difference: Difference) -> bool:
        return difference.play in self.plays and any(re.fullmatch(pattern, str(difference)) for pattern in self.lines)


ROWS = [Row(**row) for row in load(HERE / "differences.yml")]


def unlisted(found: Iterable[Difference]) -> list[Difference]:
    """Return the differences from the last release that no row explains."""
    return [difference for difference in found if not any(row.explains(difference) for row in ROWS)]
