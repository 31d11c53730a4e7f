# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of the timers of jobs, and their files on a manager."""

from __future__ import annotations

from dataclasses import asdict, dataclass, field

from ..._base.core.commands import Command
from ..._base.core.formats import write_json
from ..._base.core.table import Json

FORMAT = "job-timer"
UNITS = "/etc/systemd/system"
FOLDER = "/usr/local/lib/meshwork-swarm/jobs"
PACKAGE = "meshwork_jobs"
PROGRAM = f"{FOLDER}/job.py"
LAUNCHER = f"""\
# Managed by meshwork.swarm
import os
import sys

sys.dont_write_bytecode = True
sys.path.append(os.path.dirname(__file__))
from {PACKAGE}._operations.job_timers.apply_watch import main

raise SystemExit(main(*sys.argv[1:]))
"""
WATCH = "watch"
WATCHER = "meshwork-jobs"
RELOAD = Command(("systemctl", "daemon-reload"))
URLS = ("healthchecks_url", "ntfy_url")
NOTIFICATIONS: Json = {
    "type": "list",
    "elements": "dict",
    "options": {"name": {"type": "str", "required": True}, **{option: {"type": "str", "no_log": True} for option in URLS}},
}


@dataclass(frozen=True)
class Timer:
    """The timer of a job. `name` is that of its service."""

    name: str
    schedule: str
    healthchecks_url: str = field(default="", repr=False)
    ntfy_url: str = field(default="", repr=False)

    @property
    def settings(self) -> str:
        """Return the text of the file that only root can read."""
        return write_json(FORMAT, asdict(self))


def timer_unit(name: str) -> str:
    """Name the timer of a job."""
    return f"meshwork-job-{name}.timer"


def scheduled_unit(name: str) -> str:
    """Name the unit that the timer starts."""
    return f"meshwork-job-{name}.service"


def manual_unit(name: str) -> str:
    """Name the unit that runs a job at once."""
    return f"meshwork-run-{name}.service"


def unit_files(timer: Timer, python: str) -> dict[str, str]:
    """Write the units of a job, by path."""
    files = {f"{UNITS}/{timer_unit(timer.name)}": timer_text(timer)}
    for unit, action in ((scheduled_unit(timer.name), "due"), (manual_unit(timer.name), "now")):
        files[f"{UNITS}/{unit}"] = _service_text(f"Job {timer.name}", python, f"{action} {timer.name}")
    return files


def timer_text(timer: Timer) -> str:
    """Write the timer of a job. After a boot, its program makes up for a missed run, or follows one that has begun."""
    return _timer_text(f"Job {timer.name}", f"OnCalendar={timer.schedule}\nOnBootSec=60")


def watcher_files(python: str) -> dict[str, str]:
    """Write the units of the watcher, by path. It logs only its errors."""
    title = "Watcher of the jobs"
    # a call to the socket would start a Docker that a backup or the user has stopped
    options = "ExecCondition=systemctl --quiet is-active docker.service snap.docker.dockerd.service\n"
    options += "TimeoutStartSec=300\nSyslogLevel=warning\nLogLevelMax=notice\n"
    return {
        f"{UNITS}/{WATCHER}.service": _service_text(title, python, WATCH) + options,
        f"{UNITS}/{WATCHER}.timer": _timer_text(title, "OnActiveSec=60\nOnUnitInactiveSec=60"),
    }


def _head(title: str) -> str:
    return f"# Managed by meshwork.swarm\n[Unit]\nDescription={title} of the swarm\n"


def _service_text(title: str, python: str, arguments: str) -> str:
    return (
        f"{_head(title)}After=network-online.target docker.service\nStartLimitIntervalSec=0\n\n"
        f'[Service]\nType=oneshot\nUser=root\nExecStart="{python}" -I {PROGRAM} {arguments}\n'
    )


def _timer_text(title: str, times: str) -> str:
    return f"{_head(title)}\n[Timer]\n{times}\nAccuracySec=1s\n\n[Install]\nWantedBy=timers.target\n"
