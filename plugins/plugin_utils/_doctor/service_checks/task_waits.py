# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What is a task waiting for? Judges its limits, its blocked processes, its mounts and its image."""

from collections.abc import Container, Iterator
from dataclasses import replace

from ....module_utils._diagnosis.evidence.activity import LOCK, OUTPUT, Activity, Blocked, DataMount, Image
from ....module_utils._diagnosis.evidence.cluster import Cluster, HostState
from ....module_utils._services.secrets.use import IN_PROGRESS
from ..findings.directory import Directory
from ..findings.model import BLOCKED, IMAGE, LIMIT, MOUNT, listed
from ..findings.observations import Observation, Weight

NEARLY_ALWAYS = 0.85
MOSTLY = 0.7
OFTEN = 0.3
"""Shares of the time."""
MIN_PERIODS = 10
"""Of the CPU quota, usually 100 ms each. Fewer ones are a short burst."""
RESOURCES = {"cpu": "the CPU", "memory": "memory", "io": "its disks"}


def observe_waits(cluster: Cluster, working: Container[str]) -> Iterator[Observation]:
    """Return the observations about all running tasks. The `working` services have passed their checks."""
    called = Directory(cluster).called()
    for host in cluster.active:
        for task in host.activities:
            # a limit that slows a task down does what it is for, unless a client waits too long
            has_clients = bool(task.listening) and task.service not in working
            slowed = [*_cpu(task, has_clients), *_memory(task, has_clients)]
            if task.service not in called:
                # the port of a worker can be for its metrics only
                slowed = [replace(limit, weight=max(limit.weight, Weight.SUSPECT)) for limit in slowed]
            for observation in (*_mounts(host, task), *slowed, *_counts(task), *_waits(task)):
                yield replace(observation, service=task.service, host=host.name)
    yield from _images(cluster)


def _cpu(task: Activity, has_clients: bool) -> Iterator[Observation]:
    """Judge the throttling. A busy node makes a task wait, too, but then it does not reach its limit."""
    usage = task.usage
    if not usage.throttled_seconds or usage.periods < MIN_PERIODS:
        return
    stopped = usage.throttled_seconds / (usage.throttled_seconds + usage.cpu_seconds)
    weight = Weight.DETAIL
    if has_clients and usage.throttled_periods >= usage.periods / 2:
        weight = Weight.LIKELY
        if stopped >= MOSTLY:
            # the kernel adds up the waits on all CPUs, so a task with many threads reaches this share also with a generous limit
            weight = Weight.FAULT if stopped >= NEARLY_ALWAYS and usage.cpu_limit < 1 else Weight.SUSPECT
    yield Observation(
        LIMIT,
        weight,
        seen=f"a task is throttled for {stopped:.0%} of the time in which it wants to run",
        cause=f"it uses up its CPU limit of {usage.cpu_limit:g}",
        fix="Raise the CPU limit of the service, or move its background work to another service",
        impact="it answers slowly, also on an idle node",
    )


def _memory(task: Activity, has_clients: bool) -> Iterator[Observation]:
    usage = task.usage
    cause = "the node lacks memory"
    fix = "Set memory reservations and limits for the services, or add memory"
    if usage.memory_limit:
        cause = f"it reaches its memory limit of {usage.memory_limit / 2**20:g} MiB"
        fix = "Raise the memory limit of the service, or let the program use less"
    # each task that reads or writes many files reaches its limit with the page cache, and works
    if usage.memory_limit_hits and usage.pressure["memory"] >= OFTEN:
        weight = Weight.FAULT if has_clients and usage.thrashes else Weight.LIKELY
        yield Observation(LIMIT, weight, f"a task waits for memory {usage.pressure['memory']:.0%} of the time", cause, fix)
    if usage.oom_kills_ever:
        weight = Weight.FAULT if usage.oom_kills else Weight.SUSPECT
        seen = f"the kernel has killed {usage.oom_kills_ever} of the processes of a running task (OOM)"
        yield Observation(LIMIT, weight, seen, cause, fix)


def _counts(task: Activity) -> Iterator[Observation]:
    """Judge the limits for processes and open files."""
    usage = task.usage
    if usage.refused_forks_ever and usage.pids_limit:
        yield Observation(
            LIMIT,
            Weight.FAULT if usage.refused_forks or usage.pids >= usage.pids_limit else Weight.SUSPECT,
            seen=f"the kernel has refused {usage.refused_forks_ever} new processes or threads of a task",
            cause=f"it reaches its pids limit of {usage.pids_limit}",
            fix="Raise the pids limit of the service. If the task collects zombies, set `init: true`",
        )
    for program, limit in task.file_limits.items():
        yield Observation(
            LIMIT,
            Weight.FAULT,
            seen=f"{program} cannot open another file or connection",
            cause=f"it has reached its limit of {limit} open files",
            fix="Raise the ulimit nofile of the service, or find out why the program keeps its files open",
        )


def _waits(task: Activity) -> Iterator[Observation]:
    if task.usage.frozen:
        cause = "its cgroup is frozen, although Docker has not paused it"
        yield Observation(BLOCKED, Weight.FAULT, "no process of a task runs", cause, _replace_tasks(task))
    # a file system that has failed is the cause of these waits
    if not any(mount.failure for mount in task.mounts):
        for thread in task.blocked:
            yield _blocked(task, thread)
    for port, count in task.unaccepted.items():
        cause = f"the program does not accept connections on {port} in time"
        fix = f"Read `docker service logs {task.service}`. The program hangs, or needs more workers"
        yield Observation(BLOCKED, Weight.LIKELY, f"{count} connections wait for a task", cause, fix)
    for resource, share in task.usage.pressure.items():
        if share >= OFTEN:
            seen = f"a task stands still for {min(share, 1):.0%} of the time"
            yield Observation(LIMIT, Weight.DETAIL, seen, f"it waits for {RESOURCES[resource]}", "")


def _blocked(task: Activity, thread: Blocked) -> Observation:
    seen = f"{thread.program} (PID {thread.pid}) stays blocked"
    if thread.reason == OUTPUT:
        fix = "Start the server of its log driver, or set the log option `mode: non-blocking`"
        return Observation(BLOCKED, Weight.FAULT, seen, "it writes to its log, and the log driver does not read", fix)
    if thread.reason == LOCK:
        cause = f"it waits for a lock on {thread.path}, which {thread.holder} holds"
        return Observation(BLOCKED, Weight.SUSPECT, seen, cause, "Unless it is a standby, end the process with the lock")
    if thread.path:
        seen += f" on {thread.path}"
    if thread.function:
        seen += f" in {thread.function}"
    mounts = [mount for mount in task.mounts if mount.point and mount.target != "/"]
    used = [mount for mount in mounts if f"{thread.path}/".startswith(f"{mount.target}/")]
    used = used or [mount for mount in mounts if mount.writable] or mounts
    cause = "it waits in the kernel (state D), usually for a file system that hangs or is frozen"
    if used:
        cause += ". It uses " + listed([f"{mount.target} ({mount.kind} at {mount.point} on the host)" for mount in used])
    # on a disk that is only busy, one long call takes seconds, too
    weight = Weight.LIKELY if thread.disk_is_busy else Weight.FAULT
    fix = "Read `dmesg` on the host, and check the disk or its server. `fsfreeze -u MOUNTPOINT` thaws a frozen one"
    return Observation(BLOCKED, weight, seen, cause, fix)


def _replace_tasks(task: Activity) -> str:
    return f"Replace the tasks: `docker service update --force {task.service}`"


def _mounts(host: HostState, task: Activity) -> Iterator[Observation]:
    # the disk of Docker has its own finding
    if any(disk["read_only"] for disk in host.evidence["disks"]):
        return
    for mount in task.mounts:
        observation = _file_system(task, mount) or _folder(task, mount, host.evidence["full"])
        if observation:
            yield observation


def _file_system(task: Activity, mount: DataMount) -> Observation | None:
    impact = "it cannot write its data"
    if mount.failure:
        cause = f"the file system ({mount.kind}) fails: {mount.failure}"
        fix = "Repair its server or disk, and mount it again if the error stays"
        impact = "each access to it fails or hangs"
    elif mount.errors:
        cause = f"the file system ({mount.kind}) has recorded an error"
        if mount.became_read_only:
            cause += ", and is read-only since"
        else:
            impact = "its data can be damaged"
        fix = "Read `dmesg` on the host, and check the disk. Stop the tasks, unmount it, run `fsck`, and mount it again"
    elif mount.writable and mount.became_read_only:
        cause = f"the file system ({mount.kind}) has become read-only"
        fix = "Read `dmesg` on the host. If the disk has no error, mount it again with `-o remount,rw`"
    else:
        return None
    seen = f"service {task.service} has its {mount.target} on it"
    subject = f"file system {mount.point or mount.target}"
    return Observation(MOUNT, Weight.FAULT, seen, cause, f"{fix}. {_replace_tasks(task)}", impact, subject)


def _folder(task: Activity, mount: DataMount, full_on_host: Container[str]) -> Observation | None:
    if mount.deleted:
        weight = Weight.FAULT if mount.is_folder else Weight.SUSPECT
        cause = f"the source of {mount.target} was deleted or replaced on the host after the start"
        return Observation(MOUNT, weight, "a task does not see what the host has", cause, _replace_tasks(task))
    if not mount.writable:
        return None
    seen = f"a task cannot write to {mount.target}"
    # a full file system of the host has its own finding. Shares and the quotas of folders are not among these
    if mount.lacks and mount.point not in full_on_host:
        fix = "Give the service a larger tmpfs mount there, or let the program remove its files"
        if mount.point:
            fix = f"Remove files from {mount.point} on the host, or raise its size or quota"
        return Observation(MOUNT, Weight.FAULT, seen, f"its {mount.kind} at {mount.target} has no free {mount.lacks}", fix)
    # many tasks only read a mount that is not defined as read-only. But none needs an empty folder for that
    if mount.read_only:
        fix = "If it must write there, mount the file system with `rw`. Otherwise define the mount as read-only"
        return Observation(MOUNT, Weight.SUSPECT, seen, f"{mount.point} is read-only on the host", fix)
    if mount.denied:
        weight = Weight.SUSPECT if mount.is_empty else Weight.LIKELY
        return Observation(MOUNT, weight, seen, mount.denied, "Change the owner of the folder, or the user of the service")
    return None


def _images(cluster: Cluster) -> Iterator[Observation]:
    """Find the services whose tasks run different images under one name, on the same platform."""
    updating = {service["name"] for service in cluster.services if service["updating"] in IN_PROGRESS}
    running: dict[tuple[str, str, str], list[tuple[str, Image]]] = {}
    for host in cluster.active:
        for task in host.activities:
            if task.image.content and task.service not in updating:
                key = (task.service, task.image.reference, task.image.platform)
                running.setdefault(key, []).append((host.name, task.image))
    for (service, reference, _platform), places in running.items():
        versions = []
        for content, image in {image.content: image for _host, image in places}.items():
            hosts = sorted({name for name, other in places if other.content == content})
            versions.append(f"{image.id} (created {image.created}) on {listed(hosts)}")
        if len(versions) == 1:
            continue
        for name, _image in places:
            yield Observation(
                IMAGE,
                Weight.FAULT,
                seen=f"its tasks run {len(versions)} different images",
                cause=f"the service has no digest, and {reference} is {'; '.join(versions)}",
                fix="Deploy it with a new tag, or with its digest: `swarm_images: {digests: true}`",
                impact="clients get different versions in turn",
                service=service,
                host=name,
            )
