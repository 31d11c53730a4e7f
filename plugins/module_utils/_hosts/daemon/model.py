# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The Engine's configuration file (daemon.json): how it is merged, and which changes need a reload or a restart."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping, Sequence
from typing import Any

from ..._base.core.private import hide, mask
from ..._base.core.wording import value_text
from .config_file import Settings

RELOADED = frozenset(
    {
        "allow-nondistributable-artifacts",
        "debug",
        "default-cgroupns-mode",
        "default-ipc-mode",
        "default-runtime",
        "default-shm-size",
        "default-stop-timeout",
        "insecure-registries",
        "labels",
        "live-restore",
        "registry-mirrors",
        "runtimes",
        "shutdown-timeout",
    }
)
"""The keys that the Engine reloads on SIGHUP if they are set. A removed key keeps its value until a restart.

Source: moby daemon/reload.go and reload_unix.go, IsValueSet.
"""

DIAGNOSTIC_PORT = "network-diagnostic-port"
RESET = frozenset({"authorization-plugins", "max-concurrent-downloads", "max-concurrent-uploads", "max-download-attempts", DIAGNOSTIC_PORT})
"""The keys that the Engine reloads on SIGHUP even if they were removed. They get their default value."""

_SHORT = {
    "H": "host",
    "D": "debug",
    "g": "data-root",
    "graph": "data-root",
    "l": "log-level",
    "s": "storage-driver",
    "G": "group",
    "b": "bridge",
    "p": "pidfile",
}
_IRREGULAR = {"add-runtime": "runtimes"}
WITHOUT_FLAG = frozenset({"builder", "features", DIAGNOSTIC_PORT})
"""The keys without a flag in an Engine before 23.0 (moby daemon/config: fields without a flag)."""


def merge(found: Settings, requested: Settings) -> dict[str, Any]:
    """Return the current settings with the requested ones. Objects are merged, other values are replaced, and None removes a key."""
    result = dict(found)
    for name, value in requested.items():
        if value is None:
            result.pop(name, None)
        elif isinstance(value, Mapping):
            current = result.get(name)
            merged = merge(current if isinstance(current, Mapping) else {}, value)
            # to remove keys from a missing object does not create the object
            if merged or not value or name in result:
                result[name] = merged
        else:
            result[name] = value
    return result


def render(settings: Settings) -> str:
    """Return the text of the file."""
    return json.dumps(settings, indent=2, ensure_ascii=False) + "\n"


def changes(before: Settings, after: Settings) -> tuple[str, ...]:
    """Return the changes as text, without passwords."""
    shown_before = {**before, **_logs(before)}
    shown_after = {**after, **_logs(after, before)}
    return _changes(shown_before, shown_after, "")


def _logs(settings: Settings, before: Settings | None = None) -> Settings:
    """Return the options of the log driver, without credentials."""
    return {"log-opts": hide(settings, before)["log-opts"]} if "log-opts" in settings else {}


def _changes(before: Settings, after: Settings, prefix: str) -> tuple[str, ...]:
    found: list[str] = []
    for name in sorted({*before, *after}):
        old, new, key = before.get(name), after.get(name), prefix + name
        if isinstance(old, Mapping) and isinstance(new, Mapping):
            found += _changes(old, new, f"{key}.")
        elif name not in after:
            found.append(f"remove {key} (was {_text(old)})")
        elif name not in before:
            found.append(f"set {key} to {_text(new)}")
        elif not same_settings(old, new):
            found.append(f"change {key} from {_text(old)} to {_text(new)}")
    return tuple(found)


def _text(value: Any) -> str:
    return value_text(mask(value)) if isinstance(value, (Mapping, list)) else json.dumps(mask(value))


def same_settings(one: Any, other: Any) -> bool:
    """Return whether two settings or values are the same for dockerd. In JSON, true and 1 differ."""
    return json.dumps(one, sort_keys=True) == json.dumps(other, sort_keys=True)


def effects(before: Settings, after: Settings) -> tuple[tuple[str, ...], tuple[str, ...]]:
    """Return the changed keys that a running Engine can reload, and those that need a restart."""
    reload: list[str] = []
    restart: list[str] = []
    for name in sorted({*before, *after}):
        if name in before and name in after and same_settings(before[name], after[name]):
            continue
        reloaded = name in RESET or (name in RELOADED and name in after) or (name == "features" and _only_buildkit(before, after))
        (reload if reloaded else restart).append(name)
    return tuple(reload), tuple(restart)


def _only_buildkit(before: Settings, after: Settings) -> bool:
    """Return whether no other feature changes.

    The Engine reloads all features, but uses others only when it starts (containerd-snapshotter).
    """
    old, new = before.get("features", {}), after.get("features", {})
    if not (isinstance(old, Mapping) and isinstance(new, Mapping)):
        return False
    old_others = {name: value for name, value in old.items() if name != "buildkit"}
    new_others = {name: value for name, value in new.items() if name != "buildkit"}
    return same_settings(old_others, new_others)


def flag_keys(arguments: Sequence[str]) -> dict[str, str]:
    """Return the keys that the arguments of dockerd set, with their flags. dockerd does not start if the file sets one of them, too."""
    keys: dict[str, str] = {}
    for word in arguments:
        if not word.startswith("-") or word == "-":
            continue
        flag = word.partition("=")[0]
        name = flag.lstrip("-")
        if not flag.startswith("--") and name[:1] in _SHORT:
            flag, name = flag[:2], name[:1]
        for key in _keys_of(_SHORT.get(name, name)):
            keys[key] = flag
    return keys


def _keys_of(flag: str) -> tuple[str, ...]:
    """Return the possible keys of a flag. A flag that can be repeated has a plural key: --label and labels, --insecure-registry."""
    plural = flag[:-1] + "ies" if flag.endswith("y") else flag + "s"
    return (flag, plural, _IRREGULAR.get(flag, flag))


def known_keys(help_text: str) -> frozenset[str]:
    """Return the keys that dockerd supports, from the output of `dockerd --help`."""
    flags = re.findall(r"^\s+(?:-\w, )?--([a-z0-9-]+)", help_text, flags=re.MULTILINE)
    return WITHOUT_FLAG | {key for flag in flags for key in _keys_of(flag)}
