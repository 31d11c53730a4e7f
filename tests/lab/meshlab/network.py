# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The network of a lab: bridges, TAP devices and the addresses of the controller, all in one network namespace."""

import time
from pathlib import Path

from . import addresses
from .command import run
from .errors import LabError

_NETNS_FOLDER = Path("/run/netns")
# The rate limit of ICMP is off, so that packets to the internet always get the answer "unreachable" at once. With the limit, every second
# DNS query of the nodes had a timeout of 5 s. The settings in bridge/ exist only with the kernel module br_netfilter.
_SYSCTLS = """cd /proc/sys/net && echo 1 >ipv4/ip_forward && echo 1 >ipv6/conf/all/forwarding &&
    echo 0 >ipv4/icmp_ratelimit && echo 0 >ipv6/icmp/ratelimit || exit
for setting in bridge/bridge-nf-call-iptables bridge/bridge-nf-call-ip6tables; do
    [ ! -e $setting ] || echo 0 >$setting || exit
done"""


def exists(netns: str) -> bool:
    """Whether the namespace exists."""
    return (_NETNS_FOLDER / netns).exists()


def inside(netns: str) -> list[str]:
    """The start of a command line that runs a command in the namespace."""
    return ["nsenter", f"--net={_NETNS_FOLDER / netns}"]


def _ip(netns: str, batch: list[str]) -> None:
    run(["ip", "-netns", netns, "-batch", "-"], stdin="\n".join(batch) + "\n")


def _links(netns: str) -> set[str]:
    shown = run(["ip", "-netns", netns, "-brief", "link", "show"])
    return {line.split()[0].split("@")[0] for line in shown.splitlines()}


def ensure(netns: str, nics: int, mtu: int) -> None:
    """Create the namespace with one bridge for each network card, as far as they do not exist."""
    if not exists(netns):
        run(["ip", "netns", "add", netns])
        # The IP filters of this machine must not apply to packets between nodes. Packets to other networks get the answer "unreachable".
        run([*inside(netns), "sh", "-c", _SYSCTLS])
        _ip(netns, ["link set lo up", "route replace unreachable default", "route replace unreachable ::/0"])
    existing = _links(netns)
    batch = []
    for nic in range(nics):
        segment = addresses.segment(nic)
        if segment.bridge in existing:
            continue
        batch += [
            f"link add {segment.bridge} mtu {mtu} type bridge stp_state 0 forward_delay 0 mcast_snooping 0",
            f"address add {segment.gateway}/{segment.ipv4.prefixlen} dev {segment.bridge}",
            f"address add {segment.gateway6}/{segment.ipv6.prefixlen} dev {segment.bridge} nodad",
            f"link set {segment.bridge} up",
        ]
    if batch:
        _ip(netns, batch)


def attach(netns: str, node: str, nics: int, mtu: int) -> None:
    """Create new TAP devices for the node, on their bridges. Replaces existing ones."""
    existing = _links(netns)
    batch = []
    for nic in addresses.nics(node, nics):
        if nic.tap in existing:
            batch.append(f"link del {nic.tap}")
        batch += [
            f"tuntap add dev {nic.tap} mode tap",
            f"link set {nic.tap} mtu {mtu} master {nic.segment.bridge} up",
        ]
    _ip(netns, batch)


def processes(netns: str) -> list[int]:
    """The PIDs of all processes in the namespace."""
    return [int(pid) for pid in run(["ip", "netns", "pids", netns]).split()]


def remove(netns: str, deadline: float = 10.0) -> None:
    """Delete the namespace after its last process has ended.

    Raises LabError with the names of the processes that are still running after ``deadline`` seconds, such as a tcpdump of a user.
    """
    if not exists(netns):
        return
    until = time.monotonic() + deadline
    while pids := processes(netns):
        if time.monotonic() > until:
            raise LabError(
                f"Process {', '.join(map(str, pids))} ({_names(pids)}) still uses the network namespace {netns}. "
                "End it, and run `lab down` again."
            )
        time.sleep(0.1)
    run(["ip", "netns", "delete", netns])


def _names(pids: list[int]) -> str:
    names = []
    for pid in pids:
        try:
            names.append(Path(f"/proc/{pid}/comm").read_text().strip())
        except OSError:
            continue
    return ", ".join(names) or "ended"
