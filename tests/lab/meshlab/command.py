# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs other programs. If one fails, the error contains its output."""

import shlex
import subprocess
from collections.abc import Sequence
from pathlib import Path

from .errors import LabError


def run(argv: Sequence[str], *, stdin: str | None = None, timeout: float = 60.0, folder: Path | None = None) -> str:
    """Run a program, in ``folder`` if given, and return its output.

    Raises LabError if its exit status is not 0, or after ``timeout`` seconds.
    """
    try:
        done = subprocess.run(
            argv,
            input=stdin,
            stdin=subprocess.DEVNULL if stdin is None else None,
            capture_output=True,
            text=True,
            timeout=timeout,
            check=False,
            cwd=folder,
        )
    except FileNotFoundError as error:
        raise LabError(f"{argv[0]} is not installed.") from error
    except subprocess.TimeoutExpired as error:
        raise LabError(f"Timed out after {timeout:.0f} s: `{shlex.join(argv)}`") from error
    if done.returncode != 0:
        output = (done.stderr or done.stdout).strip() or "no output"
        raise LabError(f"`{shlex.join(argv)}` failed with status {done.returncode}: {output}")
    return done.stdout
