# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Starts and stops a node."""

from __future__ import annotations

import re
import time
from collections.abc import Callable, Iterable
from pathlib import Path

from . import addresses, engine, kernel, network
from .errors import LabError
from .kernels import Kernel
from .state import Lab, Node

_READY = re.compile(r"^meshlab-ready uptime=(\S+) docker=(\S+) failed=(\S+)", re.MULTILINE)


def folder(lab: Lab, name: str) -> Path:
    """The folder with the disk and the console of the node."""
    return lab.folder / "nodes" / name


def console(lab: Lab, name: str) -> Path:
    """The console output since the last start of the node."""
    return folder(lab, name) / "console.log"


def hosts_word(names: Iterable[str]) -> str:
    """The nodes and their management addresses, for the network script of the image."""
    return ",".join(f"{name}:{addresses.address(name)}" for name in names)


def kernel_words(lab: Lab, name: str) -> list[str]:
    """The kernel arguments for the network cards, the disk of the Engine, the hostname, the machine ID and the addresses of a node."""
    options = lab.options
    words = [
        f"systemd.hostname={name}",
        f"systemd.machine_id={addresses.machine_id(lab.name, name)}",
        f"meshlab.node={name}",
        f"meshlab.mtu={options.mtu}",
        f"meshlab.hosts={hosts_word(lab.nodes)}",
        f"meshlab.gateway={addresses.segment(0).gateway}",
    ]
    if options.engine:
        words.append(f"ubd1r={engine.disk(lab)}")
    for number, nic in enumerate(addresses.nics(name, options.nics)):
        segment = nic.segment
        words += [
            f"vec{number}:transport=tap,ifname={nic.tap},depth=128,gro=1,mac={nic.mac},mtu={options.mtu}",
            f"meshlab.nic{number}={nic.ipv4}/{segment.ipv4.prefixlen},{nic.ipv6}/{segment.ipv6.prefixlen}",
        ]
    return words


def boot(lab: Lab, name: str) -> None:
    """Start the node and save its process. Creates its disk if it has none. Does not wait for the boot."""
    node_folder = folder(lab, name)
    node_folder.mkdir(parents=True, exist_ok=True)
    network.attach(lab.netns, name, lab.options.nics, lab.options.mtu)
    console(lab, name).write_bytes(b"")
    disk = f"{node_folder / 'disk.cow'},{lab.images[lab.options.suite_of(name)]}"
    node_kernel = Kernel(Path(lab.kernel))
    argv = kernel.command_line(node_kernel, name, lab.folder / "uml", disk, lab.options.memory, kernel_words(lab, name))
    core = kernel.core_for(lab.name, list(lab.nodes).index(name))
    process = kernel.spawn(node_kernel, [*network.inside(lab.netns), *argv], console(lab, name), core)
    lab.nodes[name] = Node(process=process, booted_at=time.time())
    lab.save()


def kill(lab: Lab, name: str) -> bool:
    """Stop the node at once, as a power failure does. Its disk stays. Returns whether it was running."""
    process = lab.nodes[name].process
    was_running = process.kill() if process else False
    lab.nodes[name] = Node()
    lab.save()
    return was_running


def discard_disk(lab: Lab, name: str) -> None:
    """Remove the disk of the node. Its next boot uses a new copy of the image."""
    (folder(lab, name) / "disk.cow").unlink(missing_ok=True)


def wait_ready(lab: Lab, names: Iterable[str], deadline: float, report: Callable[[str], None]) -> None:
    """Wait until the console of each node shows that its boot is complete.

    Raises LabError with the end of the console if a node stops, or if it is not ready after ``deadline`` seconds.
    """
    waiting = list(names)
    while waiting:
        for name in list(waiting):
            entry = lab.nodes[name]
            if _read_report(entry, console(lab, name)):
                waiting.remove(name)
                lab.save()
                report(f"{name} {addresses.address(name)} up after {entry.boot_seconds:.0f} s")
            elif entry.process is None or not entry.process.runs():
                raise LabError(
                    f"{name}: the kernel stopped during the boot. The end of its console ({console(lab, name)}):\n"
                    f"{kernel.tail(console(lab, name))}"
                )
            elif time.time() - (entry.booted_at or 0.0) > deadline:
                raise LabError(
                    f"{name}: timed out after {deadline:.0f} s waiting for the boot (see --timeout). The end of its console "
                    f"({console(lab, name)}):\n{kernel.tail(console(lab, name))}"
                )
        time.sleep(0.1)


def _read_report(entry: Node, path: Path) -> bool:
    match = _READY.search(path.read_text(errors="replace"))
    if not match:
        return False
    entry.boot_seconds = round(time.time() - (entry.booted_at or 0.0), 1)
    entry.guest_seconds = float(match.group(1))
    entry.docker = match.group(2)
    entry.failed_units = [] if match.group(3) == "none" else match.group(3).split(",")
    return True
