# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs many network requests at the same time, in one thread. Each request has its own socket and timeout."""

from __future__ import annotations

import selectors
import socket
import time
from abc import ABC, abstractmethod
from collections import deque
from collections.abc import Iterable, Sequence
from typing import Callable

# The number of open sockets, far below the usual limit of 1024 open files.
CONCURRENT = 64


class Exchange(ABC):
    """One request and its response.

    `event` is the event of the socket for which the request waits, and `timeout_at` the time of `on_timeout` (monotonic seconds). The
    request has ended when `done` is set.
    """

    def __init__(self) -> None:
        self.socket: socket.socket | None = None
        self.event = selectors.EVENT_READ
        self.timeout_at = 0.0
        self.done = False

    @abstractmethod
    def start(self, now: float) -> None:
        """Open the socket and send. Can raise OSError."""

    @abstractmethod
    def on_event(self, now: float) -> None:
        """Handle a socket that is ready to read, or to write if `event` says so."""

    @abstractmethod
    def on_timeout(self, now: float) -> None:
        """Handle the time `timeout_at`."""

    @abstractmethod
    def on_error(self, error: OSError) -> None:
        """Handle an error of the socket, which ends the request."""

    @abstractmethod
    def on_deadline(self) -> None:
        """Handle the deadline of all requests, which ends this one."""


class Listener:
    """Sockets that are read while the requests run. This one has none."""

    def sockets(self) -> Sequence[socket.socket]:
        """Return the sockets to read."""
        return ()

    def read(self, ready: socket.socket) -> None:
        """Read the available data. Must not block."""


class RequestLoop:
    """Runs requests, and reads a listener at the same time."""

    def __init__(self, listener: Listener, clock: Callable[[], float] = time.monotonic, concurrent: int = CONCURRENT) -> None:
        self._concurrent = concurrent
        self._listener = listener
        self._clock = clock
        self._selector = selectors.DefaultSelector()
        for listening in listener.sockets():
            self._selector.register(listening, selectors.EVENT_READ)

    def run(self, requests: Iterable[Exchange], until: float, at_once: int | None = None) -> None:
        """Run all requests, at most `at_once` or `concurrent` at a time. Ends those that are not done at the deadline `until`."""
        waiting: deque[Exchange] = deque(requests)
        running: list[Exchange] = []
        while waiting or running:
            now = self._clock()
            if now >= until:
                self._end_all([*running, *waiting])
                return
            while waiting and len(running) < (at_once or self._concurrent):
                running.append(waiting.popleft())
                self._call(running[-1], lambda request: request.start(self._clock()))
            # a request can end at once, for example without a route: then start the next one without a wait
            if any(request.done for request in running):
                self._select(now)
            else:
                first_timeout = min(request.timeout_at for request in running)
                self._select(min(until, first_timeout))
            now = self._clock()
            for request in running:
                if not request.done and now >= request.timeout_at:
                    self._call(request, lambda late, now=now: late.on_timeout(now))  # type: ignore[misc]
            running = [request for request in running if not request.done]

    def listen(self, seconds: float) -> None:
        """Only read the listener, for this time."""
        until = self._clock() + seconds
        while self._clock() < until:
            self._select(until)

    def close(self) -> None:
        """Close the selector. The listener stays open."""
        self._selector.close()

    def _select(self, until: float) -> None:
        for key, _events in self._selector.select(max(0.0, until - self._clock())):
            if isinstance(key.data, Exchange):
                self._call(key.data, lambda request: request.on_event(self._clock()))
            elif isinstance(key.fileobj, socket.socket):
                self._listener.read(key.fileobj)

    def _call(self, request: Exchange, method: Callable[[Exchange], None]) -> None:
        """Call a method of the request, and update the selector if its socket or event has changed."""
        socket_before, event_before = request.socket, request.event
        try:
            method(request)
        except OSError as error:
            request.on_error(error)
            request.done = True
        if request.done:
            self._close_socket(request, socket_before is not None)
        elif socket_before is None and request.socket is not None:
            self._selector.register(request.socket, request.event, request)
        elif event_before != request.event and request.socket is not None:
            self._selector.modify(request.socket, request.event, request)

    def _close_socket(self, request: Exchange, registered: bool) -> None:
        if request.socket is None:
            return
        if registered:
            self._selector.unregister(request.socket)
        request.socket.close()

    def _end_all(self, requests: Iterable[Exchange]) -> None:
        for request in requests:
            if not request.done:
                request.on_deadline()
                request.done = True
                self._close_socket(request, request.socket is not None)
