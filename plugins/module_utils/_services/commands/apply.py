# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the tasks of this host, and runs a command in one. It asks no manager, so it also works without a majority."""

# run_command has no deadline, and needs a module.
# pylint: disable=ansible-bad-function

from __future__ import annotations

import base64
import json
import os
import subprocess
import threading
from collections.abc import Mapping, Sequence
from contextlib import closing
from typing import IO, Any, cast

from ..._base.core.docker_names import SERVICE_LABEL
from ..._base.core.errors import SwarmError
from ..._base.core.table import Json
from ..._base.engine.client import SOCKET
from ..._base.engine.plain import UNIX, PlainEngine, unix_socket

OUTPUT_LIMIT = 64 * 1024


def options() -> Json:
    """Return the argument spec."""
    return {
        "docker_host": {"type": "str", "default": SOCKET},
        "timeout": {"type": "int", "default": 60},
        "container": {"type": "str"},
        "user": {"type": "str", "default": ""},
        "packed_command": {"type": "str", "no_log": True},
    }


def pack(command: Sequence[str]) -> str:
    """Encode a command as one word. It can have a password, and `no_log` on its own words would also hide them in its output."""
    return base64.b64encode(json.dumps(list(command)).encode()).decode()


def find_or_run(module: Any) -> Json:
    """Return the tasks of this host, or with `container` the result of the command."""
    params = module.params
    if not params["container"]:
        return find_tasks(params["docker_host"], params["timeout"])
    return {} if module.check_mode else run_command(params)


def find_tasks(host: str, timeout: int) -> Json:
    """Return the running tasks, the newest first. `denied` says that this user may not use the Engine."""
    path = host.removeprefix(UNIX)
    if os.path.exists(path) and not os.access(path, os.W_OK):
        return {"denied": True}
    with closing(PlainEngine(host, lambda: unix_socket(host, timeout))) as engine:
        containers = engine.get("/containers/json", {"filters": {"label": [SERVICE_LABEL], "status": ["running"]}})
        unready = engine.get("/containers/json", {"filters": {"health": ["starting", "unhealthy"]}})
    unready_ids = {container["Id"] for container in unready}
    tasks = [
        {"service": container["Labels"][SERVICE_LABEL], "container": container["Id"][:12], "is_ready": container["Id"] not in unready_ids}
        for container in containers
    ]
    return {"tasks": tasks}


def run_command(params: Mapping[str, Any]) -> Json:
    """Run the command without a shell and without input. Output beyond the limit is counted, and not kept. Raises SwarmError."""
    user = [f"--user={params['user']}"] if params["user"] else []
    command = json.loads(base64.b64decode(params["packed_command"]))
    argv = ["docker", "--host", params["docker_host"], "exec", *user, params["container"], *command]
    try:
        process = subprocess.Popen(argv, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    except OSError as error:
        raise SwarmError(f"Cannot start the docker CLI: {error.strerror}. Check that it is installed on this node.") from None
    expired = threading.Event()

    def give_up() -> None:
        expired.set()
        process.kill()

    deadline = threading.Timer(params["timeout"], give_up)
    deadline.start()
    with process:
        stream = cast(IO[bytes], process.stdout)
        output = stream.read(OUTPUT_LIMIT)
        omitted = sum(len(chunk) for chunk in iter(lambda: stream.read(OUTPUT_LIMIT), b""))
    deadline.cancel()
    return {"exit_code": process.returncode, "timed_out": expired.is_set(), "output": output.decode(errors="replace"), "omitted": omitted}
