# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a host stores about a backup, and the errors of this program."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, field

from ..._base.core.errors import SwarmError

FORMAT_VERSION = 1
"""That of "volume-backup" in _base/core/formats.py: of the settings, the status and the snapshots."""
DAY = 86400
URLS = ("healthchecks_url", "test_healthchecks_url", "ntfy_url")
_LOGIN = r"((?P<user>\w[\w.@+-]*)@)?(?P<host>\w[\w.-]*|\[[\w:.]+\])"


class Failed(SwarmError):
    """An error of a backup. Its message has no credentials, and the caller puts the name of the backup before it."""


class Busy(Failed):
    """Another process has a lock."""


class TimedOut(Failed):
    """A program has not ended in time."""


@dataclass(frozen=True)
class Settings:
    """An entry of swarm_backups. The password is a part of `env`."""

    name: str
    service: str = ""
    volumes: tuple[str, ...] = ()
    folders: tuple[str, ...] = ()
    pause: bool = False
    database: str = ""
    command: tuple[str, ...] = ()
    restore_command: tuple[str, ...] = ()
    repository: str = field(default="", repr=False)
    env: Mapping[str, str] = field(default_factory=dict, repr=False)
    schedule: str = "daily"
    keep: Mapping[str, int] = field(default_factory=dict)
    forget_without_origin: bool = False
    timeout: int = 3600
    test_schedule: str = ""
    test_command: tuple[str, ...] = ()
    test_read_percent: int = 10
    restore_only: bool = False
    restore_from: str = ""
    saved_as: Mapping[str, str] = field(default_factory=dict)
    ssh_key: str = field(default="", repr=False)
    ssh_known_hosts: str = ""
    healthchecks_url: str = field(default="", repr=False)
    test_healthchecks_url: str = field(default="", repr=False)
    ntfy_url: str = field(default="", repr=False)
    external_database: bool = False

    @property
    def sources(self) -> tuple[str, ...]:
        """Return the names of the volumes and the paths of the folders. Empty for a dump."""
        return self.volumes + self.folders


@dataclass(frozen=True)
class History:
    """The snapshots of one origin: the time of the first, and the description of the latest."""

    origin: str
    began: float
    latest: str


@dataclass
class Status:
    """The results of a backup on one host. Times are in seconds since 1970, and 0 means never."""

    running: bool = False
    paused: tuple[str, ...] = ()
    last_attempt: float = 0
    last_success: float = 0
    snapshot: str = ""
    error: str = ""
    warning: str = ""
    due: float = 0
    """When the next snapshot is expected. Only a success moves it."""
    next_run: float = 0
    """When the timer fires next. A run before this time is a manual one."""
    restored: float = 0
    generation: float = 0
    """The generations that the last restore began, and that the last backup saved."""
    histories: tuple[History, ...] = ()
    second_writer: str = ""
    """The last snapshot of another swarm that saves under the same name."""
    testing: bool = False
    last_test: float = 0
    last_proof: float = 0
    """When a drill or a restore last validated the data."""
    test_due: float = 0
    test_error: str = ""
    last_check: float = 0
    repository_error: str = ""


def ssh_destination(repository: str) -> list[str]:
    """Return the arguments with which ssh reaches a repository, [] if it is none of SFTP."""
    match = re.match(rf"sftp://{_LOGIN}(:(?P<port>\d+))?/", repository) or re.match(rf"sftp:{_LOGIN}:", repository)
    if not match:
        return []
    words = []
    for option, part in (("-l", "user"), ("-p", "port")):
        if match.groupdict().get(part):
            words += [option, match[part]]
    return [*words, match["host"].strip("[]")]
