# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the commands of Ansible on the simulated hosts, in place of sshd.

The start of a module takes longer than its work. So this process imports the modules of a release once, and forks for each command.
"""

import ctypes
import gc
import importlib
import json
import os
import re
import runpy
import select
import signal
import socket
import sys
import tempfile
import time
import traceback
from contextlib import suppress
from pathlib import Path

from ansible.module_utils.testing import patch_module_args

PLUGINS = "ansible_collections.meshwork.swarm.plugins"
OUR_MODULE = re.compile(r"python3 \S+/AnsiballZ_(\w+)\.py ([^\s;']+/args)")
"""Ansible gives a file with the options only to the placeholders of our modules."""
ENVIRONMENT = {"PATH": "/usr/sbin:/usr/bin", "HOME": "/root", "LC_ALL": "C.UTF-8"}
SPEED = 20
LIBC = ctypes.CDLL(None, use_errno=True)
"""The builds of Python that uv installs lack os.memfd_create and os.pidfd_open."""


def shorten_waits() -> None:
    """Let a sleep take less time than the clock shows."""
    sleep, monotonic, skipped = time.sleep, time.monotonic, [0.0]

    def short_sleep(seconds: float) -> None:
        sleep(seconds / SPEED)
        skipped[0] += seconds - seconds / SPEED

    time.sleep = short_sleep
    time.monotonic = lambda: monotonic() + skipped[0]


def import_modules(tree: Path) -> None:
    sys.path.insert(0, str(tree / ".build" / "collections"))
    importlib.import_module("docker")
    for folder in ("module_utils", "modules"):
        for file in sorted((tree / "plugins" / folder).rglob("*.py")):
            if file.stem not in ("__init__", "__main__"):
                importlib.import_module(".".join((PLUGINS, *file.relative_to(tree / "plugins").with_suffix("").parts)))


def enter(process: int) -> None:
    """Move this process to the host of another one."""
    for namespace in [os.open(f"/proc/{process}/ns/{kind}", os.O_RDONLY) for kind in ("net", "uts", "mnt")]:
        if LIBC.setns(namespace, 0):
            raise OSError(ctypes.get_errno(), "setns")
        os.close(namespace)
    os.environ.clear()
    os.environ.update(ENVIRONMENT)
    tempfile.tempdir = None


def run_module(name: str, options_file: str) -> int:
    sys.executable = "/usr/bin/python3"
    try:
        with patch_module_args(json.loads(Path(options_file).read_text())):
            importlib.import_module(f"{PLUGINS}.modules.{name}").main()
    except SystemExit as ended:
        return int(ended.code or 0)
    finally:
        sys.stdout.flush()
    return 0


def become_command(command: str) -> None:
    try:
        if module := OUR_MODULE.search(command):
            os._exit(run_module(*module.groups()))
        os.execv("/bin/sh", ["sh", "-c", command])
    except BaseException:  # noqa: BLE001 - the rest of the code belongs to the parent process
        traceback.print_exc()
        os._exit(1)


def answer(client: socket.socket) -> None:
    request = json.loads(client.makefile().readline())
    enter(request["process"])
    outputs = [LIBC.memfd_create(name, 0) for name in (b"stdout", b"stderr")]
    child = os.fork()
    if not child:
        client.close()
        os.dup2(outputs[0], 1)
        os.dup2(outputs[1], 2)
        become_command(request["command"])
    if client in select.select([client, LIBC.pidfd_open(child, 0)], [], [])[0]:
        # Ansible no longer waits
        os.kill(child, signal.SIGHUP)
    status = os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])
    texts = [os.pread(output, os.fstat(output).st_size, 0).decode(errors="replace") for output in outputs]
    client.sendall(json.dumps([status, *texts]).encode())


def serve(tree: Path, listener: socket.socket) -> None:
    shorten_waits()
    runpy.run_path(str(Path(__file__).with_name("pretend.py")))["pretend"]()
    import_modules(tree)
    gc.disable()
    while True:
        client, _address = listener.accept()
        if not os.fork():
            try:
                answer(client)
            finally:
                os._exit(0)
        client.close()
        with suppress(ChildProcessError):
            while os.waitpid(-1, os.WNOHANG)[0]:
                pass


if __name__ == "__main__":
    serve(Path(sys.argv[1]), socket.socket(fileno=int(sys.argv[2])))
