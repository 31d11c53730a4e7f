# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Requests to a running program, as lines of JSON."""

import json
import select
import subprocess
from typing import Any


def request(process: subprocess.Popen[str] | None, content: Any, seconds: float) -> Any:
    """The answer of the program."""
    assert process is not None and process.stdin is not None and process.stdout is not None
    process.stdin.write(json.dumps(content) + "\n")
    process.stdin.flush()
    if not select.select([process.stdout], [], [], seconds)[0]:
        raise AssertionError(f"no answer to {content!r}")
    return json.loads(process.stdout.readline())
