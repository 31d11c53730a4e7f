# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which mounts of a service are local data: a task on another node would find them empty, or with an old copy.

The user exempts mounts with labels of the service. Labels work in the inventory, in Compose files and with the docker CLI, and
adding one replaces no task. Their prefix is not OUR_LABELS, because the user writes them.
"""

from __future__ import annotations

import posixpath
import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field

from ..._base.core.item import OUR_LABELS, STACK_LABEL
from ..._base.core.table import Document, dig

DISPOSABLE_LABEL = "meshwork.swarm.disposable"
"""Mounts whose data may be lost, such as a cache. The value has volume names and paths, separated by commas."""
SHARED_LABEL = "meshwork.swarm.shared"
"""Mounts that have the same data on all nodes. The value is like that of DISPOSABLE_LABEL."""
CONCURRENT_LABEL = "meshwork.swarm.concurrent"
"""Mounts to which several tasks may write at once. The value is like that of DISPOSABLE_LABEL."""
ABANDON_LABEL = "meshwork.swarm.abandon"
"""Data that the service may leave behind: earlier mounts, and hostnames of nodes, separated by commas. See `abandoned`."""
KEEP_LABEL = "meshwork.swarm.keep"
"""The hostname of the node whose copy of the data counts, if several nodes have one."""
PASSWORD_LABEL = "meshwork.swarm.password-changed"
"""The secrets whose password the database has already, separated by commas."""
PINNED_LABEL = OUR_LABELS + "pinned"
"""It is "true" or "false" as the option `pinned` is, and "auto" for the pin that a service gets without this option."""
RELEASED = "released"
"""Its value after the user has given up the data on a node that is drained or removed. The next run pins the service where it runs."""
HOLD_LABEL = OUR_LABELS + "hold"
"""While its node is away, an operation keeps a service there with a placement of its own, and sets this label."""
STOPPED_LABEL = OUR_LABELS + "stopped"
"""While move_volume or restore_volume replaces its data, a service has no replicas, and this label has their number."""
AWAITS_LABEL = "meshwork.swarm.awaits-restore"
"""Until site has restored its data, a new service has no replicas, and this label has their number."""
NETWORK_FILESYSTEMS = frozenset(
    {"nfs", "nfs4", "cifs", "smb3", "smbfs", "ceph", "ceph-fuse", "glusterfs", "lustre", "gfs2", "ocfs2", "gpfs", "beegfs", "afs"}
    | {"sshfs", "s3fs", "rclone", "juicefs", "mfs", "moosefs", "seaweedfs", "gcsfuse", "davfs"}
)
_WITHOUT_DATA = ("/dev", "/proc", "/sys", "/run", "/var/run", "/etc/localtime", "/etc/timezone")
"""Paths of the host that hold devices, sockets and settings. Many Compose files mount them without `:ro`."""
_WATCHED = ("/", "/var/log", "/var/lib/containerd")
_DOCKER_ROOT = "/var/lib/docker"
_MEDIA = ("/run/media", "/run/mount")
_OF_HOST = re.compile(
    r"^/(tmp|var/tmp|var/log|bin|sbin|lib|lib64|usr/(bin|sbin|lib|local/bin|share/(zoneinfo|ca-certificates|fonts))|etc/(ssl|pki))(/|$)"
    r"|^/etc(/(hosts|hostname|passwd|group|machine-id|os-release))?$"
    r"|/(conf\.d|sites-available|sites-enabled)$"
    r"|\.(conf|cnf|cfg|ini|toml|ya?ml|xml|properties|env|sh|sql|pem|crt|key)$"
)
"""Logs, files of the system, and files with settings. A program can write to these, but does not keep its state there."""
_LOGS = re.compile(r"^/var/log/|/(nginx|apache2|httpd|tomcat|storage)/logs?$")
"""Paths in a container. A folder `logs` alone says too little, since Kafka keeps its data there."""
_SCRATCH = re.compile(r"^/(var/)?run(/|$)|/\.?(tmp|temp|cache|node_modules)(/|$)")
DATE = re.compile(r"\d{4}-\d\d-\d\d")
_FOR_EACH_TASK = re.compile(r"\{\{[^}]*\.Task\.(ID|Name)\b")


@dataclass(frozen=True)
class Storage:
    """What one node knows, and the spec of a service does not. Without it, a mount that can be local data counts as local data.

    `volumes` has the entries of GET /volumes by name, `filesystems` the type of each mount point, `sockets` the paths of sockets.
    """

    volumes: Mapping[str, Document] = field(default_factory=dict)
    filesystems: Mapping[str, str] = field(default_factory=dict)
    sockets: Collection[str] = ()
    docker_root: str = ""
    shared: Collection[str] = ()
    """The volumes that the inventory defines as shares. This node can lack them."""
    containers: Sequence[Document] = ()
    """The standalone containers of all hosts that run a database server: `name`, `host`, the names of its `node`, and the `place`."""
    is_read: bool = True
    """False in `validate`, and in the first plan of a new swarm."""


@dataclass(frozen=True)
class LocalData:
    """A mount with local data. `kind` is "volume" or "folder", and `source` the name of the volume or the path on the host."""

    kind: str
    source: str
    target: str

    def __str__(self) -> str:
        return f"{self.kind} {self.source}"

    @property
    def is_for_each_slot(self) -> bool:
        return ".Task.Slot" in self.source

    @property
    def has_state(self) -> bool:
        """Whether a service would miss it. Many Compose files mount logs and settings without `:ro`."""
        if _LOGS.search(posixpath.normpath(self.target)):
            return False
        if self.kind == "volume":
            return True
        return not (_OF_HOST.search(posixpath.normpath(self.source)) or _belongs_to_node(self.source, Storage()))

    @property
    def is_for_one_task(self) -> bool:
        """Whether several tasks must neither split it nor write to it at once. A log server needs its node, but logs allow both."""
        return self.has_state and posixpath.normpath(self.target) != "/var/log"


def local_data(spec: Document, storage: Storage | None = None) -> tuple[LocalData, ...]:
    """Return the mounts of a service (its `Spec`) that are local data."""
    storage = storage or Storage()
    local = [mount for mount in _own_mounts(spec, storage) if _is_local(mount, storage)]
    return _undeclared(spec, local, (DISPOSABLE_LABEL, SHARED_LABEL))


def state_of(spec: Document, storage: Storage | None = None) -> tuple[LocalData, ...]:
    """Return the `local_data` that a service would miss on another node."""
    return tuple(data for data in local_data(spec, storage) if data.has_state)


def undeclared_mounts(spec: Document) -> tuple[LocalData, ...]:
    """Return all mounts that no label declares disposable or shared, also those that a service only reads."""
    return _undeclared(spec, mounts_of(spec), (DISPOSABLE_LABEL, SHARED_LABEL))


def written_data(spec: Document) -> tuple[LocalData, ...]:
    """Return the `local_data`, and the mounts on shared storage. Two tasks that run at the same time would both write to these."""
    own = _own_mounts(spec, Storage())
    mounts = [mount for mount in own if dig(mount, ("VolumeOptions", "DriverConfig", "Options", "type")) != "tmpfs"]
    written = [mount for mount in mounts if _is_local({**mount, "VolumeOptions": None}, Storage())]
    return _undeclared(spec, written, (DISPOSABLE_LABEL,))


def shared_data(spec: Document, storage: Storage) -> tuple[LocalData, ...]:
    """Return the mounts that have the same files on all nodes: a label says so, or they are on a network file system."""
    shared = []
    for mount in mounts_of(spec):
        data = _as_data(mount)
        if declares(spec, SHARED_LABEL, data) or _is_share(mount, storage):
            shared.append(data)
        elif not storage.is_read and _is_defined_by_hosts(mount, spec):
            # a later plan reads the hosts, and judges it
            shared.append(data)
    return tuple(shared)


def _is_share(mount: Document, storage: Storage) -> bool:
    """Return whether a mount is on a network file system. A plugin can also attach a disk to one node at a time."""
    driver, _options = _driver_of(mount, storage)
    return driver == "local" and not _is_local(mount, storage)


def _is_defined_by_hosts(mount: Document, spec: Document) -> bool:
    """Return whether a mount is a folder, a volume on a folder, or an external volume of a stack."""
    _driver, options = _driver_of(mount, Storage())
    is_external = STACK_LABEL in (spec.get("Labels") or {}) and not dig(mount, ("VolumeOptions", "Labels", STACK_LABEL))
    return mount.get("Type") == "bind" or _binds(options) or is_external


def passing_mounts(spec: Document, kinds: Collection[str] = ("volume",)) -> list[str]:
    """Return the paths of the writable mounts without a source, which each task gets empty. Those for temporary files do not count."""
    mounts = [mount for mount in mounts_of(spec) if mount.get("Type") in kinds and not mount.get("Source") and not mount.get("ReadOnly")]
    return [data.target for data in map(_as_data, mounts) if data.is_for_one_task and not _SCRATCH.search(data.target)]


def _own_mounts(spec: Document, storage: Storage) -> list[Document]:
    """Return the mounts without those through which a global agent watches its node."""
    if not {"Global", "GlobalJob"}.intersection(spec.get("Mode") or ()):
        return mounts_of(spec)
    return [mount for mount in mounts_of(spec) if not _belongs_to_node(str(mount.get("Source") or ""), storage)]


def _belongs_to_node(source: str, storage: Storage) -> bool:
    """Return whether a path is a folder of the system or of Docker. One volume in Docker's folder is data."""
    path = posixpath.normpath(source)
    for root in filter(None, (_DOCKER_ROOT, storage.docker_root)):
        if path in (root, f"{root}/volumes", f"{root}/containers", f"{root}/image", f"{root}/overlay2", f"{root}/plugins"):
            return True
    return path in _WATCHED


def _undeclared(spec: Document, mounts: Iterable[Document], labels: Collection[str]) -> tuple[LocalData, ...]:
    undeclared = []
    for data in map(_as_data, mounts):
        if not any(declares(spec, label, data) for label in labels):
            undeclared.append(data)
    return tuple(undeclared)


def _as_data(mount: Document) -> LocalData:
    kind = "folder" if mount.get("Type") == "bind" else "volume"
    return LocalData(kind, str(mount.get("Source") or ""), str(mount.get("Target") or ""))


def declares(spec: Document, label: str, data: LocalData) -> bool:
    """Return whether a label of the service names this mount."""
    return names_mount(label_entries(spec, label), data, spec)


def names_mount(entries: Iterable[str], data: LocalData, spec: Document) -> bool:
    return any(_names(name, data, spec) for name in entries)


def abandoned(before: Document, after: Document) -> list[str]:
    """Return the entries of ABANDON_LABEL that count for a change: the new ones. A new date renews the others."""
    entries = label_entries(after, ABANDON_LABEL)
    new = [entry for entry in entries if entry not in label_entries(before, ABANDON_LABEL)]
    return entries if any(map(DATE.match, new)) else new


def unknown_declarations(spec: Document) -> list[tuple[str, str]]:
    """Return the label and the entry, for each entry that should name a mount of the service, and does not."""
    unknown = []
    for label in (DISPOSABLE_LABEL, SHARED_LABEL, CONCURRENT_LABEL):
        for name in label_entries(spec, label):
            if not any(_names(name, _as_data(mount), spec) for mount in mounts_of(spec)):
                unknown.append((label, name))
    return unknown


def is_pinned(spec: Document) -> bool:
    """Return whether a pin keeps the service on one node, with a constraint on its hostname or its ID."""
    return dig(spec, ("Labels", PINNED_LABEL)) not in (None, "false", RELEASED)


def refuses_pin(spec: Document) -> bool:
    """Return whether the service has `pinned: false`. Runs without its entry, such as `scale`, must know that too."""
    return bool(dig(spec, ("Labels", PINNED_LABEL)) == "false")


def is_released(spec: Document) -> bool:
    return bool(dig(spec, ("Labels", PINNED_LABEL)) == RELEASED)


def mounts_of(spec: Document) -> list[Document]:
    return list(dig(spec, ("TaskTemplate", "ContainerSpec", "Mounts")) or ())


def label_entries(spec: Document, label: str) -> list[str]:
    """Return the entries of a label. It can also be a label of the container, as `labels` outside of `deploy` are in a Compose file."""
    entries = []
    for path in (("Labels", label), ("TaskTemplate", "ContainerSpec", "Labels", label)):
        entries += str(dig(spec, path) or "").split(",")
    return [entry.strip() for entry in entries if entry.strip()]


def _names(name: str, data: LocalData, spec: Document) -> bool:
    """Return whether an entry of a label is the target of the mount, its source, or a folder above its source.

    A stack's prefix is optional.
    """
    if name.startswith("/"):
        return posixpath.normpath(name) == posixpath.normpath(data.target) or is_within(data.source, name)
    return data.source in (name, f"{(spec.get('Labels') or {}).get(STACK_LABEL, '')}_{name}")


def is_within(path: str, folder: str) -> bool:
    return path.startswith("/") and f"{posixpath.normpath(path)}/".startswith(f"{posixpath.normpath(folder).rstrip('/')}/")


def _is_local(mount: Document, storage: Storage) -> bool:
    """Return whether a mount is local data. An anonymous volume is no local data: each new task gets a new one, also on the same node."""
    source = str(mount.get("Source") or "")
    if mount.get("ReadOnly") or not source or _FOR_EACH_TASK.search(source):
        return False
    if mount.get("Type") == "bind":
        return _is_local_path(source, storage)
    if mount.get("Type") != "volume":
        return False
    if source in storage.shared and source not in storage.volumes:
        return False
    return is_local_volume(*_driver_of(mount, storage), storage)


def _driver_of(mount: Document, storage: Storage) -> tuple[str, Mapping[str, str]]:
    """Return the driver of a volume, and its options. Docker uses an existing volume as it is, whatever the mount says."""
    existing = storage.volumes.get(str(mount.get("Source")))
    if existing:
        return existing.get("Driver") or "local", existing.get("Options") or {}
    config = dig(mount, ("VolumeOptions", "DriverConfig")) or {}
    return config.get("Name") or "local", config.get("Options") or {}


def is_local_volume(driver: str, options: Mapping[str, str], storage: Storage) -> bool:
    """Return whether a volume stays on its node.

    Volume plugins provide storage that follows the task, except for those such as local-persist.
    """
    if driver != "local":
        return "local" in driver.rpartition("/")[2]
    if _binds(options):
        return _is_local_path(str(options.get("device") or ""), storage)
    words = str(options.get("o") or "").split(",")
    kind = str(options.get("type") or "")
    return not (kind == "tmpfs" or _is_network(kind) or any(word.startswith("addr=") for word in words))


def _binds(options: Mapping[str, str]) -> bool:
    return not {"bind", "rbind"}.isdisjoint(str(options.get("o") or "").split(","))


def _is_local_path(path: str, storage: Storage) -> bool:
    if path in storage.sockets or path.endswith((".sock", ".socket")):
        return False
    if any(is_within(path, folder) for folder in _WITHOUT_DATA) and not any(is_within(path, folder) for folder in _MEDIA):
        return False
    point = max((mount_point for mount_point in storage.filesystems if is_within(path, mount_point)), key=len, default="")
    return not _is_network(storage.filesystems.get(point, ""))


def _is_network(filesystem: str) -> bool:
    return filesystem.removeprefix("fuse.") in NETWORK_FILESYSTEMS
