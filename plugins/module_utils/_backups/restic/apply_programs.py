# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs restic, the docker CLI and other programs, with a deadline and without showing credentials."""

# run_command has no deadline, and needs a module.
# pylint: disable=ansible-bad-function

from __future__ import annotations

import json
import os
import re
import subprocess
import tempfile
import time
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import IO, Any, Callable, TypeVar

from ..._base.core.docker_names import SERVICE_LABEL
from ..._base.core.errors import CommandFailed
from ..._base.core.waiting import look_until
from ..._base.timers.read_calendar import next_elapse
from .model import Busy, Failed, TimedOut

POLL_SECONDS = 2.0
ERROR_BYTES = 1 << 20
FIRST_ERROR_BYTES = 1 << 13
Container = Mapping[str, Any]
"""An entry of `docker inspect`."""
Result = TypeVar("Result")


@dataclass(frozen=True)
class Ended:
    """A program that has ended. `errors` is the end of its standard error."""

    program: str
    status: int
    output: str
    errors: str

    def checked(self) -> str:
        """Return the output. Raises Failed unless the program has succeeded."""
        if self.status == 0:
            return self.output
        message = f"`{self.program}` failed (status {self.status}): {last_lines(self.errors)}"
        if "already locked" in self.errors:
            raise Busy(message)
        raise Failed(message)


def last_lines(text: str) -> str:
    """Shorten the output of a program to one line for a message."""
    # restic prints the same error for each attempt
    text = re.sub(r"returned error, retrying after \S+", "failed:", text)
    lines = dict.fromkeys(text.strip().splitlines()[-4:])
    return " ".join(" ".join(lines).split())[-600:].rstrip(".") or "no output"


def tail(file: IO[bytes], count: int) -> bytes:
    """Read the last bytes of a file."""
    file.seek(max(file.seek(0, os.SEEK_END) - count, 0))
    return file.read()


class Programs:
    """Runs the programs of this host, until `seconds` are over.

    `Host` cannot do this job: it holds all input and output in memory, and has a timeout for each program. A backup streams dumps
    of any size, has one deadline for all programs, watches them while they run, and removes credentials from their errors.
    """

    def __init__(self, seconds: float, private: Sequence[str] = ()) -> None:
        self._seconds = seconds
        self._until = time.monotonic() + seconds
        self._private = sorted(filter(None, private), key=len, reverse=True)

    def run(self, *argv: str) -> str:
        """Run a program, and return its output. Raises Failed."""
        return self.call(argv).checked()

    def call(
        self,
        argv: Sequence[str],
        env: Mapping[str, str] | None = None,
        stdin: IO[bytes] | None = None,
        stdout: IO[bytes] | int = subprocess.PIPE,
        watch: Callable[[], None] = lambda: None,
        before_kill: Callable[[], object] = lambda: None,
        watch_errors: Callable[[str], None] = lambda _errors: None,
    ) -> Ended:
        """Run a program. `watch` is called meanwhile, and ends it by raising Failed. So is `watch_errors`, with its first errors."""

        def watch_both() -> None:
            watch()
            # the program writes at the position of this file, so it must not move
            watch_errors(self.hidden(os.pread(errors.fileno(), FIRST_ERROR_BYTES, 0).decode(errors="replace")))

        name = " ".join(argv[:2])
        path = f"{os.environ.get('PATH', '/bin')}:/usr/local/bin:/usr/bin"
        environment = {**os.environ, "LC_ALL": "C", "PATH": path, **(env or {})}
        with tempfile.TemporaryFile() as errors:
            try:
                process = subprocess.Popen(argv, stdin=stdin or subprocess.DEVNULL, stdout=stdout, stderr=errors, env=environment)
            except FileNotFoundError:
                raise Failed(f"{argv[0]} is not installed on this host") from None
            try:
                output = self._await(process, watch_both)
            finally:
                if process.poll() is None:
                    with suppress(Failed):
                        before_kill()
                    process.kill()
                    process.wait()
            text = self.hidden(tail(errors, ERROR_BYTES).decode(errors="replace"))
        if output is None:
            raise TimedOut(f"Timed out after {self._seconds:g} s waiting for `{name}`: {last_lines(text)}")
        return Ended(name, process.returncode, output.decode(errors="replace"), text)

    def _await(self, process: subprocess.Popen[bytes], watch: Callable[[], None]) -> bytes | None:
        """Wait for the output of a process. None if the time is over."""
        while True:
            try:
                return process.communicate(timeout=POLL_SECONDS)[0] or b""
            except subprocess.TimeoutExpired:
                if time.monotonic() > self._until:
                    return None
            watch()

    def hidden(self, text: str) -> str:
        """Remove the credentials from a text."""
        for value in self._private:
            text = re.sub(rf"(?<!\w){re.escape(value)}(?!\w)", "***", text)
        return re.sub(r"//\S*@", "//***@", text)

    def patiently(self, act: Callable[[], Result]) -> Result:
        """Call `act` again while it is Busy. restic can wait for a lock only since 0.16."""
        results: list[Result] = []

        def attempt() -> bool:
            with suppress(Busy):
                results.append(act())
            return bool(results)

        seconds = self._until - time.monotonic() - 5 * POLL_SECONDS
        if look_until(attempt, bool, seconds, POLL_SECONDS):
            return results[0]
        return act()

    def containers(self, *options: str) -> list[Container]:
        """Inspect the containers that `docker ps` lists with these options."""
        ids = self.run("docker", "ps", "-q", *options).split()
        if not ids:
            return []
        # this fails for a container that was removed meanwhile, and still shows the others
        ended = self.call(["docker", "inspect", *ids])
        output = ended.output if "no such" in ended.errors.lower() else ended.checked()
        return sorted(json.loads(output), key=lambda container: str(container["Name"]))

    def tasks(self, service: str) -> list[Container]:
        """Inspect the running containers of a service on this host."""
        return self.containers("--filter", f"label={SERVICE_LABEL}={service}") if service else []

    def remove_containers(self, label: str) -> None:
        """Remove the containers with a label, and their anonymous volumes."""

        def remove() -> bool:
            ids = self.run("docker", "ps", "-q", "--all", "--filter", f"label={label}").split()
            # this fails while Docker removes them itself
            return not ids or self.call(["docker", "rm", "--force", "--volumes", *ids]).status == 0

        if not look_until(remove, bool, 30, POLL_SECONDS):
            raise Failed(f"Docker does not remove the containers with the label {label}. Remove them with `docker rm --force`")


def next_run(schedule: str) -> int:
    """Ask systemd when a timer with this schedule fires next, in seconds since 1970. Raises Failed."""
    try:
        moment = next_elapse(schedule)
    except CommandFailed as error:
        raise Failed(str(error)) from None
    if moment < time.time() - 60:
        raise Failed("its time is over")
    return moment
