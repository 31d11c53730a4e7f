# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Replaces backends in the configuration of HAProxy, and reloads it without a lost request."""

from __future__ import annotations

import fcntl
import os
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import Any, NamedTuple

from ..._base.core.commands import Command, WriteFile
from ..._base.core.errors import CommandFailed
from ..._base.core.plan import Plan, Step
from ..._base.core.waiting import look_until
from ..._base.core.work import Reconciliation
from ..._base.system.host import Host
from .model import FILE, FOLDER, STATE_FILE, UNIT, Server, digest_of, parse, servers_in, with_backends
from .send import open_endpoints, running_digest, server_rows

NO_STATES = "1\n"
"""A state file begins with the version of its format."""


class Found(NamedTuple):
    """The `text` of the file, and the digest of the `running` configuration."""

    text: str
    running: str


class ReloadWork(Reconciliation[Found]):
    """The file with the requested backends, in use by HAProxy. A stopped HAProxy stays stopped."""

    def __init__(self, module: Any) -> None:
        self._update = module.params["update"]
        self._host = Host()
        self._is_overtaken = False
        self.deadline = module.params["seconds"]

    def read(self) -> Found:
        return Found(self._host.read(FILE) or "", running_digest())

    def _requested(self, text: str) -> str:
        update = self._update
        return with_backends(text, update["backends"], update["swarm"], update["addresses"]) if update else text

    def plan(self, found: Found) -> Plan[Found]:
        text = self._requested(found.text)
        if text == found.text and found.running in ("", digest_of(text)):
            return Plan(found, found)
        return Plan(found, Found(text, digest_of(text)), (Step("update", UNIT, "reload HAProxy", f"systemctl reload {UNIT}"),))

    def apply(self, step: Step) -> None:
        with _locked(self.deadline):
            found = self.read()
            text = self._requested(found.text)
            if text != found.text:
                self._write(found.text, text)
            if found.running:
                self._reload(text)

    def _write(self, current: str, text: str) -> None:
        if digest_of(current) != self._update["digest"]:
            self._is_overtaken = True
            raise CommandFailed(f"another run has changed {FILE}.")
        candidate = f"{FILE}.new"
        self._host.write(WriteFile(candidate, text), 0o640)
        try:
            self._host.output(Command(("haproxy", "-c", "-f", candidate)))
        except CommandFailed:
            os.unlink(candidate)
            raise
        os.replace(candidate, FILE)

    def _reload(self, text: str) -> None:
        digest = digest_of(text)
        # the role edge also returns a node that an interrupted run has left disabled
        states = _first_states(text, keeps_disabled=bool(self._update))
        self._host.write(WriteFile(STATE_FILE, NO_STATES + "".join(states)))
        try:
            self._host.output(Command(("systemctl", "reload", UNIT)))
            running = look_until(running_digest, lambda seen: seen == digest, self.deadline)
        finally:
            # at the next reload, the tasks can be on other nodes
            self._host.write(WriteFile(STATE_FILE, NO_STATES))
        if running != digest:
            raise CommandFailed(f"HAProxy does not use the new configuration after {self.deadline} s. See `journalctl -u {UNIT}`.")

    def show(self, state: Found) -> Mapping[str, Any]:
        return parse(state.text).backends

    def apply_results(self) -> Mapping[str, Any]:
        return {"is_overtaken": self._is_overtaken}


@contextmanager
def _locked(seconds: float) -> Iterator[None]:
    """Lock the folder. Deploys run in parallel, so the lock of the host does not separate them."""
    folder = os.open(FOLDER, os.O_RDONLY)

    def take() -> bool:
        try:
            fcntl.flock(folder, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            return False
        return True

    try:
        if not look_until(take, bool, seconds):
            raise CommandFailed(f"Timed out after {seconds} s waiting for another run to reload HAProxy.")
        yield
    finally:
        os.close(folder)


def _first_states(text: str, keeps_disabled: bool) -> Iterator[str]:
    """Yield a line of the state file for each server that gets no request at first.

    A new process uses each server until its first check fails. If a firewall drops the connection, requests would wait for seconds.
    """
    configured = parse(text)
    states = {(row["pxname"], row["addr"]): row["status"] for row in server_rows()}
    accepting = open_endpoints(server.endpoint for server in configured.servers)
    for backend, lines in configured.backends.items():
        servers = servers_in(lines)
        # if none accepts, the network can be too slow for this test
        has_answer = any(server.endpoint in accepting for server in servers)
        for server in servers:
            is_disabled = keeps_disabled and states.get((backend, server.endpoint)) == "MAINT"
            if is_disabled or (has_answer and server.endpoint not in accepting):
                yield _stopped(backend, server, is_disabled)


def _stopped(backend: str, server: Server, is_disabled: bool) -> str:
    """Return the line of `show servers state` for a server whose check was refused."""
    admin_state, check_state = (1, 14) if is_disabled else (0, 6)
    return f"0 {backend} 0 {server.name} - 0 {admin_state} 1 1 0 8 2 0 {check_state} 0 0 0 - {server.port} - 0 0 - - 0\n"
