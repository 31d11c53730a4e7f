# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The program of meshwork-swarm-guard.service. The host runs a copy of this file and of all that it imports, without Ansible."""

from __future__ import annotations

import json
import os
import signal
import socket
import sys
import threading
import time
from collections.abc import Iterator
from pathlib import Path

from .._base.core.commands import RemoveFile, WriteFile
from .._base.core.errors import SwarmError
from .._base.kernel.netfilter import DeletionWatch, RulesWatch
from .._base.kernel.nf_tables import is_supported
from .._base.system.host import Host
from .._base.system.port_limits import LIMITS_FILE
from .backends.iptables_chain import SETS
from .guard_service.apply_guard_cleartext import block_cleartext, remove_block
from .guard_service.apply_guard_closing import CLOSING_WORDS, Closing
from .guard_service.apply_guard_docker import DockerGuard
from .guard_service.apply_guard_encryption import Encryption
from .guard_service.apply_guard_forwarding import keep_forwarding_filter
from .guard_service.apply_guard_lock import GuardLock
from .guard_service.read_guard_tables import OF_HOST, OF_NETWORK
from .guard_service.read_lost_rules import StoredRules, stored_limits
from .guard_service.read_overlays import read_ends
from .rules import guard

TICK_SECONDS = 1.0
SETTLING_TICK_SECONDS = 0.5
SETTLE_SECONDS = 2.0
"""How long a check waits for the rules to stop changing. A repair in the middle of a script can make one of its lines fail: `iptables -X`,
or any line without `--wait` while iptables-legacy is locked."""
RETRY_SECONDS = 2.0
MAX_RETRY_SECONDS = 60.0
FULL_CHECK_SECONDS = 180.0
"""The fingerprint ignores the sets of other programs, and their rules that only deny packets, except in DOCKER-USER and its chains."""
FLUSHED = signal.SIGUSR1
"""With this signal, the thread that has seen a flush ends the wait of the main one."""
SIGNALS = (signal.SIGTERM, FLUSHED)
ERROR, WARNING, INFO = 3, 4, 6
"""The priorities of the journal (sd-daemon(3))."""
HINT = f". Pause the guard with `systemctl stop {guard.NAME}`, or turn it off with `systemctl disable --now {guard.NAME}`."
OWN_WORDS = (b"meshwork", b"policy", b"DOCKER", b"docker", b"br-")
"""Each of our rules and sets has the first word, in its comment or name. Docker's rule that drops cleartext has the second one.
Its other rules, and the limits in DOCKER-USER, name one of its chains, tables or bridges."""


class Schedule:
    """Decides when to check the rules: after a change has settled, after a failure, and from time to time."""

    def __init__(self) -> None:
        self._last: object = None
        self._changed_at: float | None = None
        self._next = 0.0
        self._pause = RETRY_SECONDS

    @property
    def is_settling(self) -> bool:
        """Whether a change waits for its check."""
        return self._changed_at is not None

    @property
    def tick(self) -> float:
        """The seconds until the next fingerprint."""
        return SETTLING_TICK_SECONDS if self.is_settling else TICK_SECONDS

    def is_due(self, fingerprint: object, now: float) -> bool:
        """Take the fingerprint of this tick."""
        if fingerprint == self._last:
            return self.is_settling or now >= self._next
        self._last = fingerprint
        if self._changed_at is None:
            self._changed_at = now
        return now - self._changed_at >= SETTLE_SECONDS

    def checked(self, clean: bool, now: float, has_doubts: bool = False) -> None:
        """Note a check. Unless it was `clean`, the next one follows soon, with a growing pause. After doubts, it follows at once."""
        self._changed_at = now - SETTLE_SECONDS if has_doubts else None
        self._next = now + (FULL_CHECK_SECONDS if clean else self._pause)
        self._pause = RETRY_SECONDS if clean else min(2 * self._pause, MAX_RETRY_SECONDS)

    def retry_soon(self) -> None:
        """Keep the pause after the next check short."""
        self._pause = RETRY_SECONDS


def repair(host: Host, encryption: Encryption, docker: DockerGuard) -> Iterator[str]:
    """Restore what is missing, and yield each repair. A failure does not prevent the other repairs. Raises SwarmError at the end."""
    stored = StoredRules(host)
    # Docker's rules come last, and so at the top: our rule for peers would accept their cleartext.
    for plan in (stored.repairs, lambda: encryption.repairs(stored)):
        for step in plan():
            try:
                host.do(step.call)
                yield step.description
            except SwarmError as error:
                stored.errors.append(str(error))
    yield from docker.keep(stored)
    _copy_limits(host, stored)
    if stored.errors:
        raise SwarmError("; ".join(stored.errors))


def _copy_limits(host: Host, stored: StoredRules) -> None:
    text = json.dumps({"published": stored_limits(stored.backends)})
    if not stored.backends:
        host.remove(RemoveFile(LIMITS_FILE))
    elif host.read(LIMITS_FILE) != text:
        host.write(WriteFile(LIMITS_FILE, text))


def stop(host: Host, encryption: Encryption, docker: DockerGuard) -> Iterator[str]:
    """Remove what only the guard keeps up to date. During a pause, networks stay encrypted, and closed ports closed."""
    stored = StoredRules(host)
    for step in stored.fallback([]):
        host.do(step.call)
        yield step.description
    if not host.exists(guard.WANTED_LINK):
        docker.release(stored)
        yield from encryption.release(stored.saved)
        remove_block(host)


def _logged(priority: int, changes: Iterator[str], hint: str = "") -> bool:
    """Make the changes, and log each one. Returns True if there was neither a change nor an error."""
    clean = True
    try:
        for line in changes:
            _log(priority, line + hint)
            clean = False
    except (SwarmError, OSError) as error:
        _log(ERROR, str(error))
        return False
    return clean


def _log(priority: int, line: str) -> None:
    sys.stderr.write(f"<{priority}>{line}\n")


def _modified(path: str) -> int:
    try:
        return os.stat(path).st_mtime_ns
    except OSError:
        return 0


def _report_ready() -> None:
    """Tell the module and systemd (sd_notify(3)) that the guard runs."""
    Path(guard.RUNNING).touch()
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as notifying:
        notifying.sendto(b"READY=1", os.environ["NOTIFY_SOCKET"].replace("@", "\0", 1))


def _wait(seconds: float) -> int:
    """Return the signal that ends the wait, or 0."""
    received = signal.sigtimedwait(SIGNALS, seconds)
    return received.si_signo if received else 0


def _close_first(deletions: DeletionWatch, closing: Closing) -> None:
    """Run in a thread of its own, because a check can take seconds."""
    for has_lost_rules in deletions:
        flushes = closing.flushes
        _logged(INFO, closing.close(has_lost_rules))
        if closing.flushes != flushes:
            os.kill(os.getpid(), FLUSHED)


def main() -> None:
    """Watch until systemd stops the service."""
    signal.pthread_sigmask(signal.SIG_BLOCK, SIGNALS)
    signal.signal(signal.SIGHUP, signal.SIG_IGN)
    host, watch, schedule, lock = Host(), RulesWatch(list(SETS.values()), OWN_WORDS), Schedule(), GuardLock()
    can_mark = is_supported(OF_NETWORK)
    has_tables = can_mark and is_supported(OF_HOST)
    if not can_mark:
        _log(WARNING, guard.NO_MARKS_WARNING)
        Path(guard.NO_MARKS).touch()
    elif not has_tables:
        _log(WARNING, guard.NO_DROP_WARNING)
    encryption = Encryption(host, can_mark)
    docker = DockerGuard(host)

    def block() -> bool:
        is_blocked = _logged(INFO, block_cleartext(host, encryption.encrypted, has_tables))
        is_filtered = _logged(WARNING, keep_forwarding_filter(host), HINT)
        return _logged(WARNING, encryption.keep_table(), HINT) and is_blocked and is_filtered

    _logged(INFO, encryption.mark())
    block()
    # The run that installs the guard can reload firewalld next. So the guard must see the rules of Docker now.
    encryption.remember(StoredRules(host).saved)
    docker.observe()
    closing = Closing(host, lock)
    threading.Thread(target=_close_first, args=(DeletionWatch(CLOSING_WORDS), closing), daemon=True).start()
    _report_ready()

    def check() -> None:
        flushes = closing.flushes
        marked = _logged(INFO, encryption.mark())
        blocked = block()
        complete = _logged(WARNING, repair(host, encryption, docker), HINT)
        _logged(INFO, closing.end(flushes))
        _logged(ERROR, encryption.check_tunnels())
        _logged(ERROR, encryption.check_namespaces())
        is_clean = marked and blocked and complete and not (encryption.needs_check or docker.needs_check)
        if docker.awaits_user_chain:
            schedule.retry_soon()
        schedule.checked(is_clean, time.monotonic(), docker.has_doubts)

    def fingerprint() -> object:
        changes = [_modified(path) for path in (guard.LOCK, *encryption.watch.folders)]
        rules = watch.fingerprint(docker.copied_chains)
        return rules, changes, encryption.networks.answer, read_ends(), docker.fingerprint(), closing.flushes

    received = 0
    while (received := _wait(SETTLING_TICK_SECONDS if received else schedule.tick)) != signal.SIGTERM:
        encryption.networks.learn()
        # also for the fingerprint: a run cannot swap an ipset while it is read
        if not lock.take(schedule):
            # The run waits for the table of a new namespace, which is no rule of the host.
            _logged(INFO, encryption.mark())
            continue
        if received != FLUSHED and schedule.is_due(fingerprint(), time.monotonic()):
            check()
        elif received == FLUSHED or schedule.is_settling:
            # These tables disturb no script, so they do not wait for one.
            block()
            docker.observe()
        lock.release(schedule)
    _logged(INFO, closing.stop())
    _logged(WARNING, stop(host, encryption, docker))


if __name__ == "__main__":
    main()
