# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Captures the packets between the nodes with tcpdump, and counts them."""

import signal
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from .machines import Machines, run

BRIDGE = "br0"
ESP = "ip proto 50"
VXLAN = "udp dst port 4789"


def vni(number: int) -> str:
    """The filter for VXLAN packets of one network. The VNI has three bytes, after eight bytes of UDP and four of flags (RFC 7348)."""
    return f"{VXLAN} and udp[12:4] >> 8 = {number}"


class Capture:
    """A file with captured packets. It is complete after the capture has ended."""

    def __init__(self, path: Path) -> None:
        self.path = path

    def count(self, expression: str) -> int:
        """The number of packets that match a filter of tcpdump."""
        return len(run(["tcpdump", "-n", "-r", str(self.path), expression]).stdout.splitlines())


@contextmanager
def captured(machines: Machines, path: Path, bridge: str = BRIDGE, expression: str = f"({ESP}) or ({VXLAN})") -> Iterator[Capture]:
    """Capture packets on a bridge between the nodes until the end of the block. By default, these are ESP and VXLAN packets."""
    command = [
        "ip",
        "netns",
        "exec",
        machines.netns,
        "tcpdump",
        "-n",
        "-U",
        # Without this option, packets in the buffer of the kernel are lost when tcpdump ends.
        "--immediate-mode",
        "-Z",
        "root",
        "-i",
        bridge,
        "-w",
        str(path),
        expression,
    ]
    with subprocess.Popen(command, stdin=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True) as process:
        assert process.stderr is not None
        try:
            for line in process.stderr:
                if "listening on" in line:
                    break
            assert process.poll() is None, "tcpdump did not start"
            yield Capture(path)
        finally:
            process.send_signal(signal.SIGINT)
            process.wait(20)
