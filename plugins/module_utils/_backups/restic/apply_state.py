# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""One backup on this host: its settings, its status, its lock and its repository."""

from __future__ import annotations

import fcntl
import json
import os
import re
import subprocess
import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import asdict, replace
from typing import IO, Any

from ..._base.core.node_names import describe_hostname
from ..._base.core.read_inventory import HOSTS
from ..._base.system.memory_files import memory_file
from .apply_files import private_file, save
from .apply_programs import Container, Ended, Programs, Result
from .model import FORMAT_VERSION, Busy, Failed, Settings, Status, TimedOut, ssh_destination
from .records import read_record
from .refusals import refusal
from .snapshots import Snapshot, read_snapshot

SETTINGS = "/etc/meshwork-swarm/backups"
STATE = "/var/lib/meshwork-swarm/backups"
CACHE = "/var/cache/meshwork-swarm/restic"
NO_LOCK = ("--no-lock",)
LOCK_SECONDS = 45
"""restic tries to write its lock to a read-only repository for up to a quarter of an hour."""


def load(path: str) -> dict[str, Any] | None:
    """Read a stored document, None without the file. Raises Failed."""
    try:
        with open(path, encoding="utf-8") as file:
            document = dict(json.load(file))
    except FileNotFoundError:
        return None
    except (ValueError, TypeError):
        raise Failed(f"{path} is damaged. Remove it, and run the playbook site") from None
    if document.get("format_version", 1) > FORMAT_VERSION:
        raise Failed(f"{path}: a newer version of meshwork.swarm wrote it. Upgrade the collection")
    return document


def store(path: str, record: Any) -> None:
    """Write a record with the version of its format."""
    save(path, json.dumps({**asdict(record), "format_version": FORMAT_VERSION}, sort_keys=True))


@contextmanager
def alone(programs: Programs, name: str) -> Iterator[None]:
    """Hold the lock with this name. Raises Busy if another process keeps it until the deadline."""

    def lock() -> None:
        try:
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise Busy("another backup or a restore of this data is running") from None

    with private_file(f"{STATE}/{name}.lock") as file:
        programs.patiently(lock)
        yield


def _stop_at_refusal(errors: str) -> None:
    found = refusal(errors)
    if found:
        raise found


class Backup:
    """A backup with the settings that the playbook site has written."""

    def __init__(self, settings: Settings, seconds: float | None = None) -> None:
        self.settings = settings
        self.name = settings.name
        self.programs = Programs(seconds or settings.timeout, list(settings.env.values()))
        self.folder = f"{STATE}/{self.name}"
        # two backups of one service would end each other's pause
        self.lock = settings.service or settings.name

    @classmethod
    def named(cls, name: str, seconds: float | None = None) -> Backup:
        """Open a backup of this host. Raises Failed."""
        document = load(f"{SETTINGS}/{name}.json")
        if document is None:
            raise Failed("this host has no settings for it. Run the playbook site with --tags volume_backups first")
        return cls(read_record(Settings, {"name": name, **document}), seconds)

    def log(self, text: str) -> None:
        """Write a line to the journal of the timer's unit."""
        sys.stdout.write(f"backup {self.name}: {text}\n")

    def tasks(self) -> list[Container]:
        """Inspect the running containers of its service on this host."""
        return self.programs.tasks(self.settings.service)

    def status(self) -> Status:
        """Read the results of the last runs."""
        return read_record(Status, load(f"{self.folder}/status.json") or {})

    @contextmanager
    def recording(self) -> Iterator[Status]:
        """Yield the status, and store its changes. A drill can run beside a backup."""
        with alone(Programs(60), f"{self.name}/status"):
            status = self.status()
            yield status
            store(f"{self.folder}/status.json", status)

    def call_restic(self, *words: str, stdout: IO[bytes] | int = subprocess.PIPE) -> Ended:
        """Run restic. The repository and the credentials are only in its environment. Raises Busy and Refused."""
        env = {"RESTIC_CACHE_DIR": CACHE, "RESTIC_REPOSITORY": self.settings.repository, **self.settings.env}
        with sftp_options(self.settings) as options:
            ended = self.programs.call(["restic", words[0], *options, *words[1:]], env, stdout=stdout, watch_errors=_stop_at_refusal)
            if ended.status:
                _stop_at_refusal(ended.errors)
            if ended.status and "already locked" in ended.errors:
                # this removes only the locks of processes that have ended
                self.programs.call(["restic", "unlock", *options], env)
                ended.checked()
        return ended

    def lock_options(self) -> tuple[str, ...]:
        """Return the option that restic needs if it cannot write its lock to the repository. Raises Busy."""
        try:
            Backup(self.settings, LOCK_SECONDS).restic("cat", "config")
        except Busy:
            raise
        except Failed:
            return NO_LOCK
        return ()

    def read_data(self, read: Callable[[Sequence[str]], Result], may_lock: bool = True) -> Result:
        """Call `read` with options of restic, so that a prune, which moves the data of all snapshots, does not break it.

        The first attempt waits for no other lock: that of a lost node stays for half an hour.
        """
        with suppress(Busy):
            if may_lock and not self.lock_options():
                return read(())
        try:
            return read(NO_LOCK)
        except TimedOut:
            raise
        except Failed:
            return self.programs.patiently(lambda: read(self.lock_options()))

    def restic(self, *words: str) -> str:
        """Run restic, and return its output. Raises Failed."""
        return self.call_restic(*words).checked()

    def restic_version(self) -> tuple[int, ...]:
        """Read the major and the minor version of restic."""
        return tuple(map(int, re.findall(r"\d+", self.restic("version"))[:2]))

    def snapshots(self) -> list[Snapshot]:
        """List its snapshots, beginning with the oldest."""
        name = self.settings.restore_from or self.name
        documents = json.loads(self.restic("snapshots", "--no-lock", "--json", "--tag", f"backup={name}"))
        snapshots = sorted(map(read_snapshot, documents or ()), key=lambda snapshot: snapshot.time)
        return [replace(snapshot, host_in_inventory=describe_hostname(HOSTS, snapshot.host)) for snapshot in snapshots]

    @contextmanager
    def pausing(self, tasks: Sequence[Container]) -> Iterator[None]:
        """Freeze tasks. The status names them, so that `resume` also works after a kill."""
        ids = tuple(task["Id"] for task in tasks if not task["State"]["Paused"])
        with self.recording() as status:
            status.paused += ids
        try:
            for container in ids:
                self.programs.run("docker", "pause", container)
            yield
        finally:
            self.resume()

    def resume(self) -> None:
        """End the pause, also after the deadline. Raises Failed."""
        paused = self.status().paused
        if not paused:
            return
        programs = Programs(60)
        for container in programs.run("docker", "ps", "-q", "--no-trunc", "--filter", "status=paused").split():
            if container in paused:
                programs.run("docker", "unpause", container)
        with self.recording() as status:
            status.paused = ()


@contextmanager
def sftp_options(settings: Settings) -> Iterator[list[str]]:
    """Yield the options of restic for `ssh_key` and `ssh_known_hosts`.

    ssh gets the key and the host keys of the entry, so that a new node needs no files of its own.
    """
    options = []
    with ExitStack() as stack:
        if settings.ssh_key:
            options += ["-oIdentitiesOnly=yes", f"-oIdentityFile={_in_memory(stack, settings.ssh_key)}"]
        if settings.ssh_known_hosts:
            options += ["-oStrictHostKeyChecking=yes", "-oUpdateHostKeys=no"]
            options.append(f"-oUserKnownHostsFile={_in_memory(stack, settings.ssh_known_hosts)}")
        command = ["ssh", "-oBatchMode=yes", "-oServerAliveInterval=60", *options, *ssh_destination(settings.repository), "-s", "sftp"]
        # sftp.args came with restic 0.16.1
        yield [f"--option=sftp.command={' '.join(command)}"] if options else []


def _in_memory(stack: ExitStack, text: str) -> str:
    """Return the path of a private file that ends with this process. ssh refuses a key without its last newline."""
    file = stack.enter_context(memory_file("ssh"))
    os.fchmod(file.fileno(), 0o600)
    file.write("\n".join(text.strip().splitlines()) + "\n")
    file.flush()
    return f"/proc/{os.getpid()}/fd/{file.fileno()}"
