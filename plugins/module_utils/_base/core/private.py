# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Hides what can be a credential: the values of environment variables and driver options, and the user and password in a URL."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

HIDDEN = "(hidden)"
CHANGED = "(hidden, changed)"
ENVIRONMENT = "env"
PRIVATE = frozenset({ENVIRONMENT, "headers", "driver_opts", "ipam_opts", "options", "log-opts"})
"""Options that map names to values which can be credentials, at any place in a result."""
_WITHOUT_CREDENTIALS = re.compile(
    r"com\.docker\.network\..+|parent|macvlan_mode|ipvlan_mode|ipvlan_flag|type|device|max-size|max-file|max-buffer-size|compress|mode|tag"
)
"""Options of Docker's drivers for networks, volumes (local) and logs (local, json-file) that never contain credentials."""
_URL = re.compile(r"//[^\s\"]*")
_USERINFO = re.compile(rf"{_URL.pattern}@|^[^/@\s:]+:(?!//)[^\s]*@")
"""The URL of a proxy can be without a scheme. In other options, this pattern would match the digest of an image."""
_PLACE = re.compile(rf"\.({'|'.join(sorted(PRIVATE))})(?:\[(.+)\])?$")


class Sensitive(str):
    """A text that no output shows, because its option has a secret."""

    __slots__ = ()


def hide(value: Any, before: Any = None) -> Any:
    """Replace possible credentials with placeholders, which say whether the value differs from `before`."""
    if isinstance(value, Mapping):
        there = before if isinstance(before, Mapping) else {}
        return {name: _hide_option(name, item, there.get(name)) for name, item in value.items()}
    if isinstance(value, (list, tuple)):
        known = {entry_name(item): item for item in before} if isinstance(before, (list, tuple)) else {}
        return [hide(item, known.get(entry_name(item))) for item in value]
    if isinstance(value, Sensitive):
        return HIDDEN
    return _URL.sub(_without_login, value) if isinstance(value, str) else value


def _without_login(url: re.Match[str]) -> str:
    """Hide a URL's login. A pattern with the @ takes quadratic time on slashes."""
    _login, at, rest = url[0].rpartition("@")
    return f"//***@{rest}" if at else rest


def mask(value: Any) -> Any:
    """Hide user names and passwords in URLs, such as those of proxies."""
    if isinstance(value, Mapping):
        return {name: mask(item) for name, item in value.items()}
    if isinstance(value, (list, tuple)):
        return [mask(item) for item in value]
    if isinstance(value, str):
        return _USERINFO.sub(lambda match: "//***@" if match[0].startswith("//") else "***@", value)
    return value


def _hide_option(option: Any, value: Any, before: Any) -> Any:
    if option == "proxies":
        return mask(value)
    if option not in PRIVATE or not isinstance(value, Mapping):
        return hide(value, before)
    there = before if isinstance(before, Mapping) else {}
    return {name: _placeholder(option, str(name), item, there.get(name, item)) for name, item in value.items()}


def is_shown(option: str, name: str) -> bool:
    """Return whether output has the value of this name in one of the PRIVATE options."""
    return option != ENVIRONMENT and bool(_WITHOUT_CREDENTIALS.fullmatch(name))


def _placeholder(option: str, name: str, value: Any, before: Any) -> Any:
    if value in (HIDDEN, CHANGED) or is_shown(option, name):
        return value
    # Docker distinguishes 1 and true
    return HIDDEN if repr(value) == repr(before) else CHANGED


def entry_name(entry: Any) -> str:
    """Return the key of a list entry, such as a network or a mount."""
    named = [str(entry[key]) for key in ("name", "target", "url") if entry.get(key)] if isinstance(entry, Mapping) else []
    return named[0] if named else ""


def hide_at(place: str, value: Any) -> Any:
    """Hide possible credentials in the value of an option such as "services[0] (web).env[PASSWORD]"."""
    found = _PLACE.search(place)
    if not found or (not found[2] and isinstance(value, (Mapping, list, tuple))):
        return hide({found[1]: value})[found[1]] if found else hide(value)
    return hide({found[1]: {found[2]: value}})[found[1]][found[2]]
