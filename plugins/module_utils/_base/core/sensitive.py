# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Hides the values from the vault, the contents of secrets and the credentials in `env`, and the values that they replace."""

from __future__ import annotations

import json
import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any

from .private import CHANGED, HIDDEN, PRIVATE, Sensitive, entry_name, hide, is_shown
from .text_index import TextIndex

OPTION = "_sensitive"
KNOWN = TextIndex()
"""The secrets of this process. A module gets only those that are in its options."""
FREE_TEXTS = ("command", "args", "healthcheck.test", "labels", "container_labels", "hostname", "user", "working_dir")
"""The options of services and containers that are hidden as a whole if they have a secret."""
HOSTS = "hosts"
"""The keys of this option are hostnames, which can have a secret. It is then hidden as a whole."""
READ_LABELS = ("com.docker.", "meshwork.swarm.", "io.meshwork.")
"""The roles act on these labels."""
NAMES = ("name", "id", "stack", "network", "team")
"""These stay visible, since later tasks need them."""
TEST_KINDS = ("CMD", "CMD-SHELL")
LISTS = (list, tuple)
SHORT, LONG = 6, 12


class Suspected(str):
    """One of the KNOWN texts: an earlier run had a secret in its place. The output hides it, but it marks no other option."""

    __slots__ = ()


def texts_in(value: Any, skipped: Collection[str] = ()) -> Iterator[str]:
    """Yield the texts and numbers in a value, except for those of the `skipped` options."""
    if isinstance(value, Mapping):
        if isinstance(value.get(HOSTS), Mapping):
            yield from map(str, value[HOSTS])
        value = [inner for name, inner in value.items() if name not in skipped]
    if isinstance(value, LISTS):
        for inner in value:
            yield from texts_in(inner, skipped)
    elif isinstance(value, str):
        yield value
    elif isinstance(value, int):
        yield str(value)


def secrets_in(value: Any, skipped: Collection[str] = ()) -> set[str]:
    """Return the secrets in a value. A short one does not count as a part of a word."""
    found = _known_in(value, skipped)
    return {secret for secret in found if not isinstance(secret, Suspected)}


def _known_in(value: Any, skipped: Collection[str] = ()) -> set[str]:
    text = " ".join(texts_in(value, skipped)) if KNOWN else ""
    return {secret for secret in KNOWN.found_in(text) if len(secret) >= SHORT or _is_word(secret, text)}


def _is_word(secret: str, text: str) -> bool:
    # as in `mysql -p1234`
    return bool(re.search(rf"(?:^|[\W_]|\B-\w){re.escape(secret)}(?![^\W_])", text))


def rare_secrets_in(value: Any) -> set[str]:
    """Return the secrets that are not in a value by chance, as the user postgres is in the name of an image."""
    return set(filter(is_rare, _known_in(value)))


def is_rare(secret: str) -> bool:
    """Return whether a secret is unlikely to be in another text by chance."""
    return len(secret) >= (LONG if re.fullmatch("[a-z]+", secret) else SHORT)


def has_rare_secret(value: Any) -> bool:
    """Return whether a value has a secret of this run, and not by chance."""
    return any(map(is_rare, secrets_in(value)))


def suspect(texts: Sequence[str]) -> None:
    """Hide texts that have a secret as a whole, unless this run knows which part it is."""
    if not has_rare_secret(texts):
        KNOWN.update(Suspected(text) for text in texts if is_rare(text) and text not in (HIDDEN, CHANGED))


def has_secret_hostname(option: str, value: Any) -> bool:
    return option == HOSTS and isinstance(value, Mapping) and bool(rare_secrets_in(list(value)))


def without_secrets(text: str) -> str:
    """Replace the secrets in a message."""
    for secret in sorted(rare_secrets_in(text), key=lambda found: (-len(found), found)):
        text = text.replace(secret, HIDDEN)
    return text


def is_sensitive(value: Any) -> bool:
    return any(isinstance(text, Sensitive) for text in texts_in(value))


def as_sensitive(value: Any) -> Any:
    """Mark a text, or all words of a command."""
    if isinstance(value, LISTS):
        return type(value)(map(as_sensitive, value))
    if isinstance(value, str) and value not in ("", HIDDEN, CHANGED, *TEST_KINDS):
        return Sensitive(value)
    return value


def marked(value: Any) -> Any:
    """Mark the value of one of the FREE_TEXTS if it has a secret. Each label counts alone."""
    if isinstance(value, Mapping):
        return {name: text if str(name).startswith(READ_LABELS) else marked(text) for name, text in value.items()}
    return as_sensitive(value) if secrets_in(value) else value


def hide_change(before: Any, after: Any) -> tuple[Any, Any]:
    """Return both sides of a change without credentials."""
    old = _concealed(before, after, HIDDEN)
    new = _concealed(after, before, CHANGED)
    return hide(old), hide(new, before)


def _concealed(value: Any, other: Any, differing: str) -> Any:
    """Return one side of a change. `differing` is the placeholder for a text that the `other` side lacks."""
    if isinstance(value, Mapping):
        there = other if isinstance(other, Mapping) else {}
        return {name: _concealed_option(name, inner, there.get(name), differing) for name, inner in value.items()}
    if isinstance(value, LISTS):
        return _concealed_entries(value, other if isinstance(other, LISTS) else (), differing)
    if not isinstance(value, str) or value in ("", HIDDEN, CHANGED, *TEST_KINDS):
        return value
    if is_sensitive([value, other]) or rare_secrets_in(other) - rare_secrets_in(value):
        return HIDDEN if not other or other == value else differing
    return without_secrets(value)


def _concealed_option(option: str, value: Any, other: Any, differing: str) -> Any:
    if value and (has_secret_hostname(option, value) or has_secret_hostname(option, other)):
        return {HIDDEN: HIDDEN if not other or other == value else differing}
    # the options of `dns` are a list
    if option not in PRIVATE or not isinstance(value, Mapping):
        return _concealed(value, other, differing)
    # `hide` replaces the others
    shown = {name: text for name, text in value.items() if is_shown(option, str(name))}
    return {**value, **_concealed(shown, other, differing)}


def _concealed_entries(entries: Sequence[Any], others: Sequence[Any], differing: str) -> list[Any]:
    if any(isinstance(word, Sensitive) for word in (*entries, *others)):
        by_index = dict(enumerate(others))
        return [_concealed(as_sensitive(word), by_index.get(index), differing) for index, word in enumerate(entries)]
    if not KNOWN:
        return list(entries)
    by_name = {entry_name(other): other for other in others if entry_name(other)}
    own, theirs = set(map(_as_key, entries)), set(map(_as_key, others))
    replaced = next((other for other in others if _as_key(other) not in own and rare_secrets_in(other)), None)
    found = []
    for entry in entries:
        other = entry if _as_key(entry) in theirs else by_name.get(entry_name(entry), replaced)
        found.append(_concealed(entry, other, differing))
    return found


def _as_key(entry: Any) -> str:
    return json.dumps(entry, sort_keys=True, default=str)
