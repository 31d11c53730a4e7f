# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of a backup, and the units of its timers."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from ..._base.core.errors import InvalidEntry, InvalidOptions, at
from ..._base.core.item import parse_items
from ..._base.core.table import Document
from ..._base.timers.urls import URL_FIX, is_url
from ..._services.spec.calendar_event import is_malformed, schedule_fix
from ..restic.databases import DATABASES
from ..restic.model import URLS, Settings, ssh_destination
from ..restic.records import read_record
from ..restic.retention import PERIODS

PROGRAM = "/usr/local/lib/meshwork-swarm/backup.py"
PACKAGE = "/usr/local/lib/meshwork-swarm/meshwork_backup"
UNITS = "/etc/systemd/system"
BACKUP = "backup"
DRILL = "drill"
KEEP = {"last": 3, "daily": 7, "weekly": 4, "monthly": 6}
FINISH_SECONDS = 120
"""The program ends at its timeout. systemd ends it this much later."""
LAUNCHER = """\
# Managed by meshwork.swarm
import os
import sys

sys.dont_write_bytecode = True
sys.path.append(os.path.dirname(__file__))
from meshwork_backup._backups.restic.apply_timer import main

raise SystemExit(main(*sys.argv[1:]))
"""
_NAME = re.compile(r"[a-zA-Z0-9][a-zA-Z0-9_.-]{0,199}")
_OWN_ENV = re.compile(r"RESTIC_(PASSWORD|REPOSITORY).*")
_TEXTS = {"type": "list", "elements": "str"}
OPTIONS: Document = {
    "name": {"type": "str", "required": True},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    "service": {"type": "str"},
    "volumes": _TEXTS,
    "folders": _TEXTS,
    "pause": {"type": "bool", "default": False},
    "database": {"type": "str", "choices": sorted(DATABASES)},
    "command": _TEXTS,
    "restore_command": _TEXTS,
    "external_database": {"type": "bool", "default": False},
    "restore_on_create": {"type": "bool"},
    "restore_only": {"type": "bool", "default": False},
    "restore_from": {"type": "str"},
    "saved_as": {"type": "dict"},
    "repository": {"type": "str"},
    "local_repository": {"type": "bool", "default": False},
    "password": {"type": "str", "no_log": True},
    "env": {"type": "dict"},
    "ssh_key": {"type": "str", "no_log": True},
    "ssh_known_hosts": {"type": "str"},
    "schedule": {"type": "str", "default": "daily"},
    "keep": {"type": "dict", "options": {period: {"type": "int"} for period in PERIODS}},
    "forget_without_origin": {"type": "bool", "default": False},
    "timeout": {"type": "int", "default": 3600},
    "test_schedule": {"type": "str"},
    "test_command": _TEXTS,
    "test_read_percent": {"type": "int", "default": 10},
    **{option: {"type": "str", "no_log": True} for option in URLS},
}
BACKUPS = {"type": "list", "elements": "dict", "required": True, "options": OPTIONS}


@dataclass(frozen=True)
class RequestedBackup:
    """An entry of the option `backups`, with its place for messages."""

    settings: Settings
    is_present: bool
    where: str
    may_start_empty: bool = False
    """Whether it has `restore_on_create: false`."""
    may_be_local: bool = False

    @property
    def name(self) -> str:
        return self.settings.name


Mistakes = Iterator[tuple[str, str]]
"""The option, which is empty for the whole entry, and what is wrong."""


def parse_backups(entries: Sequence[Document]) -> tuple[RequestedBackup, ...]:
    """Parse the requested backups. Raises SwarmError for all mistakes."""
    items = parse_items((), entries, "backups")
    errors = []
    backups = []
    for item, entry in zip(items, entries):
        for option, text in _mistakes(entry):
            errors.append(InvalidEntry(at(item.where, option) if option else item.where, text))
        consents = (entry["restore_on_create"] is False, entry["local_repository"])
        backups.append(RequestedBackup(_settings(entry), item.state == "present", item.where, *consents))
    if errors:
        raise InvalidOptions(errors)
    return tuple(backups)


def _mistakes(entry: Document) -> Mistakes:
    names = [("name", entry["name"]), *(("volumes", name) for name in entry["volumes"] or ())]
    names += [(option, entry[option]) for option in ("service", "restore_from") if entry[option]]
    for option, name in names:
        if not _NAME.fullmatch(name):
            yield option, f"{name!r} is not valid. Use letters, digits, _, . and -."
    if entry["state"] == "absent":
        return
    for option in ("repository", "password"):
        if not entry[option]:
            yield "", f"the option {option} is missing."
    yield from _mistakes_in_data(entry)
    yield from _mistakes_in_values(entry)
    yield from _mistakes_in_names(entry)
    yield from _mistakes_in_ssh(entry)
    yield from _mistakes_in_urls(entry)


def _mistakes_in_urls(entry: Document) -> Mistakes:
    for option in URLS:
        if entry[option] and not is_url(entry[option].strip()):
            yield option, f"{URL_FIX}."
    if entry["test_healthchecks_url"] and not entry["test_schedule"]:
        yield "test_healthchecks_url", "only a scheduled drill calls it. Set test_schedule, or remove it."


def _mistakes_in_names(entry: Document) -> Mistakes:
    if entry["restore_from"] and not entry["restore_only"]:
        yield "restore_from", "an entry that saves restores its own snapshots. Set `restore_only: true`, or remove restore_from."
    sources = [*(entry["volumes"] or ()), *map(posixpath.normpath, entry["folders"] or ())]
    if entry["saved_as"] and not sources:
        yield "saved_as", "a dump is restored into the volumes of `service`, whatever their names are. Remove saved_as."
        return
    for source, saved in (entry["saved_as"] or {}).items():
        if posixpath.normpath(str(source)) not in sources:
            yield "saved_as", f"{source!r} is not in volumes or folders. Write `{sources[0]}: NAME`, with its name in the snapshots."
        elif not isinstance(saved, str) or not (_NAME.fullmatch(saved) or saved.startswith("/")):
            yield "saved_as", f"{saved!r} is not valid. Use the name of a volume, or an absolute path."


def _mistakes_in_ssh(entry: Document) -> Mistakes:
    if (entry["ssh_key"] or entry["ssh_known_hosts"]) and not ssh_destination(entry["repository"] or ""):
        yield "", "ssh_key and ssh_known_hosts need a repository such as sftp:USER@HOST:/PATH. Correct it, or remove them."
    if entry["ssh_key"] and not re.search(r"PRIVATE KEY-----\r?\n", entry["ssh_key"]):
        yield "ssh_key", "this is no private key. Give the contents of its file, with the line breaks."
    if entry["ssh_known_hosts"] and not re.search(r"\S[ \t]+\S+[ \t]+AAAA", entry["ssh_known_hosts"]):
        yield "ssh_known_hosts", "this has no line of the form HOST TYPE KEY. Give the output of `ssh-keyscan HOST`."


def _mistakes_in_values(entry: Document) -> Mistakes:
    if entry["repository"] and not re.match(r"/|[a-z0-9]+:", entry["repository"]):
        yield "repository", "this is no repository of restic. Use an absolute path, or a location such as sftp:HOST:/PATH."
    for name in entry["env"] or ():
        if _OWN_ENV.fullmatch(name) or not re.fullmatch(r"\w+", name):
            yield "env", "a name is not valid. Use letters, digits and _, and the options repository and password for these two."
    for option in ("schedule", "test_schedule"):
        if entry[option] is not None and is_malformed(entry[option]):
            yield option, f"{entry[option]!r} is not valid. {schedule_fix(entry[option])}."
    counts = [count for count in (entry["keep"] or {}).values() if count is not None]
    if counts and (min(counts) < 0 or not max(counts)):
        yield "keep", "no number can be negative, and one must be above 0. To keep all snapshots, set `keep: {}`."
    if entry["timeout"] < 1:
        yield "timeout", "this is not valid. Use a number of seconds above 0."
    if not 0 <= entry["test_read_percent"] <= 100:
        yield "test_read_percent", "this is not valid. Use a number from 0 to 100."


def _mistakes_in_data(entry: Document) -> Mistakes:
    kinds = (entry["volumes"] or entry["folders"], entry["command"], entry["database"])
    if sum(map(bool, kinds)) != 1:
        yield "", "a backup has files or a dump. Set either volumes and folders, or command, or database."
    elif not entry["database"] and bool(entry["command"]) != bool(entry["restore_command"]):
        yield "", "restore_command reads the output of command. Set both."
    if entry["pause"] and (entry["command"] or entry["database"]):
        yield "pause", "a paused task cannot make a dump. Remove pause."
    for option in ("command", "database", "pause", "restore_on_create", "test_command"):
        if entry[option] and not entry["service"]:
            yield option, "this option needs a service. Set service."
    for folder in entry["folders"] or ():
        if not folder.startswith("/") or not folder.isprintable() or not posixpath.normpath(folder).strip("/"):
            yield "folders", f"{folder!r} is not valid. Use an absolute path below /."


def _settings(entry: Document) -> Settings:
    values = {option: value for option, value in entry.items() if value is not None}
    values["folders"] = [posixpath.normpath(folder) for folder in values.get("folders", ())]
    values["saved_as"] = {posixpath.normpath(str(new)): posixpath.normpath(str(old)) for new, old in values.get("saved_as", {}).items()}
    values["keep"] = {period: count for period, count in values.get("keep", KEEP).items() if count}
    values["env"] = {name: _text(value) for name, value in values.get("env", {}).items()}
    # no output shows the values of `env`. restic also strips a password that it reads from a file
    values["env"]["RESTIC_PASSWORD"] = values.get("password", "").strip()
    values.update({option: values.get(option, "").strip() for option in URLS})
    return read_record(Settings, values)


def _text(value: object) -> str:
    if value is None:
        return ""
    return str(value).lower() if isinstance(value, bool) else str(value)


def unit(name: str, kind: str, work: str = BACKUP) -> str:
    """Name the "service" or the "timer" of a backup, or of its drill."""
    return f"meshwork-{work}-{name}.{kind}"


def schedules(settings: Settings) -> dict[str, str]:
    """Return the schedule of each timer that a backup has."""
    timers = {} if settings.restore_only else {BACKUP: settings.schedule}
    if settings.test_schedule:
        timers[DRILL] = settings.test_schedule
    return timers


def unit_files(settings: Settings, python: str) -> dict[str, str]:
    """Write the units of a backup, by path. ExecStopPost runs however it has ended, and before Docker stops."""
    actions = {BACKUP: ("make", "finish"), DRILL: ("drill", "finish-drill")}
    name = settings.name
    files = {}
    for work, schedule in schedules(settings).items():
        start, finish = actions[work]
        head = f"# Managed by meshwork.swarm\n[Unit]\nDescription={work.capitalize()} {name} of swarm_backups\n"
        files[f"{UNITS}/{unit(name, 'service', work)}"] = (
            f"{head}Wants=network-online.target\n"
            "After=network-online.target remote-fs.target docker.service\n\n"
            "[Service]\nType=oneshot\nUser=root\n"
            f'ExecStart="{python}" -I {PROGRAM} {start} {name}\n'
            f'ExecStopPost="{python}" -I {PROGRAM} {finish} {name}\n'
            f"TimeoutStartSec={settings.timeout + FINISH_SECONDS}\n"
        )
        files[f"{UNITS}/{unit(name, 'timer', work)}"] = (
            f"{head}\n[Timer]\nOnCalendar={schedule}\nAccuracySec=1s\nPersistent=true\n\n[Install]\nWantedBy=timers.target\n"
        )
    return files
