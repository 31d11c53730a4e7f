# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Starts and stops a node."""

import re
import time
from collections.abc import Callable, Iterable
from pathlib import Path

from . import addresses, cloud, engine, kernel, network
from .errors import LabError
from .kernels import Kernel
from .process import Process
from .state import Lab, Node

_READY = re.compile(r"^meshlab-ready uptime=(\S+) docker=(\S+) failed=(\S+)", re.MULTILINE)


def folder(lab: Lab, name: str) -> Path:
    """The folder with the disk and the console of the node."""
    return lab.folder / "nodes" / name


def console(lab: Lab, name: str) -> Path:
    """The console output since the last start of the node."""
    return folder(lab, name) / "console.log"


def hostname(lab: Lab, name: str) -> str:
    """Return the hostname of the node."""
    return cloud.hostname(name) if lab.options.cloud else name


def hosts_word(lab: Lab) -> str:
    """The nodes and their management addresses, for the network script of the image."""
    return ",".join(f"{hostname(lab, name)}:{addresses.address(name)}" for name in lab.nodes)


def kernel_words(lab: Lab, name: str) -> list[str]:
    """The kernel arguments for the hostname, the machine ID and the addresses of a node."""
    words = [
        f"systemd.hostname={hostname(lab, name)}",
        f"systemd.machine_id={addresses.machine_id(lab.name, name)}",
        f"meshlab.node={hostname(lab, name)}",
        f"meshlab.mtu={lab.options.mtu}",
        f"meshlab.hosts={hosts_word(lab)}",
        f"meshlab.gateway={addresses.segment(0).gateway}",
    ]
    for number, nic in enumerate(addresses.nics(name, lab.options.nics)):
        segment = nic.segment
        words.append(f"meshlab.nic{number}={nic.ipv4}/{segment.ipv4.prefixlen},{nic.ipv6}/{segment.ipv6.prefixlen}")
    return words


def device_words(lab: Lab, name: str) -> list[str]:
    """The arguments of User Mode Linux for the disk of the Engine and for the network cards."""
    options = lab.options
    words = [f"ubd1r={engine.disk(lab)}"] if options.engine else []
    for number, nic in enumerate(addresses.nics(name, options.nics)):
        words.append(f"vec{number}:transport=tap,ifname={nic.tap},depth=128,gro=1,mac={nic.mac},mtu={options.mtu}")
    return words


def boot(lab: Lab, name: str) -> None:
    """Start the node and save its process. Creates its disk if it has none. Does not wait for the boot."""
    folder(lab, name).mkdir(parents=True, exist_ok=True)
    network.attach(lab.netns, name, lab.options.nics, lab.options.mtu)
    console(lab, name).write_bytes(b"")
    start = _start_qemu if lab.options.cloud else _start_user_mode_linux
    process = start(lab, name, folder(lab, name) / "disk.cow", Path(lab.images[lab.options.suite_of(name)]))
    lab.nodes[name] = Node(process=process, booted_at=time.time())
    lab.save()


def _start_user_mode_linux(lab: Lab, name: str, disk: Path, image: Path) -> Process:
    node_kernel = Kernel(Path(lab.kernel))
    words = [*kernel_words(lab, name), *device_words(lab, name)]
    argv = kernel.command_line(node_kernel, name, lab.folder / "uml", f"{disk},{image}", lab.options.memory, words)
    core = kernel.core_for(lab.name, list(lab.nodes).index(name))
    return kernel.spawn(node_kernel, [*network.inside(lab.netns), *argv], console(lab, name), core)


def _start_qemu(lab: Lab, name: str, disk: Path, image: Path) -> Process:
    cloud.create_disk(disk, image)
    argv = cloud.command_line(lab, name, disk, kernel_words(lab, name))
    return kernel.start_detached([*network.inside(lab.netns), *argv], console(lab, name), {})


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
