# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Makes the Engine call other nodes, so that it is in their gossip again. No container stops.

Only the network diagnostic server of dockerd can do this. It listens on 127.0.0.1, and a reload
turns it on and off (moby daemon/reload.go, libnetwork/networkdb/networkdbdiagnostic.go).
"""

from __future__ import annotations

import os
import shlex
import socket
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager, nullcontext
from http.client import HTTPConnection, HTTPException
from urllib.parse import urlencode

from ..._base.core.commands import Command, RemoveFile
from ..._base.core.errors import CommandFailed
from ..._base.core.waiting import look_until
from ..._base.system.host import Host
from ..._hosts.daemon.apply import write_settings
from ..._hosts.daemon.config_file import DEFAULT_FILE, Settings, argument, read_settings
from ..._hosts.daemon.model import DIAGNOSTIC_PORT as KEY
from ..._hosts.daemon.model import merge, render
from ..._hosts.daemon.plan import reload_problems
from ..._hosts.daemon.read_data_folder import process_arguments
from ..._hosts.daemon.read_service import read_service

LOOPBACK = "127.0.0.1"
RELOAD = Command(("systemctl", "reload", "docker.service"))
RELOAD_SECONDS = 15.0
CALL_SECONDS = 10.0
"""Docker calls the addresses in turn, and waits this long for each (memberlist: Join)."""
SYNC_SECONDS = 35.0
"""The nodes exchange their tasks every 30 s, and nothing shows when that is complete."""


def join_gossip(host: Host, addresses: Sequence[str]) -> None:
    """Call the nodes, and give them the time to exchange their tasks. Raises SwarmError."""
    timeout = RELOAD_SECONDS + CALL_SECONDS * len(addresses)
    with _diagnostic_server(host, timeout) as port:
        try:
            with closing(HTTPConnection(LOOPBACK, port, timeout=timeout)) as connection:
                connection.request("GET", "/join?" + urlencode({"members": ",".join(addresses)}))
                answer = connection.getresponse().read().decode(errors="replace")
        except (OSError, HTTPException) as error:
            raise CommandFailed(f"The diagnostic server of Docker does not answer: {error}") from None
    if not answer.startswith("OK"):
        raise CommandFailed(f"Docker cannot call the other nodes: {' '.join(answer.split())}")
    look_until(lambda: False, bool, SYNC_SECONDS)


@contextmanager
def _diagnostic_server(host: Host, seconds: float) -> Iterator[int]:
    """Turn the server on for at most `seconds`, and yield its port. It has no authentication, so it must not stay on."""
    unit = read_service(host)
    arguments = process_arguments(host, unit["MainPID"]) or tuple(unit["ExecStart"][1:])
    path = argument(arguments, "--config-file") or DEFAULT_FILE
    for problem in reload_problems(path, arguments):
        raise CommandFailed(str(problem))
    original = host.read(path)
    settings = read_settings(original, path) or {}
    with socket.socket() as unused:
        unused.bind((LOOPBACK, 0))
        port = int(settings.get(KEY) or unused.getsockname()[1])
    timer = f"meshwork-swarm-gossip-{os.getpid()}"
    host.output(_closing_timer(timer, seconds + 2 * RELOAD_SECONDS, path, port))
    try:
        with _changed_file(host, path, original, {KEY: port}):
            host.output(RELOAD)
            look_until(lambda: _listens(port), bool, RELOAD_SECONDS)
        yield port
    finally:
        with _changed_file(host, path, original, {KEY: None}) if KEY in settings else nullcontext():
            # a reload is only a signal, and dockerd only logs its failure
            host.run(RELOAD)
            is_open = look_until(lambda: _listens(port), lambda listens: not listens, RELOAD_SECONDS)
        if is_open:
            raise CommandFailed(
                f"The diagnostic server of Docker is still open on {LOOPBACK}:{port}, without authentication. "
                "Correct the error of the reload in `journalctl -u docker`, and run `systemctl reload docker`."
            )
        host.run(Command(("systemctl", "stop", f"{timer}.timer")))


def _closing_timer(name: str, seconds: float, path: str, port: int) -> Command:
    """Return the command for a timer that turns the server off if the module is killed. The file can then still have the port."""
    turn_off = ("sed", "--in-place", "--follow-symlinks", f's/"{KEY}": {port}/"{KEY}": 0/', path)
    options = ("--quiet", "--collect", f"--unit={name}", f"--on-active={seconds:.0f}", "--timer-property=AccuracySec=1s")
    return Command(("systemd-run", *options, "/bin/sh", "-c", f"{shlex.join(turn_off)}; {shlex.join(RELOAD.argv)}"))


@contextmanager
def _changed_file(host: Host, path: str, original: str | None, change: Settings) -> Iterator[None]:
    """Change the settings only for a reload, so that a module that is killed later leaves the file as it was."""
    try:
        write_settings(path, render(merge(read_settings(original, path) or {}, change)))
        yield
    finally:
        if original is None:
            host.remove(RemoveFile(os.path.realpath(path)))
        else:
            write_settings(path, original)


def _listens(port: int) -> bool:
    with socket.socket() as client:
        client.settimeout(1)
        return client.connect_ex((LOOPBACK, port)) == 0
