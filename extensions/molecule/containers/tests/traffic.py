# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sends packets from a container, and watches where they arrive."""

import subprocess
from collections.abc import Iterator
from contextlib import contextmanager

from swarm import container, host

TCPDUMP = "tcpdump -n -l --immediate-mode"


def connects(client: str, source: str, destination: str, port: int) -> bool:
    """Return whether the TCP handshake completes. The server need not speak HTTP."""
    options = "--noproxy '*' --max-time 4 --output /dev/null --write-out '%{time_connect}'"
    result = host(client).run(f"curl {options} --interface {source} http://{destination}:{port}")
    return float(result.stdout) > 0


def send_udp(client: str, source: str, destination: str, port: int) -> None:
    """Send a datagram with the word molecule. TFTP is how curl speaks UDP."""
    host(client).run(f"curl --noproxy '*' --max-time 2 --interface {source} tftp://{destination}:{port}/molecule")


@contextmanager
def capture(node: str, program: str) -> Iterator[list[str]]:
    """Run a program such as tcpdump during the block. Afterwards, the list has a line for each packet."""
    command = ["docker", "exec", container(node), "sh", "-c", f"echo $$ >&2; exec timeout 300 {program}"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as process:
        pid = int(process.stderr.readline())
        assert any("listening" in line for line in process.stderr), f"{node} cannot run {program}"
        packets: list[str] = []
        try:
            yield packets
        finally:
            host(node).run(f"kill {pid}")
            packets += process.communicate(timeout=60)[0].strip().splitlines()


@contextmanager
def temporary(name: str, kind: str, definition: str) -> Iterator[None]:
    """Give a container a link, an address or a route during the block."""
    host(name).check_output(f"ip {kind} add {definition}")
    try:
        yield
    finally:
        host(name).check_output(f"ip {kind} delete {definition}")
