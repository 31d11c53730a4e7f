# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Restarts the Engine with new settings, and restores the previous settings if it does not start as the node that it was."""

from __future__ import annotations

import os
import re
import time
from collections.abc import Iterator
from typing import Any, Callable, NoReturn

from ..._base.core.commands import Command, RemoveFile, WriteFile
from ..._base.core.errors import CommandFailed, SwarmError, sentence
from ..._base.core.private import mask
from ..._base.old_formats.names import stored_name, stored_names
from ..._base.system.host import Host
from .config_file import read_settings
from .model import changes, same_settings

PREVIOUS = "/var/lib/meshwork-swarm/daemon.json.previous"
"""A copy of the file that the running Engine has read, empty if there was none. It can contain the passwords of proxies."""
RESET_FAILED = Command(("systemctl", "reset-failed", "docker.service"))
"""systemd refuses a fourth start within a minute."""
RESTART = Command(("systemctl", "restart", "docker.service"))
"""`restart` also for a stopped Engine: after a failure, systemd may be about to start it again with the old file."""
JOURNAL = ("journalctl", "--unit=docker.service", "--identifier=dockerd", "--output=cat", "--no-pager", "--lines=50")
READ_JOURNAL = "Read `journalctl -u docker.service`."
FIND_STATE = "Check the mount of the data folder, and the flags in `systemctl cat docker.service`. Then restart Docker, and run again."
_REASON = re.compile(r"failed to start daemon|unable to configure|level=fatal|^failed\b", re.IGNORECASE)
_ABOUT_URL = re.compile(r"proxy|://|\bparse\b|escape|\burl\b", re.IGNORECASE)
_CREDENTIALS = re.compile(r"//[^/]*:[^/]*@|//[^/]*@")
_SECRET = re.compile(r"token|password|passwd|secret", re.IGNORECASE)


class RolledBack(SwarmError):
    """The Engine did not start with the new settings, or not with its state. It runs again with the previous ones."""


def previous_file(host: Host) -> str:
    """Return the path of the saved file. An earlier version can have saved it under another name."""
    return stored_name(PREVIOUS, host.exists)


def remove_previous(host: Host) -> None:
    """Delete the saved file, under each of its names."""
    for path in stored_names(PREVIOUS):
        host.remove(RemoveFile(path))


def save_previous(host: Host, text: str | None) -> None:
    """Save the text of the file, readable only by root. Raises CommandFailed."""
    host.write(WriteFile(PREVIOUS, text or ""), 0o600)


def restart_or_roll_back(host: Host, path: str, write: Callable[[str, str], None], lost: Callable[[], str]) -> None:
    """Restart the Engine. If it does not start, or without its state, restore the previous file and start it again.

    `write` replaces a file. `lost` names the state that the started Engine lacks.
    Raises RolledBack, or another SwarmError if the Engine does not run in the end.
    """
    began = int(time.time())
    try:
        started = _restart(host)
    except CommandFailed as error:
        if not host.exists(previous_file(host)):
            raise
        # a rollback would interrupt an Engine that is only slow
        fix = f"If it does not start, restore the previous ones from {previous_file(host)} to {path}, and restart Docker."
        raise SwarmError(f"{error}. Docker can still be starting with the new settings. {fix}") from None
    loss = lost() if started else ""
    if started and not loss:
        remove_previous(host)
        return
    current, previous = host.read(path), host.read(previous_file(host))
    reason = sentence(loss or _read_reason(host, began, current, previous), False)
    new, old = read_settings(current, path) or {}, read_settings(previous, PREVIOUS) or {}
    if previous is None or same_settings(new, old):
        if loss:
            raise SwarmError(f"Docker has restarted, but {reason} The settings in {path} have not changed. {FIND_STATE}")
        raise SwarmError(f"docker.service does not start, and the settings in {path} have not changed: {reason} {READ_JOURNAL}")
    if previous:
        write(path, previous)
    else:
        host.remove(RemoveFile(os.path.realpath(path)))
    restored = f"The previous settings in {path} were restored ({'; '.join(changes(new, old))})"
    how = "correctly with the new settings" if loss else "with the new settings"
    _restart_with_previous(host, f"{how}: {reason} {restored}", lost, current, previous)


def _restart_with_previous(host: Host, failure: str, lost: Callable[[], str], *texts: str | None) -> NoReturn:
    """Start the Engine with the restored settings. Raises RolledBack, or another SwarmError if it does not start with them either."""
    began = int(time.time())
    try:
        started = _restart(host)
    except CommandFailed as error:
        raise SwarmError(f"docker.service does not start {failure}. {sentence(str(error))}") from None
    if not started:
        reason = sentence(_read_reason(host, began, *texts), False)
        raise SwarmError(f"docker.service does not start {failure}, but Docker does not start with them either: {reason} {READ_JOURNAL}")
    remove_previous(host)
    if loss := lost():
        raise SwarmError(f"docker.service did not start {failure}, but {loss}. {FIND_STATE}")
    raise RolledBack(
        f"docker.service did not start {failure}, and Docker runs again. Correct the settings, and run again. "
        "Other hosts can have them in their file, too: to remove a setting there, set it to null."
    )


def _restart(host: Host) -> bool:
    host.run(RESET_FAILED)
    return host.run(RESTART).status == 0


def _read_reason(host: Host, began: int, *texts: str | None) -> str:
    done = host.run(Command((*JOURNAL, f"--since=@{began}")))
    return find_reason(done.output, *texts) if done.status == 0 else "the journal cannot be read"


def find_reason(output: str, *texts: str | None) -> str:
    """Return the line in the output of dockerd with the reason of its failure, without the credentials in the settings `texts`.

    dockerd can show a part of a password in an error about a URL. So if a proxy has a password, such a line is not shown.
    """
    lines = [line.strip() for line in output.splitlines() if line.strip()]
    line = next((candidate for candidate in reversed(lines) if _REASON.search(candidate)), lines[-1] if lines else "dockerd gave no reason")
    secrets = {secret for text in texts for secret in _secrets(_read(text))}
    if _ABOUT_URL.search(line) and any(_CREDENTIALS.search(secret) for secret in secrets):
        return "the reason is about a URL and not shown here, because a proxy has a password"
    for secret in sorted(secrets, key=len, reverse=True):
        line = line.replace(secret, "***")
    return str(mask(line))


def has_credentials(text: str) -> bool:
    """Return whether settings contain passwords or tokens, as far as their names and URLs show."""
    return any(_secrets(_read(text)))


def _read(text: str | None) -> Any:
    try:
        return read_settings(text, "")
    except SwarmError:
        return None


def _secrets(value: Any, hidden: bool = False) -> Iterator[str]:
    """Yield the strings with credentials, and those under a key such as "splunk-token"."""
    if isinstance(value, dict):
        for name, child in value.items():
            yield from _secrets(child, hidden or bool(_SECRET.search(name)))
    elif isinstance(value, list):
        for child in value:
            yield from _secrets(child, hidden)
    elif isinstance(value, str) and value and (hidden or mask(value) != value):
        yield value
