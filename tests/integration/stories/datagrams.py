# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sends datagrams to a published UDP port of an echo service without a pause, from outside of the swarm."""

from __future__ import annotations

import json
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field

from .machines import Machines

# Arguments: the port and the addresses. It ends with its standard input
CLIENT = """
import json, socket, sys, threading, time
stopped, results, pauses = threading.Event(), [], [0.0]
def ask(client, address, timeout):
    text = str(time.monotonic()).encode()
    client.settimeout(timeout)
    try:
        client.sendto(text, (address, int(sys.argv[1])))
        while client.recv(100) != text:
            pass
    except OSError:
        return False
    return True
def new_flows(address):
    # no port is used twice, because conntrack would take it for the same flow
    for port in range(10000 + 7000 * sys.argv[2:].index(address), 32768):
        if stopped.wait(0.5):
            return
        with socket.socket(type=socket.SOCK_DGRAM) as client:
            client.bind(("", port))
            results.append((time.monotonic(), address, ask(client, address, 5)))
def one_flow(address):
    client, last = socket.socket(type=socket.SOCK_DGRAM), time.monotonic()
    while not stopped.wait(0.5):
        answered = ask(client, address, 1)
        pauses.append(time.monotonic() - last)
        last = time.monotonic() if answered else last
threads = [threading.Thread(target=each, args=(address,)) for address in sys.argv[2:] for each in (new_flows, one_flow)]
for thread in threads:
    thread.start()
sys.stdin.read()
stopped.set()
for thread in threads:
    thread.join()
print(json.dumps([len(results), [each[:2] for each in results if not each[2]], max(pauses)]))
"""


@dataclass
class Datagrams:
    """`sent` counts datagrams from new source ports, and `failures` has the time and the address of those without an answer in 5 s.

    `pause` is the longest time without an answer for a source port that stays.
    """

    sent: int = 0
    failures: list[tuple[float, str]] = field(default_factory=list)
    pause: float = 0


@contextmanager
def echoed(machines: Machines, port: int) -> Iterator[Datagrams]:
    """Until the end of the block, send two datagrams to each node every 0.5 s. The result is complete after the block."""
    found = Datagrams()
    command = ["ip", "netns", "exec", machines.netns, sys.executable, "-c", CLIENT, str(port), *machines.addresses.values()]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as client:
        try:
            yield found
        finally:
            found.sent, found.failures, found.pause = json.loads(client.communicate(timeout=30)[0])
