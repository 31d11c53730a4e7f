# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Watches the tasks of a host while the module reads the other evidence."""

from __future__ import annotations

import hashlib
import json
import os
import re
import time
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, suppress
from dataclasses import replace
from typing import Any

from ..._base.core.docker_names import SERVICE_LABEL
from ..._base.core.errors import EngineError, EngineUnreachable, SwarmError
from ..._base.core.table import Document
from ..._base.core.waiting import look_until
from ..._base.kernel import host_network
from ..._base.kernel.namespaces import Namespace
from ..._base.kernel.socket_load import unaccepted
from ..._cluster.membership.model import instant
from ..._networks.connectivity.read_programs import program_ports
from ..._services.http_checks.model import Check, parse_check
from ..._services.http_checks.send_http import send_check
from .activity import Activity, Image, Usage
from .cluster import DEFAULT_ROUTE
from .read_attempts import MAX_SHOWN, AnswerWatch, count_unroutable, read_exhausted, read_unanswered
from .read_cgroups import CgroupWatch, cgroup_members, find_cgroup
from .read_host import text_of
from .read_mounts import Mount, read_mounts
from .read_processes import read_file_limits, read_lock_holders, read_sleeps, read_users, still_blocked
from .read_task_mounts import MountWatch, Questions
from .read_tasks import TASK_ID

MAX_TASKS = 200
"""Each needs three open files, of usually 1024."""
MAX_THREADS = 500
"""Of each task."""
MAX_REQUESTS = 16
LOOPBACK = {"0.0.0.0": "127.0.0.1", "::": "127.0.0.1"}
BEHAVIOR = ("Env", "Entrypoint", "Cmd", "User", "WorkingDir")


class Watch:
    """The tasks of this host, for at least `seconds`. `unread` gets what cannot be watched."""

    def __init__(self, seconds: float, unread: dict[str, str]) -> None:
        self._seconds = seconds
        self._unread = unread
        self._end = 0.0
        self._opened = ExitStack()
        self._tasks: list[_TaskWatch] = []

    def begin(self, engine: Any) -> None:
        """Take the first sample of each running task."""
        if self._seconds <= 0:
            return
        listed = engine.get("/containers/json") or ()
        tasks = [entry for entry in listed if entry["State"] == "running" and TASK_ID in (entry.get("Labels") or {})]
        if len(tasks) > MAX_TASKS:
            self._unread["tasks"] = f"the doctor watches only the newest {MAX_TASKS} of a node"
        questions = self._opened.enter_context(closing(Questions()))
        holders = read_lock_holders()
        for entry in tasks[:MAX_TASKS]:
            try:
                container = engine.get(f"/containers/{entry['Id']}/json")
            except EngineError:
                # it was removed in the meantime
                continue
            except EngineUnreachable as error:
                self._unread["tasks"] = str(error)
                break
            try:
                self._tasks.append(_TaskWatch(container, read_image(engine, container), questions, holders, self._opened))
            except (OSError, SwarmError) as error:
                self._note(container, error)
        self._end = time.monotonic() + self._seconds

    def finish(self, failed_checks: Sequence[Document] = ()) -> list[Activity]:
        """Wait for the end of the watch, and return what each task has done.

        An idle task makes no attempt. So those with `failed_checks` get these requests again.
        """
        activities = []
        with self._opened:
            self._repeat([parse_check(entry, "_repeat") for entry in failed_checks])
            if self._tasks:
                look_until(time.monotonic, lambda now: now >= self._end, self._seconds)
            host_mounts = read_mounts()
            for task in self._tasks:
                if not task.cgroup:
                    self._unread["limits and child processes of tasks"] = "the doctor reads only cgroup v2"
                try:
                    activities.append(task.activity(host_mounts))
                except (OSError, SwarmError) as error:
                    self._note(task.container, error)
        return activities

    def _repeat(self, checks: Sequence[Check]) -> None:
        requests = [(task, check) for task in self._tasks for check in checks if check.service == task.service]
        with ThreadPoolExecutor(MAX_REQUESTS) as pool:
            for task, check in requests[:MAX_REQUESTS]:
                # it has no effect but the request, so the error of a task that has ended does not matter
                pool.submit(task.ask, check)

    def _note(self, container: Document, error: Exception) -> None:
        """Keep the error, unless the task has ended."""
        if os.path.exists(f"/proc/{container['State']['Pid']}/ns/net"):
            self._unread[f"tasks of {container['Config']['Labels'].get(SERVICE_LABEL)}"] = str(error)


class _TaskWatch:
    def __init__(self, container: Document, image: Image, questions: Questions, holders: Mapping[int, int], opened: ExitStack) -> None:
        self.container = container
        self.service = container["Config"]["Labels"].get(SERVICE_LABEL, "")
        self._image = image
        self._pid = container["State"]["Pid"]
        self.cgroup = find_cgroup(self._pid, container["Id"])
        self._counters = CgroupWatch(self.cgroup) if self.cgroup else None
        self._sleeps = read_sleeps(self._members("cgroup.threads"), self._pid, holders)
        self._mounts = MountWatch(container, questions)
        self._answers = None
        path = f"/proc/{self._pid}/ns/net"
        # in the network of the host, nothing distinguishes the packets of a task
        if not os.path.samefile(path, "/proc/self/ns/net"):
            self._namespace = opened.enter_context(closing(Namespace(path)))
            self._answers = AnswerWatch(self._namespace, opened)
            with self._namespace.entered():
                self._unaccepted = unaccepted()
                self._unroutable = count_unroutable()

    def ask(self, check: Check) -> None:
        """Send a check to this task. A refusal would look like its own attempt, so the port must be open."""
        if not self._answers:
            return
        with self._namespace.entered():
            addresses = program_ports().get(f"{check.port}/tcp")
            if addresses:
                send_check(check, LOOPBACK.get(addresses[0], addresses[0]), check.port)

    def _members(self, file: str) -> list[int]:
        return cgroup_members(self.cgroup, file)[:MAX_THREADS] if self.cgroup else [self._pid]

    def activity(self, host_mounts: Sequence[Mount]) -> Activity:
        processes = self._members("cgroup.procs")
        blocked = still_blocked(self._sleeps)[:MAX_SHOWN]
        activity = Activity(
            task=self.container["Config"]["Labels"][TASK_ID],
            service=self.service,
            container=self.container["Id"][:12],
            age=round(time.time() - (instant(self.container["State"]["StartedAt"]) or 0.0), 1),
            image=self._image,
            usage=self._counters.usage() if self._counters else Usage(),
            blocked=[replace(thread, disk_is_busy=self._mounts.disk_is_busy()) for thread in blocked],
            file_limits=read_file_limits(processes),
            mounts=self._mounts.mounts(host_mounts, read_users(processes)),
        )
        if not self._answers:
            return activity
        search = re.findall(r"^search (.*)", text_of(self.container["ResolvConfPath"]), re.M)
        with self._namespace.entered():
            queues = unaccepted()
            listening = program_ports()
            still_unaccepted = {port: queues[port] for port, count in self._unaccepted.items() if queues.get(port, 0) >= count}
            return replace(
                activity,
                listening=listening,
                unaccepted=still_unaccepted,
                has_gateway=DEFAULT_ROUTE in host_network.gateways(),
                unroutable=count_unroutable() - self._unroutable,
                exhausted=read_exhausted(),
                failed_names=self._answers.failed_names(" ".join(search).split()),
                failed_connections=[*self._answers.refusals(), *read_unanswered()],
            )


def read_image(engine: Any, container: Document) -> Image:
    """Return the image of a container. Its ID depends on the image store, so it cannot be compared."""
    image = Image(container["Config"]["Image"], container["Image"].rpartition(":")[2][:12])
    # the image can have been removed by force
    with suppress(EngineError):
        document = engine.get(f"/images/{container['Image']}/json")
        settings = [(document.get("Config") or {}).get(key) or None for key in BEHAVIOR]
        content = hashlib.sha256(json.dumps([document["RootFS"].get("Layers"), settings]).encode())
        platform = f"{document.get('Architecture')}/{document.get('Variant') or ''}"
        created = str(document.get("Created") or "")[:16].replace("T", " ")
        return replace(image, content=content.hexdigest()[:12], platform=platform, created=created)
    return image
