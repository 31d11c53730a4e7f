# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the source and the Python of a program that stays on a host, such as the guard, and the files of its earlier versions."""

from __future__ import annotations

import inspect
import os
import re
import sys
from collections.abc import Collection, Mapping
from contextlib import suppress
from importlib.util import resolve_name
from pathlib import Path

from ..core.commands import Action, Commands, RemoveFile, RemoveFolder, WriteFile
from ..core.waiting import look_until
from .host import Host

LOADING_SECONDS = 20
"""Far longer than a program needs for its imports. After them, it reads none of its files."""
_IMPORT = re.compile(r"^from (\.[\w.]*) import (\([^)]*\)|.*)", re.MULTILINE)
_MODULE_UTILS = __name__.rsplit(".", 3)[0]
DEFAULT_PYTHON = "/usr/bin/python3"


def sources_of(entry: str, package: str) -> dict[str, str]:
    """Return the source of the module `entry` and of all that it imports, by its path below the folder `package`."""
    files: dict[str, str] = {}
    waiting = [entry]
    while waiting:
        name = waiting.pop()
        module = sys.modules.get(name)
        path = package + name.removeprefix(_MODULE_UTILS).replace(".", "/") + ".py"
        if module is None or hasattr(module, "__path__") or path in files:
            continue
        files[path] = inspect.getsource(module)
        for relative, members in _IMPORT.findall(files[path]):
            imported = resolve_name(relative, name.rpartition(".")[0])
            waiting.append(imported)
            waiting += [f"{imported}.{member}" for member in re.findall(r"\w+", members)]
    return files


def outdated_files(host: Host, files: Mapping[str, str]) -> list[WriteFile]:
    """List the files that differ. New ones come first, since a timer can start during the update, and import them."""
    writes = [WriteFile(path, text) for path, text in files.items() if host.read(path) != text]
    return sorted(writes, key=lambda write: host.exists(write.path))


def old_copies(package: str, files: Collection[str]) -> list[Action]:
    """Return the removal of all in the folder `package` that does not belong to today's `files`."""
    needed = {place for path in map(Path, files) for place in (path, *path.parents)}
    removals: list[Action] = []
    for path in sorted(set(Path(package).rglob("*")) - needed, reverse=True):
        removals.append(RemoveFolder(str(path)) if path.is_dir() else RemoveFile(str(path)))
    return removals


def remove_old_copies(host: Host, package: str, files: Collection[str], launcher: str) -> None:
    """Remove them after an update, when no earlier start of the `launcher` can still be loading them."""
    removals = old_copies(package, files)
    if removals:
        look_until(lambda: not _is_running(launcher), bool, LOADING_SECONDS)
        host.do(Commands(tuple(removals)))


def _is_running(launcher: str) -> bool:
    for path in Path("/proc").glob("[0-9]*"):
        with suppress(OSError):
            if launcher.encode() in (path / "cmdline").read_bytes().split(b"\0"):
                return True
    return False


def lasting_python() -> str:
    """Return this interpreter, if possible by the name that survives an upgrade of the distribution."""
    own = os.path.realpath(sys.executable)
    return DEFAULT_PYTHON if os.path.realpath(DEFAULT_PYTHON) == own else own
