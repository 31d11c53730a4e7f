# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Refuses a template whose inserted value loses a part. No message has the value."""

from collections.abc import Collection, Sequence
from typing import Any

import yaml

from .inserted import Inserted
from .model import Place
from .scalars import NULLS

TAGS = ("reset", "override", "vault", "str", "int", "float", "bool", "null", "binary")
FOR_YAML = "Write the whole value as `{{ NAME | to_json }}`, without quotes around it, or set it in `env` of the stack and write ${NAME}."
FOR_ENV_FILE = "Write NAME='{{ VALUE }}', or set the value in `env` of the stack and write ${NAME}."


def check_yaml(tokens: Sequence[Any], place: Place) -> None:
    """Compare the inserted values with the tokens of PyYAML. Raises InvalidFile."""
    aliases = {token.value for token in tokens if isinstance(token, yaml.AliasToken)}
    by_line: dict[int, list[Any]] = {}
    for token in tokens:
        for line in range(token.start_mark.line, token.end_mark.line + 1):
            by_line.setdefault(line, []).append(token)
    for value in place.tally.inserted[place.file]:
        own = [token for token in by_line.get(value.line, ()) if _overlaps(token, value)]
        is_in_comment = not own and " #" in value.before
        if is_in_comment or any(_keeps(token, value) for token in own):
            continue
        syntax = _dropped_syntax(own, value, aliases)
        if syntax:
            raise place.at(value.line + 1).error(f"{_where(value)} YAML reads as {syntax}, so it would be lost. {FOR_YAML}")
        if _is_changed(own, value):
            _report(value, place.at(value.line + 1), f"{_where(value)} YAML changes, since it has special characters. {FOR_YAML}")


def check_env_file(values: Collection[str], place: Place) -> None:
    """Compare the inserted values with those of an env file. Raises InvalidFile."""
    for value in place.tally.inserted.get(place.file, ()):
        # the parser reports the variables that are not set
        if "$" in value.text or " #" in value.before or any(value.text in found for found in values):
            continue
        _report(value, place.at(value.line + 1), f"{_where(value)} loses a comment, quotes or a backslash in an env file. {FOR_ENV_FILE}")


def _report(value: Inserted, place: Place, message: str) -> None:
    if value.is_credential and not value.has_own_quotes:
        raise place.error(message)
    place.doubt(message)


def _where(value: Inserted) -> str:
    return f"line {value.line + 1} of the rendered template has an inserted value that"


def _position(mark: Any) -> tuple[int, int]:
    return mark.line, mark.column


def _end(value: Inserted) -> tuple[int, int]:
    return value.line, len(value.before + value.text)


def _overlaps(token: Any, value: Inserted) -> bool:
    return _position(token.start_mark) < _end(value) and _position(token.end_mark) > (value.line, len(value.before))


def _keeps(token: Any, value: Inserted) -> bool:
    if not isinstance(token, yaml.ScalarToken):
        return False
    if token.plain and token.value in NULLS:
        return False
    return value.text in token.value


def _dropped_syntax(tokens: Sequence[Any], value: Inserted, aliases: Collection[str]) -> str:
    """Return as what YAML drops a part of the value."""
    for token in tokens:
        if isinstance(token, yaml.AnchorToken) and token.value not in aliases:
            return "an anchor"
        if isinstance(token, yaml.TagToken) and token.value[1] not in TAGS:
            return "a tag"
    is_cut = not tokens or _position(tokens[-1].end_mark) < _end(value)
    is_meant = "comment" in value.expression
    return "a comment" if is_cut and "#" in value.text and not is_meant else ""


def _is_changed(tokens: Sequence[Any], value: Inserted) -> bool:
    """Return whether the value is a text, and not a list, a mapping or an alias that the user has meant."""
    if not tokens or not isinstance(tokens[0], yaml.ScalarToken):
        return False
    return len(tokens) == 1 or value.is_credential
