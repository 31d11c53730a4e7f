# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Nodes like the servers of a provider: Debian's cloud kernel in QEMU, behind NAT, and with a hostname of the provider."""

import os
from collections.abc import Sequence
from pathlib import Path

from . import addresses, engine, network
from .command import run
from .state import Lab

PROGRAMS = {"qemu-system-x86_64": "qemu-system-x86", "qemu-img": "qemu-utils"}
MTU = 1460
"""The default of Google Cloud."""


def hostname(node: str) -> str:
    """Return the hostname that AWS would give the node."""
    return "ip-" + addresses.address(node).replace(".", "-")


def mark(lab: Lab) -> str:
    """Return a word that only the QEMU processes of this lab have in their command line."""
    return f"guest={lab.netns}"


def translate_addresses(netns: str) -> None:
    """Give each node a public address that none of its interfaces has. Nodes also reach each other by these."""
    public, private = addresses.PUBLIC_NETWORK, addresses.segment(0)
    to_node = f"dnat ip prefix to ip daddr map {{ {public} : {private.ipv4} }}"
    from_node = f"ct status dnat ip saddr != {private.gateway} snat ip prefix to ip saddr map {{ {private.ipv4} : {public} }}"
    rules = f"""
        table ip provider
        delete table ip provider
        table ip provider {{
            chain output {{ type nat hook output priority -100; {to_node}; }}
            chain prerouting {{ type nat hook prerouting priority -100; {to_node}; }}
            chain postrouting {{ type nat hook postrouting priority 100; {from_node}; }}
        }}
    """
    run([*network.inside(netns), "nft", "-f", "-"], stdin=rules)
    run(["ip", "-netns", netns, "route", "replace", str(public), "dev", private.bridge])


def create_disk(disk: Path, image: Path) -> None:
    """Create the copy-on-write disk of a node, unless it exists."""
    if not disk.exists():
        run(["qemu-img", "create", "-q", "-f", "qcow2", "-F", "raw", "-b", str(image), str(disk)])


def command_line(lab: Lab, node: str, disk: Path, words: Sequence[str]) -> list[str]:
    """Return the command line of QEMU. ``words`` are arguments for the kernel."""
    boot = Path(lab.images[lab.options.suite_of(node)]).parent
    kernel_words = ["root=/dev/vda", "rw", "console=ttyS0", "quiet", "systemd.show_status=0", "net.ifnames=0", "panic=-1", *words]
    # The defences against speculative execution make each system call of an emulated processor slow.
    kernel_words.append("mitigations=off")
    argv = ["qemu-system-x86_64", "-name", mark(lab), "-nodefaults", "-display", "none", "-serial", "stdio"]
    argv += ["-machine", "q35", *_processor(), "-m", str(lab.options.memory), "-device", "virtio-rng-pci"]
    argv += ["-kernel", str(boot / "vmlinuz"), "-initrd", str(boot / "initrd.img"), "-append", " ".join(kernel_words)]
    argv += ["-drive", f"file={disk},format=qcow2,if=virtio,cache=unsafe"]
    if lab.options.engine:
        argv += ["-drive", f"file={engine.disk(lab)},format=raw,if=virtio,readonly=on"]
    for nic in addresses.nics(node, lab.options.nics):
        argv += ["-netdev", f"tap,id={nic.tap},ifname={nic.tap},script=no,downscript=no"]
        argv += ["-device", f"virtio-net-pci,netdev={nic.tap},mac={nic.mac},romfile="]
    return argv


def _processor() -> list[str]:
    """Return the options for KVM if this machine has it, and otherwise for emulation."""
    flags = Path("/proc/cpuinfo").read_text().split()
    can_virtualize = "vmx" in flags or "svm" in flags
    if can_virtualize and os.access("/dev/kvm", os.R_OK | os.W_OK):
        return ["-accel", "kvm", "-cpu", "host"]
    return ["-accel", "tcg", "-cpu", "qemu64"]
