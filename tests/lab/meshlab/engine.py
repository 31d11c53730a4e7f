# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Gives the nodes another Docker Engine, from a folder of programs as in Docker's static archive."""

import os
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from . import access
from .command import run
from .errors import LabError
from .state import Lab

SCRIPT = Path(__file__).resolve().parent.parent / "use-engine"
_ON_NODE = "/usr/lib/meshlab/use-engine"


def check_folder(folder: str) -> None:
    """Raises LabError if the folder has no Engine."""
    program = Path(folder, "dockerd")
    if not (program.is_file() and os.access(program, os.X_OK)):
        raise LabError(f"--engine {folder}: the folder has no program dockerd. Use the folder `docker` of Docker's static archive.")


def disk(lab: Lab) -> Path:
    """The disk with the programs. All nodes of the lab read the same one."""
    return lab.folder / "engine.img"


def write_disk(lab: Lab) -> None:
    """Copy the programs to the disk, unless it exists."""
    if disk(lab).exists():
        return
    check_folder(lab.options.engine)
    programs = [str(path) for path in Path(lab.options.engine).iterdir() if path.is_file()]
    stage, fresh = lab.folder / "engine", disk(lab).with_suffix(".new")
    stage.mkdir(exist_ok=True)
    # the target of a symbolic link does not exist on a node
    run(["cp", "--dereference", *programs, str(stage)], timeout=300)
    run(["mke2fs", "-q", "-F", "-t", "ext4", "-O", "^has_journal", "-d", str(stage), str(fresh), "2G"], timeout=300)
    run(["rm", "-r", str(stage)])
    fresh.rename(disk(lab))


def install(lab: Lab, names: list[str], timeout: float) -> None:
    """Switch these nodes to the Engine of the disk. Nodes that already use it stay as they are."""
    line = f"cat >{_ON_NODE} && chmod 755 {_ON_NODE} && {_ON_NODE} install"
    with ThreadPoolExecutor(len(names)) as pool:
        list(pool.map(lambda node: run(access.command(lab, node, [line]), stdin=SCRIPT.read_text(), timeout=timeout), names))
