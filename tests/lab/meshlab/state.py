# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The state file of a lab. It is written after each step, so that `lab down` finds everything, also after an interruption."""

import contextlib
import fcntl
import json
import os
import re
from collections.abc import Iterator
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Any

from .addresses import node_index
from .errors import LabError
from .process import Process

STATE_ROOT = Path("/var/tmp/meshwork-lab")


@dataclass(frozen=True)
class Options:
    """The options of `lab up`. They are the same for all nodes of a lab."""

    suites: tuple[str, ...] = ("trixie",)
    bare: bool = False
    nics: int = 1
    mtu: int = 1500
    memory: int = 1500
    engine: str = ""
    cloud: bool = False

    def suite_of(self, node: str) -> str:
        """The Debian release of ``node``. The nodes use the releases in turn."""
        return self.suites[(node_index(node) - 1) % len(self.suites)]


@dataclass
class Node:
    """A node: its process, and the result of its last boot."""

    process: Process | None = None
    booted_at: float | None = None
    boot_seconds: float | None = None
    guest_seconds: float | None = None
    docker: str | None = None
    failed_units: list[str] = field(default_factory=list)

    @property
    def ready(self) -> bool:
        """Whether the node is running, and its boot is complete."""
        return self.boot_seconds is not None and self.process is not None and self.process.runs()


@dataclass
class Lab:
    """The content of the state file of a lab."""

    name: str
    options: Options
    kernel: str
    images: dict[str, str]
    nodes: dict[str, Node] = field(default_factory=dict)
    faults: list[dict[str, Any]] = field(default_factory=list)

    @property
    def folder(self) -> Path:
        """The folder with the disks, consoles, sockets and the state file of this lab."""
        return folder(self.name)

    @property
    def netns(self) -> str:
        """The network namespace of this lab, as in `ip netns`."""
        return netns(self.name)

    def save(self) -> None:
        """Replace the state file atomically."""
        target = self.folder / "state.json"
        fresh = target.with_suffix(".new")
        fresh.write_text(json.dumps(asdict(self), indent=1))
        os.replace(fresh, target)


def check_name(name: str) -> str:
    """Return the name. Raises LabError if it cannot be part of a path and of the name of a namespace."""
    if not re.fullmatch(r"[a-z][a-z0-9-]{0,19}", name):
        raise LabError(f"--name {name!r}: the name is not valid. Use a lower-case letter, and then up to 19 characters of a-z, 0-9 and -.")
    return name


def cache_folder() -> Path:
    """The folder for images and the SSH key: MESHWORK_LAB_CACHE, or /var/cache/meshwork-lab."""
    return Path(os.environ.get("MESHWORK_LAB_CACHE") or "/var/cache/meshwork-lab")


def folder(name: str) -> Path:
    """The state folder of the lab ``name``."""
    return STATE_ROOT / check_name(name)


def netns(name: str) -> str:
    """The network namespace of the lab ``name``."""
    return f"meshlab-{check_name(name)}"


def parse(text: str) -> Lab:
    """Parse the content of a state file."""
    raw = json.loads(text)
    nodes = {}
    for name, entry in raw["nodes"].items():
        process = entry.pop("process")
        nodes[name] = Node(process=Process(**process) if process else None, **entry)
    raw["options"]["suites"] = tuple(raw["options"]["suites"])
    return Lab(raw["name"], Options(**raw["options"]), raw["kernel"], raw["images"], nodes, raw["faults"])


def load(name: str) -> Lab | None:
    """The lab ``name``. None if it does not exist."""
    try:
        text = (folder(name) / "state.json").read_text()
    except FileNotFoundError:
        return None
    try:
        return parse(text)
    except (ValueError, KeyError, TypeError) as error:
        raise LabError(f"Cannot read {folder(name) / 'state.json'} ({error}). Remove it with `lab down`.") from error


def every_lab() -> list[Lab]:
    """All labs of this machine with a readable state file."""
    labs = []
    for path in STATE_ROOT.glob("*/state.json"):
        # A different version of the lab can have written the file.
        with contextlib.suppress(LabError):
            labs.append(load(path.parent.name))
    return [lab for lab in labs if lab]


def need(name: str) -> Lab:
    """The lab ``name``. Raises LabError if it is not running."""
    lab = load(name)
    if lab is None:
        raise LabError(f"Lab {name!r} is not running. Start it with `lab --name {name} up`.")
    return lab


@contextlib.contextmanager
def locked(path: Path) -> Iterator[None]:
    """Lock the file ``path`` until the end of the block."""
    path.parent.mkdir(parents=True, exist_ok=True)
    with path.open("w") as handle:
        fcntl.flock(handle, fcntl.LOCK_EX)
        yield
