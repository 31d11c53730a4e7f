# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Starts, stops and shows a lab."""

import os
import shutil
from collections.abc import Callable, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

from . import access, addresses, cloud, engine, fault, image, kernels, network, node, registry, state
from .errors import LabError
from .process import Process, start_time
from .requirements import RUN_PROGRAMS, require
from .state import Lab, Options

_ROOM_PER_NODE = 600 << 20
Report = Callable[[str], None]


def up(name: str, nodes: int | None, requested: dict[str, Any], timeout: float, report: Report) -> Lab:
    """Start the lab ``name`` with this number of ``nodes``, or add the missing nodes to a running lab.

    ``requested`` are the options of the command line (keys of Options). Raises LabError if this machine does not meet the requirements, if
    the lab is running with different options, or if a node does not boot within ``timeout`` seconds.
    """
    lab = state.load(name)
    options = _options(lab, requested)
    count = nodes or (len(lab.nodes) if lab and lab.nodes else 3)
    if not 1 <= count <= addresses.MAX_NODES:
        raise LabError(f"--nodes {count}: the number is not valid. Use 1 to {addresses.MAX_NODES}.")
    if options.engine and not lab:
        engine.check_folder(options.engine)
    programs = RUN_PROGRAMS | cloud.PROGRAMS if options.cloud else RUN_PROGRAMS
    require(programs, {state.STATE_ROOT: count * _ROOM_PER_NODE, Path("/dev/shm"): count * _ROOM_PER_NODE})
    prepared = lab or _prepare(name, options, report)
    with state.locked(state.STATE_ROOT / f"{name}.lock"):
        lab = state.load(name)
        if lab is None:
            shutil.rmtree(state.folder(name), ignore_errors=True)
            state.folder(name).mkdir(parents=True)
            lab = prepared
            lab.save()
        if options.engine:
            engine.write_disk(lab)
        _bring_up(lab, count, timeout, report)
        if options.engine:
            engine.install(lab, list(lab.nodes), timeout)
    return lab


def _prepare(name: str, options: Options, report: Report) -> Lab:
    """Return a new lab without nodes. Builds its images if the cache lacks them."""
    kernel = None if options.cloud else kernels.best(report)
    images = {suite: str(image.ensure(suite, kernel, bare=options.bare, report=report)) for suite in options.suites}
    return Lab(name, options, str(kernel.folder) if kernel else "", images)


def _options(lab: Lab | None, requested: dict[str, Any]) -> Options:
    if lab is None:
        folder = os.environ.get("LAB_ENGINE")
        defaults = Options(engine=os.path.abspath(folder)) if folder else Options()
        if requested.get("cloud"):
            defaults = replace(defaults, bare=True, mtu=cloud.MTU)
        return replace(defaults, **requested)
    for key, value in requested.items():
        if getattr(lab.options, key) != value:
            raise LabError(
                f"Lab {lab.name!r} is running with {key} {getattr(lab.options, key)}, not {value}. "
                f"Remove it with `lab --name {lab.name} down`, or use another --name."
            )
    return lab.options


def _bring_up(lab: Lab, count: int, timeout: float, report: Report) -> None:
    _kill_unknown_kernels(lab)
    network.ensure(lab.netns, lab.options.nics, lab.options.mtu)
    if lab.options.cloud:
        cloud.translate_addresses(lab.netns)
    to_boot = []
    known = list(lab.nodes)
    for name in addresses.node_names(max(count, len(known))):
        entry = lab.nodes.get(name)
        if entry is not None and entry.ready:
            report(f"{name} {addresses.address(name)} is already running")
            continue
        if entry is not None and entry.process is not None and entry.boot_seconds is None:
            # Its first boot was interrupted, so its disk is not usable.
            node.kill(lab, name)
            node.discard_disk(lab, name)
        lab.nodes.setdefault(name, state.Node())
        to_boot.append(name)
    access.write_config(lab)
    for name in to_boot:
        access.hang_up(lab, name)
        node.boot(lab, name)
    node.wait_ready(lab, to_boot, timeout, report)
    if len(lab.nodes) > len(known):
        for name in known:
            if name not in to_boot:
                access.on_node(lab, name, ["/usr/lib/meshlab/network", "hosts", node.hosts_word(lab)])


def start(lab: Lab, names: Sequence[str], timeout: float, report: Report) -> None:
    """Start killed nodes in parallel, with their disks."""
    to_boot = []
    for name in names:
        if lab.nodes[name].ready:
            report(f"{name} is already running")
            continue
        stop(lab, name)
        node.boot(lab, name)
        to_boot.append(name)
    node.wait_ready(lab, to_boot, timeout, report)
    if lab.options.engine and to_boot:
        # a destroyed node starts from the image, which has the Engine of Debian
        engine.install(lab, to_boot, timeout)


def stop(lab: Lab, name: str) -> bool:
    """Stop a node at once, as a power failure does. Returns whether it was running."""
    access.hang_up(lab, name)
    return node.kill(lab, name)


def destroy(lab: Lab, name: str) -> None:
    """Stop a node at once, and delete its disk."""
    stop(lab, name)
    node.discard_disk(lab, name)


def down(name: str, report: Report) -> None:
    """Stop and remove the lab ``name``, if it exists."""
    with state.locked(state.STATE_ROOT / f"{name}.lock"):
        folder = state.folder(name)
        if not folder.exists() and not network.exists(state.netns(name)):
            report(f"lab {name} is not running")
            return
        try:
            lab = state.load(name)
        except LabError as error:
            report(str(error))
            lab = None
        lab = lab or Lab(name, Options(), "", {})
        for entry in lab.nodes:
            stop(lab, entry)
        _kill_unknown_kernels(lab)
        registry.stop(lab)
        network.remove(lab.netns)
        shutil.rmtree(folder, ignore_errors=True)
        report(f"lab {name} removed")


def _kill_unknown_kernels(lab: Lab) -> None:
    """Stop kernels of this lab that are not in the state file, because `lab` was interrupted before it wrote them."""
    known = {entry.process.pid for entry in lab.nodes.values() if entry.process}
    marks = {f"uml_dir={lab.folder / 'uml'}/".encode(), cloud.mark(lab).encode()}
    for entry in Path("/proc").iterdir():
        if not entry.name.isdigit() or int(entry.name) in known:
            continue
        try:
            words = (entry / "cmdline").read_bytes().split(b"\0")
            group = int((entry / "stat").read_text().rpartition(")")[2].split()[2])
        except OSError, ValueError, IndexError:
            continue
        if marks.intersection(words) and group not in known and start_time(group) is not None:
            Process.of(group).kill()


def status(lab: Lab) -> dict[str, Any]:
    """The nodes of the lab with their state, addresses and boot times, as plain values."""
    nodes = {}
    for name, entry in lab.nodes.items():
        running = entry.process is not None and entry.process.runs()
        nodes[name] = {
            "suite": lab.options.suite_of(name),
            "state": ("up" if entry.ready else "booting") if running else "off",
            "addresses": [str(nic.ipv4) for nic in addresses.nics(name, lab.options.nics)],
            "public_address": addresses.public_address(name) if lab.options.cloud else None,
            "hostname": node.hostname(lab, name),
            "pid": entry.process.pid if running and entry.process else None,
            "booted_at": entry.booted_at,
            "boot_seconds": entry.boot_seconds,
            "guest_seconds": entry.guest_seconds,
            "docker": entry.docker,
            "failed_units": entry.failed_units,
            "resident_mib": _resident_mib(entry.process.pid) if running and entry.process else None,
        }
    return {
        "name": lab.name,
        "netns": lab.netns,
        "folder": str(lab.folder),
        "kernel": lab.kernel,
        "images": lab.images,
        "ssh_config": str(access.config_path(lab)),
        "options": vars(lab.options),
        "nodes": nodes,
        "faults": [fault.of_state(raw).describe() for raw in lab.faults],
    }


def _resident_mib(pid: int) -> int | None:
    try:
        text = Path(f"/proc/{pid}/status").read_text()
    except OSError:
        return None
    return next((int(line.split()[1]) >> 10 for line in text.splitlines() if line.startswith("VmRSS:")), None)
