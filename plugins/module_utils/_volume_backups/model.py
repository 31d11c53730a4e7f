# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of a backup, and the files that its timer needs."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from .._core.errors import InvalidOptions, SwarmError
from .._core.formats import versioned
from .._core.item import Item, parse_items

FORMAT = "volume-backup"
PROGRAM = "/usr/local/lib/meshwork-swarm/backup.py"
UNITS = "/etc/systemd/system"
KEEP = {"last": 3, "daily": 7, "weekly": 4, "monthly": 6}
FINISH_SECONDS = 120
"""The program ends at its timeout. systemd ends it this much later."""
_NAME = re.compile(r"[a-zA-Z0-9][a-zA-Z0-9_.-]{0,199}")
_OWN_ENV = re.compile(r"RESTIC_(PASSWORD|REPOSITORY).*")
_TEXTS = {"type": "list", "elements": "str"}
OPTIONS: Mapping[str, Any] = {
    "name": {"type": "str", "required": True},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    "service": {"type": "str"},
    "volumes": _TEXTS,
    "folders": _TEXTS,
    "pause": {"type": "bool", "default": False},
    "command": _TEXTS,
    "restore_command": _TEXTS,
    "repository": {"type": "str"},
    "password": {"type": "str", "no_log": True},
    "env": {"type": "dict"},
    "schedule": {"type": "str", "default": "daily"},
    "keep": {"type": "dict", "options": {unit: {"type": "int"} for unit in ("last", "hourly", "daily", "weekly", "monthly", "yearly")}},
    "timeout": {"type": "int", "default": 3600},
}
BACKUPS = {"type": "list", "elements": "dict", "required": True, "options": OPTIONS}


def parse_backups(entries: Sequence[Mapping[str, Any]]) -> tuple[Item, ...]:
    """The requested backups, with the content of their settings file as the values. Raises SwarmError for all mistakes."""
    items = parse_items((), entries, "backups")
    errors = [SwarmError(f"{item.where}{text}") for item, entry in zip(items, entries) for text in _mistakes(entry)]
    if errors:
        raise InvalidOptions(errors)
    return tuple(Item(item.name, _settings(entry), item.state, item.where) for item, entry in zip(items, entries))


def _mistakes(entry: Mapping[str, Any]) -> Iterator[str]:
    for option, names in (
        ("name", [entry["name"]]),
        ("service", [entry["service"]] if entry["service"] else []),
        ("volumes", entry["volumes"]),
    ):
        yield from (
            f".{option}: {name!r} is not valid. Use letters, digits, _, . and -." for name in names or () if not _NAME.fullmatch(name)
        )
    if entry["state"] == "absent":
        return
    yield from (f": the option {option} is missing." for option in ("repository", "password") if not entry[option])
    yield from _mistakes_in_data(entry)
    if entry["repository"] and not re.match(r"/|[a-z0-9]+:", entry["repository"]):
        yield ".repository: this is no repository of restic. Use an absolute path, or a location such as sftp:HOST:/PATH."
    for name in entry["env"] or ():
        if _OWN_ENV.fullmatch(name) or not re.fullmatch(r"\w+", name):
            yield ".env: a name is not valid. Use letters, digits and _, and the options repository and password for these two."
    if not re.fullmatch(r"[\w *:,./~+-]+", entry["schedule"]):
        yield f".schedule: {entry['schedule']!r} is not valid. Use a calendar event of systemd.time(7), such as '03:00'."
    counts = [count for count in (entry["keep"] or {}).values() if count is not None]
    if counts and (min(counts) < 0 or not max(counts)):
        yield ".keep: no number can be negative, and one must be above 0. To keep all snapshots, set `keep: {}`."
    if entry["timeout"] < 1:
        yield ".timeout: this is not valid. Use a number of seconds above 0."


def _mistakes_in_data(entry: Mapping[str, Any]) -> Iterator[str]:
    if bool(entry["command"]) == bool(entry["volumes"] or entry["folders"]):
        yield ": a backup has files or the output of a command. Set either volumes and folders, or command."
    if bool(entry["command"]) != bool(entry["restore_command"]):
        yield ": restore_command reads the output of command. Set both."
    if entry["command"] and entry["pause"]:
        yield ".pause: a paused task cannot run the command. Remove pause."
    if (entry["command"] or entry["pause"]) and not entry["service"]:
        yield ": command and pause need a task. Set service."
    for folder in entry["folders"] or ():
        if not folder.startswith("/") or not folder.isprintable() or not posixpath.normpath(folder).strip("/"):
            yield f".folders: {folder!r} is not valid. Use an absolute path below /."


def _settings(entry: Mapping[str, Any]) -> dict[str, Any]:
    """The password is a part of `env`, whose values no output shows."""
    settings = {
        **{option: entry[option] or "" for option in ("name", "service", "repository", "schedule")},
        **{option: list(entry[option] or ()) for option in ("volumes", "command", "restore_command")},
        **{option: entry[option] for option in ("pause", "timeout")},
        "folders": [posixpath.normpath(each) for each in entry["folders"] or ()],
        "keep": KEEP if entry["keep"] is None else {unit: count for unit, count in entry["keep"].items() if count},
        # as restic reads a password from a file
        "env": {**{name: str(value) for name, value in (entry["env"] or {}).items()}, "RESTIC_PASSWORD": (entry["password"] or "").strip()},
    }
    return versioned(FORMAT, settings)


def unit(name: str, kind: str) -> str:
    """The name of the "service" or the "timer" of a backup."""
    return f"meshwork-backup-{name}.{kind}"


def unit_files(settings: Mapping[str, Any], python: str) -> dict[str, str]:
    """The units of a backup by their paths. ExecStopPost runs however the backup has ended, and before Docker stops."""
    name = settings["name"]
    head = f"# Managed by meshwork.swarm\n[Unit]\nDescription=Backup {name} of swarm_backups\n"
    return {
        f"{UNITS}/{unit(name, 'service')}": (
            f"{head}Wants=network-online.target\nAfter=network-online.target remote-fs.target docker.service\n\n"
            f'[Service]\nType=oneshot\nUser=root\nExecStart="{python}" -I {PROGRAM} make {name}\n'
            f'ExecStopPost="{python}" -I {PROGRAM} finish {name}\nTimeoutStartSec={settings["timeout"] + FINISH_SECONDS}\n'
        ),
        f"{UNITS}/{unit(name, 'timer')}": (
            f"{head}\n[Timer]\nOnCalendar={settings['schedule']}\nAccuracySec=1s\nPersistent=true\n\n[Install]\nWantedBy=timers.target\n"
        ),
    }
