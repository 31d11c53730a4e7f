# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs programs on this host, and reads and writes its files."""

# run_command has no deadline, and needs a module.
# pylint: disable=ansible-bad-function

from __future__ import annotations

import errno
import os
import shutil
import subprocess
import tempfile
from collections.abc import Mapping

from ..core.commands import Command, Commands, Finished, RemoveFile, RemoveFolder, WriteFile, failed
from ..core.errors import CommandFailed

TIMEOUT_SECONDS = 60.0
SEARCH_PATH = "/usr/sbin:/usr/bin:/sbin:/bin:/usr/local/sbin:/usr/local/bin"


class Host:
    """This host. Each program has a timeout in seconds. `runs` is the number of programs that were run."""

    def __init__(self, timeout: float = TIMEOUT_SECONDS) -> None:
        self.runs = 0
        self._timeout = timeout
        self._environment: Mapping[str, str] = {**os.environ, "LC_ALL": "C", "PATH": SEARCH_PATH}

    def has(self, program: str) -> bool:
        """Return whether a program is installed."""
        return shutil.which(program, path=SEARCH_PATH) is not None

    def exists(self, path: str) -> bool:
        """Return whether the path exists, also as a broken link."""
        return os.path.lexists(path)

    def ssh_connection(self) -> str | None:
        """Return SSH_CONNECTION of the nearest parent that has it, since sudo drops it. None without SSH."""
        process = os.getpid()
        while process > 1:
            try:
                with open(f"/proc/{process}/environ", "rb") as file:
                    variables = file.read().split(b"\0")
                with open(f"/proc/{process}/stat", encoding="ascii", errors="replace") as file:
                    process = int(file.read().rpartition(")")[2].split()[1])
            except (OSError, ValueError):
                return None
            for variable in variables:
                if variable.startswith(b"SSH_CONNECTION="):
                    return variable.partition(b"=")[2].decode("ascii", "replace")
        return None

    def read(self, path: str) -> str | None:
        """Return a file's text, None if it is missing. Raises CommandFailed."""
        try:
            with open(path, encoding="utf-8") as file:
                return file.read()
        except FileNotFoundError:
            return None
        except (OSError, UnicodeDecodeError) as error:
            raise CommandFailed(f"Cannot read {path}: {error}") from None

    def run(self, command: Command) -> Finished:
        """Run a program and return its result, also if it fails. Raises CommandFailed if it does not start, or after the timeout."""
        self.runs += 1
        try:
            done = subprocess.run(
                command.argv,
                input=command.stdin,
                capture_output=True,
                encoding="utf-8",
                errors="replace",
                timeout=self._timeout,
                env=self._environment,
                check=False,
            )
        except FileNotFoundError:
            raise CommandFailed(f"{command.argv[0]} is not installed on this host") from None
        except subprocess.TimeoutExpired:
            raise CommandFailed(f"Timed out after {self._timeout:g} s: `{command}`") from None
        return Finished(done.returncode, done.stdout, done.stderr)

    def output(self, command: Command) -> str:
        """Return a program's output. Raises CommandFailed."""
        done = self.run(command)
        if done.status != 0:
            raise failed(command, done)
        return done.output

    def do(self, commands: Commands) -> None:
        """Apply the actions of a step in their order. Raises CommandFailed at the first error."""
        for action in commands.actions:
            if isinstance(action, Command):
                self.output(action)
            elif isinstance(action, WriteFile):
                self.write(action)
            elif isinstance(action, RemoveFile):
                self.remove(action)
            else:
                self.remove_folder(action)

    def write(self, action: WriteFile, mode: int = 0o644, owner: tuple[int, int] | None = None) -> None:
        """Replace a file atomically, and create its folder if necessary. `owner` is its user and group. Raises CommandFailed."""
        folder = os.path.dirname(action.path)
        try:
            os.makedirs(folder, mode=0o755, exist_ok=True)
            handle, temporary = tempfile.mkstemp(dir=folder, prefix=".meshwork-")
            try:
                with os.fdopen(handle, "w", encoding="utf-8") as file:
                    file.write(action.text)
                    file.flush()
                    os.fsync(file.fileno())
                if owner:
                    os.chown(temporary, *owner)
                os.chmod(temporary, mode)
                os.replace(temporary, action.path)
            except OSError:
                os.unlink(temporary)
                raise
        except OSError as error:
            raise CommandFailed(f"Cannot write {action.path}: {error}") from None

    def remove(self, action: RemoveFile) -> None:
        """Remove a file, if it exists. Raises CommandFailed."""
        try:
            os.unlink(action.path)
        except FileNotFoundError:
            return
        except OSError as error:
            raise CommandFailed(f"Cannot remove {action.path}: {error}") from None

    def remove_folder(self, action: RemoveFolder) -> None:
        """Remove a folder, if it exists and is empty. Raises CommandFailed."""
        try:
            os.rmdir(action.path)
        except FileNotFoundError:
            return
        except OSError as error:
            if error.errno != errno.ENOTEMPTY:
                raise CommandFailed(f"Cannot remove {action.path}: {error}") from None
