# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Makes one backup of swarm_backups with restic. A systemd timer runs a copy of this file, so it imports only the standard library.

An *origin* names one history of data. It is an extended attribute of the folder, so it follows the data through a move or a restore, and
a new volume gets another one. A backup forgets only snapshots of its own origin: new, empty data never displaces older snapshots.
"""

from __future__ import annotations

import calendar
import errno
import fcntl
import hashlib
import json
import os
import re
import subprocess
import sys
import time
import uuid
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from typing import IO, Any, Callable

FORMAT_VERSION = 1
"""That of "volume-backup" in _core/formats.py: of the settings, the status and the snapshots."""
SETTINGS = "/etc/meshwork-swarm/backups"
STATE = "/var/lib/meshwork-swarm/backups"
CACHE = "/var/cache/meshwork-swarm/restic"
MACHINE_ID = "/etc/machine-id"
ORIGIN = "trusted.meshwork.swarm.origin"
"""Containers cannot see attributes of the namespace trusted."""
SERVICE_LABEL = "com.docker.swarm.service.name"
OUTPUT = "output"
RETRY_SECONDS = 5.0
_TRANSIENT = ("/dev/", "/proc/", "/sys/", "/run/", "/var/run/", "/tmp/")
Document = Mapping[str, Any]


class Failed(Exception):
    """An error with a message that has no credentials."""


class Busy(Failed):
    """Another process has a lock."""


class Programs:
    """Runs the programs of this host, until `seconds` are over."""

    def __init__(self, seconds: float, private: Sequence[str] = ()) -> None:
        self._seconds, self._until = seconds, time.monotonic() + seconds
        self._private = sorted(filter(None, private), key=len, reverse=True)

    def run(self, argv: Sequence[str], env: Document | None = None, stdin: IO[bytes] | None = None, stdout: IO[bytes] | None = None) -> str:
        """The output of a program, unless it goes to a file. Raises Failed."""
        path = f"{os.environ.get('PATH', '/bin')}:/usr/local/bin:/usr/bin"
        try:
            done = subprocess.run(
                argv,
                stdin=stdin or subprocess.DEVNULL,
                stdout=stdout or subprocess.PIPE,
                stderr=subprocess.PIPE,
                env={**os.environ, "LC_ALL": "C", "PATH": path, **(env or {})},
                timeout=max(self._until - time.monotonic(), 1),
                check=False,
            )
        except FileNotFoundError:
            raise Failed(f"{argv[0]} is not installed on this host") from None
        except subprocess.TimeoutExpired:
            raise Failed(f"Timed out after {self._seconds:g} s waiting for `{' '.join(argv[:2])}`") from None
        if done.returncode:
            errors = self._hidden(done.stderr.decode(errors="replace"))
            last = " ".join(" ".join(errors.strip().splitlines()[-4:]).split())[-600:] or "no output"
            raise (Busy if "already locked" in errors else Failed)(f"`{' '.join(argv[:2])}` failed (status {done.returncode}): {last}")
        return (done.stdout or b"").decode(errors="replace")

    def _hidden(self, text: str) -> str:
        for value in self._private:
            text = re.sub(rf"(?<!\w){re.escape(value)}(?!\w)", "***", text)
        return re.sub(r"//\S*@", "//***@", text)

    def patiently(self, act: Callable[[], Any]) -> Any:
        """Call `act` again while it is Busy. restic can wait for a lock only since 0.16."""
        while True:
            try:
                return act()
            except Busy:
                if time.monotonic() + 2 * RETRY_SECONDS > self._until:
                    raise
            time.sleep(RETRY_SECONDS)

    def containers(self, service: str = "") -> list[Document]:
        """The running containers of this host, or those of a service."""
        ids = self.run(["docker", "ps", "-q", *(["--filter", f"label={SERVICE_LABEL}={service}"] if service else [])]).split()
        return sorted(json.loads(self.run(["docker", "inspect", *ids])), key=lambda each: str(each["Name"])) if ids else []

    def volume(self, name: str) -> Document | None:
        """A volume of this host, None if it does not exist."""
        exists = name in self.run(["docker", "volume", "ls", "-q"]).split()
        return dict(json.loads(self.run(["docker", "volume", "inspect", name]))[0]) if exists else None

    def path(self, source: str) -> str:
        """Where the files of a folder or a volume are, "" for a volume that does not exist."""
        if source.startswith("/"):
            return os.path.realpath(source)
        volume = self.volume(source)
        if volume is None:
            return ""
        options = volume.get("Options") or {}
        binds = {"bind", "rbind"} & set(options.get("o", "").split(","))
        return os.path.realpath(str(options["device"] if binds else volume["Mountpoint"]))


class Backup(Programs):
    """One backup on this host, with the settings that the playbook site has written."""

    def __init__(self, settings: Document, seconds: float | None = None) -> None:
        super().__init__(seconds or settings["timeout"], list(settings["env"].values()))
        self.settings = settings
        self.name, self.service = str(settings["name"]), str(settings["service"])
        self.folder = f"{STATE}/{self.name}"
        self.sources: list[str] = [*settings["volumes"], *settings["folders"]]

    def restic(self, *words: str, stdout: IO[bytes] | None = None) -> str:
        """Run restic. The repository and the credentials are only in its environment. Raises Failed."""
        env = {"RESTIC_CACHE_DIR": CACHE, "RESTIC_REPOSITORY": self.settings["repository"], **self.settings["env"]}
        try:
            return self.run(["restic", *words], env, stdout=stdout)
        except Busy:
            # this removes only the locks of processes that have ended
            self.run(["restic", "unlock"], env)
            raise

    def status(self) -> dict[str, Any]:
        """The result of the last runs."""
        return load(f"{self.folder}/status.json") or {}

    def record(self, **changes: Any) -> None:
        """Change the status."""
        save(f"{self.folder}/status.json", json.dumps({**self.status(), **changes, "format_version": FORMAT_VERSION}, sort_keys=True))

    @contextmanager
    def alone(self) -> Iterator[None]:
        """No other backup or restore works on the service meanwhile. One would end the pause of the other."""

        def lock() -> None:
            try:
                fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                raise Busy("another backup or a restore of this data is running") from None

        with private_file(f"{STATE}/{self.service or self.name}.lock") as file:
            self.patiently(lock)
            yield

    def dump(self, container: Document, path: str) -> None:
        """Save the output of the command. restic would store a part of it from a pipe, also if the command fails."""
        with private_file(path) as file:
            self.run(["docker", "exec", container["Id"], *self.settings["command"]], stdout=file)

    def make(self) -> None:
        """Make the backup if this host has the data, and forget old snapshots. Raises Failed."""
        tasks = self.containers(self.service) if self.service else []
        if self.service and not tasks:
            return
        paths = [self.path(each) for each in self.sources]
        if not self.service and not any(map(has_content, paths)) and not self.status().get("last_success"):
            return
        self.record(running=True)
        for source in (source for source, path in zip(self.sources, paths) if not os.path.exists(path)):
            left = "" if self.service else f". If all its data has left this host, delete {self.folder}/status.json and run site"
            raise Failed(f"{source} does not exist on this host{left}")
        origin = self.origin(paths or mounted(tasks[0]))
        if self.settings["command"]:
            paths = [f"{self.folder}/{OUTPUT}"]
            self.dump(tasks[0], paths[0])
        if not any(map(has_content, paths)):
            raise Failed(f"{' and '.join(self.sources) or 'the output of the command'} is empty, so no snapshot was made")
        tags = f"backup={self.name},origin={origin}"
        output = self.patiently(lambda: self._snapshot(tasks, paths, f"{tags},format_version={FORMAT_VERSION}"))
        snapshot = json.loads(output.splitlines()[-1])["snapshot_id"][:8]
        self.record(last_success=time.time(), snapshot=snapshot, due=next_run(self, self.settings["schedule"]))
        keep = [f"--keep-{unit}={count}" for unit, count in self.settings["keep"].items()]
        if keep:
            self.patiently(lambda: self.restic("forget", "--quiet", "--prune", "--tag", tags, "--group-by", "tags", *keep))
        self.record(running=False, last_attempt=time.time(), error="")

    def _snapshot(self, tasks: Sequence[Document], paths: Sequence[str], tags: str) -> str:
        try:
            if self.settings["pause"]:
                # the service does not wait for a repository that is down
                self.restic("cat", "config")
                ids = [each["Id"] for each in tasks if not each["State"]["Paused"]]
                self.record(paused=ids)
                for each in ids:
                    self.run(["docker", "pause", each])
            return self.restic("backup", "--quiet", "--json", "--tag", tags, "--", *paths)
        finally:
            self.resume()

    def resume(self) -> None:
        """End the pause, also after the deadline. Raises Failed."""
        paused, programs = self.status().get("paused"), Programs(60)
        if paused:
            for each in programs.run(["docker", "ps", "-q", "--no-trunc", "--filter", "status=paused"]).split():
                if each in paused:
                    programs.run(["docker", "unpause", each])
            self.record(paused=[])

    def origin(self, paths: Sequence[str]) -> str:
        """The origin of the data in these paths. Without a service, nothing says which copy is in use, so each host has its own."""
        parts = set(filter(None, map(origin_of, paths)))
        if not self.service:
            with open(MACHINE_ID, encoding="ascii") as file:
                parts.add(f"host {file.read()}")
        return parts.pop() if len(parts) == 1 and self.service else hashlib.sha256(" ".join(sorted(parts)).encode()).hexdigest()[:16]

    def finish(self, result: str) -> None:
        """What systemd runs after each run, also after a kill or a timeout."""
        try:
            self.resume()
        finally:
            with suppress(FileNotFoundError):
                os.unlink(f"{self.folder}/{OUTPUT}")
            if self.status().get("running"):
                self.record(running=False, last_attempt=time.time(), error=f"it was interrupted ({result})")


def origin_of(path: str, new: str = "") -> str:
    """The origin of a folder, which gets one if it has none, or the `new` one. "" on a file system without attributes, such as NFS."""
    if not new:
        with suppress(OSError):
            return os.getxattr(path, ORIGIN).decode()
    origin = new or uuid.uuid4().hex[:16]
    try:
        os.setxattr(path, ORIGIN, origin.encode())
    except OSError as error:
        if error.errno not in (errno.ENOTSUP, errno.EROFS):
            raise
        return ""
    return origin


def mounted(container: Document) -> list[str]:
    """The folders in which a container keeps data that outlasts it."""
    mounts = [each for each in container["Mounts"] if each.get("RW") and not re.fullmatch("[0-9a-f]{64}", each.get("Name") or "")]
    return [each["Source"] for each in mounts if os.path.isdir(each["Source"]) and not f"{each['Source']}/".startswith(_TRANSIENT)]


def has_content(path: str) -> bool:
    """Whether a folder has an entry, or a file a byte. A new file system has only lost+found."""
    if os.path.isdir(path):
        return bool(set(os.listdir(path)) - {"lost+found"})
    return os.path.isfile(path) and os.path.getsize(path) > 0


def next_run(programs: Programs, schedule: str) -> int:
    """When a timer with this schedule runs next, in seconds since 1970. Raises Failed."""
    times = re.findall(
        r"(\d{4}-\d\d-\d\d \d\d:\d\d:\d\d) UTC$", programs.run(["systemd-analyze", "calendar", "--", schedule]), re.MULTILINE
    )
    found = calendar.timegm(time.strptime(times[-1], "%Y-%m-%d %H:%M:%S")) if times else 0
    if found < time.time() - 60:
        raise Failed("its time is over")
    return found


def load(path: str) -> dict[str, Any] | None:
    """The settings or the status in a file, None without the file. Raises Failed."""
    try:
        with open(path, encoding="utf-8") as file:
            document = dict(json.load(file))
    except FileNotFoundError:
        return None
    except (ValueError, TypeError):
        raise Failed(f"{path} is damaged. Remove it, and run the playbook site") from None
    if document.get("format_version", 1) > FORMAT_VERSION:
        raise Failed(f"{path}: a newer release of meshwork.swarm has written it. Upgrade the collection")
    return document


def private_file(path: str) -> IO[bytes]:
    """An empty file that only root can read."""
    folder = os.path.dirname(path)
    os.makedirs(os.path.dirname(folder), 0o755, exist_ok=True)
    os.makedirs(folder, 0o700, exist_ok=True)
    return os.fdopen(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "wb")


def save(path: str, text: str) -> None:
    """Replace a private file atomically."""
    with private_file(f"{path}.new") as file:
        file.write(text.encode())
        file.flush()
        os.fsync(file.fileno())
    os.replace(f"{path}.new", path)


def main(action: str, name: str) -> str | None:
    """Run the `action` "make" or "finish". Returns the error."""
    settings = load(f"{SETTINGS}/{name}.json")
    if settings is None:
        return f"backup {name}: this host has no settings for it. Run the playbook site."
    backup = Backup(settings)
    try:
        if action == "finish":
            backup.finish(os.environ.get("SERVICE_RESULT", "unknown"))
        else:
            with backup.alone():
                backup.make()
    except (Failed, OSError) as error:
        backup.record(running=False, last_attempt=time.time(), error=str(error))
        return f"backup {name}: {error}"
    return None


if __name__ == "__main__":
    # only the timer gets here, without Ansible and its exit_json
    raise SystemExit(main(*sys.argv[1:]))
