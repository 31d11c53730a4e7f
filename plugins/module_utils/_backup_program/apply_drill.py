# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The drill of the timer. A worker cannot create a service, so it copies the running task into a container."""

from __future__ import annotations

import http.client
import json
import os
import socket
from collections.abc import Mapping
from contextlib import closing
from pathlib import Path
from typing import Any

from .apply_backup import NothingHere, folders_in_use, lineage_of
from .apply_build import Builder
from .apply_files import unescaped
from .apply_load import Loader, check_repository, record_drill, recording_failure
from .apply_programs import Container, next_run
from .apply_state import Backup, load, store
from .job import FILES, SCHEDULED_DRILL, Job, Prepared
from .model import Failed
from .mounts import TEMPORARY_LABEL, read_mounts, temporary_mounts
from .records import read_record
from .snapshots import Snapshot, choose

SOCKET = "/var/run/docker.sock"
START_SECONDS = 600


def run_drill(backup: Backup) -> Snapshot:
    """Check the repository, and restore the last snapshot of this host's data beside it. Raises Failed."""
    settings = backup.settings
    tasks = backup.tasks()
    has_data = bool(tasks) if settings.service else bool(backup.status().last_success)
    if not has_data:
        raise NothingHere("this host does not have the data of the backup")
    with recording_failure(backup):
        snapshots = backup.snapshots()
    if not snapshots and not backup.status().last_success:
        with backup.recording() as status:
            status.test_due = next_run(settings.test_schedule)
        raise NothingHere("the backup has no snapshot yet")
    with backup.recording() as status:
        status.testing = True
    with recording_failure(backup):
        snapshot = _last_snapshot(backup, snapshots)
        check_repository(backup)
        builder = Builder(backup, SCHEDULED_DRILL)
        mounts = read_mounts(tasks[0]["HostConfig"].get("Mounts") or ()) if tasks else ()
        job = builder.job(snapshot, mounts)
        store(_job_file(backup), job)
        prepared = builder.prepare(job)
        if job.method != FILES or settings.test_command:
            _create_container(job.temporary_name, _copy_of(tasks[0], job, prepared, settings.service))
            backup.programs.run("docker", "start", job.temporary_name)
            Loader(builder, job, START_SECONDS).run(settings.test_command)
    record_drill(backup)
    return snapshot


def finish_drill(backup: Backup, result: str) -> None:
    """Remove what a drill has built, also after a kill or a timeout."""
    if backup.status().testing:
        record_drill(backup, f"it was interrupted ({result})")
    document = load(_job_file(backup))
    if document:
        Builder(backup, SCHEDULED_DRILL).discard(read_record(Job, document).sources)
        os.unlink(_job_file(backup))


def _job_file(backup: Backup) -> str:
    return f"{backup.folder}/drill.json"


def _last_snapshot(backup: Backup, snapshots: list[Snapshot]) -> Snapshot:
    """Choose the last complete snapshot, if possible of the data that this host has."""
    lineage = lineage_of(backup, folders_in_use(backup))
    complete = [snapshot for snapshot in snapshots if not snapshot.is_incomplete]
    candidates = [snapshot for snapshot in complete if snapshot.lineage == lineage] or complete
    if not candidates:
        raise Failed("its repository has no complete snapshot of it")
    return choose(candidates, candidates[-1].id, os.uname().nodename)


def _copy_of(task: Container, job: Job, prepared: Prepared, service: str) -> dict[str, Any]:
    """Define a container that is like a task, with the new data and without a network."""
    mounts = temporary_mounts(task["HostConfig"].get("Mounts") or (), prepared.replacements, job.temporary_name)
    host_config = {
        **task["HostConfig"],
        "Mounts": [*mounts, *_secret_mounts(task)],
        "NetworkMode": "none",
        "PortBindings": {},
        "ExtraHosts": [f"{name}:127.0.0.1" for name in (service, task["Config"]["Hostname"])],
        "LogConfig": {"Type": "local"},
    }
    labels = {TEMPORARY_LABEL: job.temporary_name}
    return {**task["Config"], "Image": task["Image"], "Labels": labels, "HostConfig": host_config}


def _secret_mounts(task: Container) -> list[dict[str, Any]]:
    """Mount the secrets and configs of a task. Docker keeps them in a tmpfs, and `inspect` omits them."""
    folder = Path(task["HostnamePath"]).parent / "mounts" / "secrets"
    mounts = []
    for line in Path(f"/proc/{task['State']['Pid']}/mountinfo").read_text(encoding="utf-8").splitlines():
        fields = line.split()
        source = folder / fields[3].lstrip("/")
        if source.is_file():
            mounts.append({"Type": "bind", "Source": str(source), "Target": unescaped(fields[4]), "ReadOnly": True})
    return mounts


def _create_container(name: str, definition: Mapping[str, Any]) -> None:
    """Create a container through the API. The docker CLI would have its variables in a command line."""
    with closing(http.client.HTTPConnection("docker")) as connection:
        connection.sock = socket.socket(socket.AF_UNIX)
        connection.sock.settimeout(120)
        connection.sock.connect(SOCKET)
        headers = {"Content-Type": "application/json"}
        connection.request("POST", f"/containers/create?name={name}", json.dumps(definition), headers)
        response = connection.getresponse()
        if response.status != http.client.CREATED:
            raise Failed(f"Docker does not create the temporary container: {json.load(response).get('message')}")
