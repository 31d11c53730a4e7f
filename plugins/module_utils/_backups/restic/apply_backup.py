# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Makes one snapshot with restic, and forgets old ones."""

from __future__ import annotations

import errno
import json
import os
import re
import stat
import tempfile
import time
from collections.abc import Mapping, Sequence
from pathlib import Path

from . import apply_files as files
from .apply_programs import Container, Ended, Programs, last_lines, next_run, tail
from .apply_sqlite import COPIES, copied_databases
from .apply_state import Backup
from .apply_storage import Storage, uses
from .apply_substitutes import with_substitutes
from .databases import DATABASES
from .model import FORMAT_VERSION, Busy, Failed
from .read_task import ON_ANONYMOUS_VOLUME, anonymous_database, is_anonymous, swarm_id
from .retention import expired
from .snapshots import (
    DUMP_FILE,
    STRANGER,
    Lineage,
    Own,
    Snapshot,
    combined_origin,
    earlier_data,
    hashed_origin,
    histories,
    second_writer,
)

MACHINE_ID = "/etc/machine-id"
UNREAD_FILES = 3
"""The status of restic if it has saved a snapshot without some files."""
_TRANSIENT = ("/dev/", "/proc/", "/sys/", "/run/", "/var/run/", "/tmp/")
WITHOUT_ORIGIN = (
    "its file system has no extended attributes, so new data looks like the old, and no snapshot is forgotten. "
    "To apply `keep` anyway, set `forget_without_origin: true`"
)


class NothingHere(Failed):
    """This host does not have the data of the backup."""


def storage_of(backup: Backup) -> Storage:
    """Return the storage through which a backup reads."""
    return Storage(backup.programs, f"backup-{backup.name}")


def make_backup(backup: Backup, manual: bool) -> str:
    """Save the data of this host, and return the ID of the snapshot. Raises Failed."""
    settings = backup.settings
    if settings.restore_only:
        raise NothingHere("its entry has `restore_only: true`")
    tasks = backup.tasks()
    if settings.service and not tasks:
        raise NothingHere(f"no task of service {settings.service} runs on this host")
    sources = _reach_sources(backup)
    with backup.recording() as status:
        status.running = True
    folders = list(sources.values()) or data_folders(tasks[0])
    origins = set(map(files.ensure_origin, folders))
    lineage = lineage_of(backup, folders)
    paths = sorted(set(sources.values()))
    warnings = _unused_volumes(backup, sources)
    misplaced = anonymous_database(tasks[0]) if tasks else ""
    if misplaced:
        warnings.append(ON_ANONYMOUS_VOLUME.format(service=settings.service, folder=misplaced))
        if sources and not any(map(_has_files, paths)):
            raise Failed(f"{' and '.join(sources)} has no files, so no snapshot was made: {warnings[-1]}")
        if not sources:
            # the next task starts empty, and its dumps must not displace these
            lineage = Lineage(hashed_origin({tasks[0]["Id"]}))
    if not sources:
        paths = [f"{backup.folder}/{DUMP_FILE}"]
        dump(backup, tasks[0], paths[0])
    if not any(map(files.has_content, paths)):
        raise Failed(f"{' and '.join(sources) or 'the output of the command'} is empty, so no snapshot was made")
    swarm = swarm_id(backup.programs)
    tags = _tags(backup, lineage, swarm, sources, manual)
    snapshot, findings = _save(backup, tasks, paths, tags)
    warnings += findings
    with backup.recording() as status:
        status.last_success = time.time()
        status.snapshot = snapshot
        status.generation = lineage.generation
        status.due = next_run(settings.schedule)
    if settings.keep and "" in origins and not settings.forget_without_origin:
        warnings.append(WITHOUT_ORIGIN)
    snapshots = backup.snapshots()
    own = read_own(backup, snapshots)
    with backup.recording() as status:
        status.histories = histories(snapshots)
        status.second_writer = second_writer(snapshots, own, time.time())
        status.warning = ". Also, ".join(warnings)
    if WITHOUT_ORIGIN not in warnings and not (misplaced and sources):
        _forget(backup, expired(snapshots, settings.keep, lineage, swarm, time.time()), manual)
    return snapshot


def _has_files(path: str) -> bool:
    return any(not stat.S_ISDIR(status.st_mode) for _path, status in files.walk(path))


def _reach_sources(backup: Backup) -> dict[str, str]:
    """Find the path of each volume and folder. Raises Failed."""
    storage = storage_of(backup)
    sources = {source: storage.reach(source) for source in backup.settings.sources}
    is_expected_here = backup.settings.service or backup.status().last_success
    if not is_expected_here and not any(map(files.has_content, sources.values())):
        raise NothingHere(f"this host has no data in {' and '.join(sources)}")
    for source, path in sources.items():
        if not os.path.exists(path):
            message = f"{source} does not exist on this host"
            if not backup.settings.service:
                message += f". If all its data has left this host, delete {backup.folder}/status.json and run site"
            raise Failed(message)
    return sources


def _unused_volumes(backup: Backup, sources: Mapping[str, str]) -> list[str]:
    """Warn about each volume that the service does not mount: its snapshots would never change."""
    tasks = backup.tasks()
    warnings = []
    for name in backup.settings.volumes:
        if tasks and not any(uses(task, name, sources[name]) for task in tasks):
            warnings.append(f"it saves volume {name}, which service {backup.settings.service} does not mount. Correct `volumes`")
    return warnings


def data_folders(task: Container) -> list[str]:
    """List the folders in which a container keeps data that outlasts it."""
    folders = []
    for mount in task["Mounts"]:
        source = mount.get("Source") or ""
        if mount.get("RW") and not is_anonymous(mount) and os.path.isdir(source) and not f"{source}/".startswith(_TRANSIENT):
            folders.append(source)
    return folders


def _marks(folders: Sequence[str], name: str) -> set[str]:
    return {files.read_mark(folder, name) or "" for folder in folders} - {""}


def lineage_of(backup: Backup, folders: Sequence[str]) -> Lineage:
    """Read the lineage of the data in these folders."""
    origins = _marks(folders, files.ORIGIN)
    generation = max(map(int, _marks(folders, files.GENERATION)), default=0)
    if backup.settings.service:
        return Lineage(combined_origin(origins), generation)
    # without a service, nothing says which copy is in use, so each host has its own origin
    host = f"host {Path(MACHINE_ID).read_text(encoding='ascii')}"
    return Lineage(hashed_origin({*origins, host}))


def folders_in_use(backup: Backup) -> list[str]:
    """List the folders that have the data of the backup on this host, without a change."""
    if backup.settings.sources:
        return list(map(storage_of(backup).peek, backup.settings.sources))
    tasks = backup.tasks()
    return data_folders(tasks[0]) if tasks else []


def read_own(backup: Backup, snapshots: Sequence[Snapshot]) -> Own:
    """Read what this host knows about its own data."""
    if backup.settings.restore_only:
        return STRANGER
    status = backup.status()
    # the status can also name a snapshot that the host has only restored
    made_here = [snapshot.short_id for snapshot in snapshots if snapshot.host == os.uname().nodename]
    saved = status.snapshot if status.last_attempt and status.snapshot in made_here else ""
    in_use = lineage_of(backup, folders_in_use(backup)) if backup.tasks() else None
    return Own(swarm_id(backup.programs), status.restored, saved, in_use)


def unrestored_snapshot(backup: Backup) -> str:
    """Describe the last snapshot of earlier data if the service runs here on new data, else ""."""
    status = backup.status()
    if not status.histories or not backup.tasks():
        return ""
    # a file system without attributes does not show whose data it has
    folders = [folder for folder in folders_in_use(backup) if files.read_mark(folder, files.ORIGIN) is not None]
    if not folders or _marks(folders, files.GENERATION):
        return ""
    return earlier_data(status.histories, _marks(folders, files.ORIGIN), time.time())


def dump(backup: Backup, task: Container, path: str) -> None:
    """Write the dump to a file. From a pipe, restic would also save that of a command that fails."""
    database = backup.settings.database
    command = DATABASES[database].dump if database else backup.settings.command
    with files.private_file(path) as file:
        argv = ["docker", "exec", task["Id"], *command]
        backup.programs.call(argv, stdout=file, watch=lambda: files.check_space([(path, 0)])).checked()
    check_dump(database, path)


def check_dump(database: str, path: str, plain: bool = False) -> None:
    """Raises Failed if the dump of a `database` lacks its end."""
    with open(path, "rb") as file:
        if database and not DATABASES[database].is_complete(tail(file, 4096), plain):
            raise Failed(f"the dump of {database} is incomplete: its last line is missing")


def _tags(backup: Backup, lineage: Lineage, swarm: str, sources: Mapping[str, str], manual: bool) -> list[str]:
    """Build the tags."""
    tags = [f"backup={backup.name}", f"origin={lineage.origin}", f"format_version={FORMAT_VERSION}"]
    if swarm:
        tags.append(f"swarm={swarm}")
    if lineage.generation:
        tags.append(f"generation={lineage.generation}")
    if backup.settings.database:
        tags.append(f"database={backup.settings.database}")
    if manual:
        tags.append("manual=true")
    storage = storage_of(backup)
    paths = sorted(set(sources.values()))
    for name, path in sources.items():
        volume = storage.volume(name)
        if volume and (volume.driver != "local" or not path.endswith(f"/volumes/{name}/_data")):
            # a plugin has another path on each host, and a new host does not know which folder a volume binds
            tags.append(f"volume.{name}={paths.index(path)}")
    return tags


def pattern_of(path: str) -> str:
    """Escape a path for --include and --exclude."""
    return re.sub(r"([\\*?\[])", r"\\\1", path)


def _save(backup: Backup, tasks: Sequence[Container], paths: Sequence[str], tags: Sequence[str]) -> tuple[str, list[str]]:
    """Make the snapshot, and return its ID and the warnings about its databases. Raises Failed."""
    excluded = [f"--exclude={pattern_of(path)}/{files.WORK_FOLDER}" for path in paths]
    words = ["--quiet", "--json", "--tag", ",".join(tags), *excluded, "--", *paths]
    if backup.settings.pause:
        return _saved_snapshot(backup, backup.programs.patiently(lambda: _save_paused(backup, tasks, words))), []
    changing = paths if backup.settings.sources else []
    with copied_databases(backup.programs, changing, f"{backup.folder}/{COPIES}") as copies:
        ended = with_substitutes(copies.made, lambda: _save_without(backup, copies.merged, words))
        return _saved_snapshot(backup, ended, copies.flaw()), copies.warnings


def _save_without(backup: Backup, left_out: Sequence[str], words: Sequence[str]) -> Ended:
    # a volume can have more databases than a command line
    with tempfile.NamedTemporaryFile() as patterns:
        for path in left_out:
            # restic reads lines, and expands the variables in them
            patterns.write(os.fsencode(pattern_of(path).replace("$", "$$").replace("\n", "?") + "\n"))
        patterns.flush()
        return backup.programs.patiently(lambda: backup.call_restic("backup", f"--exclude-file={patterns.name}", *words))


def _save_paused(backup: Backup, tasks: Sequence[Container], words: Sequence[str]) -> Ended:
    # the service does not wait for a repository that is down
    backup.restic("cat", "config")
    with backup.pausing(tasks):
        return backup.call_restic("backup", *words)


def _saved_snapshot(backup: Backup, ended: Ended, flaw: str = "") -> str:
    """Return the ID of the new snapshot. One that lacks files, or has the `flaw` of a database, gets a tag, and raises Failed."""
    if ended.status != UNREAD_FILES:
        ended.checked()
    snapshot = str(json.loads(ended.output.splitlines()[-1])["snapshot_id"][:8])
    if ended.status == UNREAD_FILES and not only_vanished_files(ended.errors):
        error = f"its snapshot lacks files that restic could not read: {last_lines(ended.errors)}"
    elif flaw:
        error = f"{flaw}. Correct this, or set `pause: true`"
    else:
        return snapshot
    backup.programs.patiently(lambda: backup.restic("tag", "--add", "incomplete=true", snapshot))
    raise Failed(error)


def only_vanished_files(errors: str) -> bool:
    """Return whether all files that restic could not read were deleted meanwhile. Before 0.18, that is an error."""
    vanished = []
    for line in errors.splitlines():
        if line.startswith('{"message_type":"error"'):
            try:
                report = json.loads(line)
            except ValueError:
                return False
            vanished.append(report["error"].get("Err") == errno.ENOENT or not os.path.lexists(report["item"]))
    return bool(vanished) and all(vanished)


def _forget(backup: Backup, snapshots: Sequence[Snapshot], manual: bool) -> None:
    """Forget snapshots, and delete their data. A person does not wait for the lock of the repository."""
    ids = [snapshot.id for snapshot in snapshots]
    if not ids:
        return
    waiting = Programs(0) if manual else backup.programs
    try:
        waiting.patiently(lambda: backup.restic("forget", "--quiet", "--prune", *ids))
    except Busy:
        backup.log("another backup or a restore uses the repository, so the next run forgets the old snapshots")
