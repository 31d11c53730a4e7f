# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sends datagrams to a published UDP port of an echo service without a pause, from outside of the swarm."""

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
stopped, results, pauses = threading.Event(), [], {False: [0.0], True: [0.0]}
def ask(client, address, timeout):
    text = str(time.monotonic()).encode()
    client.settimeout(timeout)
    try:
        client.sendto(text, (address, int(sys.argv[1])))
        while not (answer := client.recv(100)).startswith(text):
            pass
    except OSError:
        return None
    return answer
def new_flows(address):
    # no port is used twice, because conntrack would take it for the same flow
    for port in range(10000 + 7000 * sys.argv[2:].index(address), 32768):
        if stopped.wait(0.5):
            return
        with socket.socket(type=socket.SOCK_DGRAM) as client:
            client.bind(("", port))
            results.append((time.monotonic(), address, ask(client, address, 5)))
def one_flow(address):
    client, last, ending = socket.socket(type=socket.SOCK_DGRAM), time.monotonic(), False
    while not stopped.wait(0.5):
        answer = ask(client, address, 1)
        pauses[ending].append(time.monotonic() - last)
        if answer:
            last, ending = time.monotonic(), answer.endswith(b"ending")
threads = [threading.Thread(target=each, args=(address,)) for address in sys.argv[2:] for each in (new_flows, one_flow)]
for thread in threads:
    thread.start()
sys.stdin.read()
stopped.set()
for thread in threads:
    thread.join()
print(json.dumps([len(results), [each[:2] for each in results if not each[2]], max(pauses[False]), max(pauses[True])]))
"""


@dataclass
class Datagrams:
    """`sent` counts datagrams from new source ports, and `failures` has the time and the address of those without an answer in 5 s.

    `pause` is the longest time without an answer for a source port that stays. It is `pause_at_task_end` instead, if the
    last answer has ended with the word "ending".
    """

    sent: int = 0
    failures: list[tuple[float, str]] = field(default_factory=list)
    pause: float = 0
    pause_at_task_end: float = 0


@contextmanager
def echoed(machines: Machines, port: int) -> Iterator[Datagrams]:
    """Until the end of the block, send two datagrams to each node every 0.5 s. The result is complete after the block."""
    found = Datagrams()
    command = ["ip", "netns", "exec", machines.netns, sys.executable, "-c", CLIENT, str(port), *machines.addresses.values()]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as client:
        try:
            yield found
        finally:
            found.sent, found.failures, found.pause, found.pause_at_task_end = json.loads(client.communicate(timeout=30)[0])
