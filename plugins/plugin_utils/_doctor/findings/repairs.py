# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Repairs as commands. Their values come from hosts, so each word must match a strict pattern. No shell reads them."""

import posixpath
import re
import shlex
from collections.abc import Iterable, Mapping

from ....module_utils._base.core.docker_names import NAMESPACE_FOLDER
from ....module_utils._base.core.engine_changes import marks_only_vxlan
from ....module_utils._cluster.membership.ports import IPSEC_MARK
from ....module_utils._diagnosis.repair.model import JOIN_GOSSIP
from .model import ON_THIS_HOST, Arguments, Repair

VALUE = re.compile(r"[A-Za-z0-9][A-Za-z0-9_.:/=-]{0,127}")
OPTIONS = frozenset(("-w", "-t", "-A", "-I", "-D", "-P", "-p", "-d", "-s", "-o", "-j", "-m", "-f", "-a", "-r", "-e"))
"""The short options of sysctl, iptables and ipvsadm that repairs use. So no value of a host can become another option."""
LONG_OPTIONS = frozenset(("--dport", "--set-mark", "--ipvs", "--to-source", "--to-ports"))

REMOVE = ("docker", "rm", "-f")
RESTART = Repair()
"""dockerd creates its state in the kernel again when it starts."""
RESTART_FIX = "Restart Docker on this node: drain it, run `systemctl restart docker`, and set it active again"


def repair(*commands: Arguments, namespace: str = "", undo: tuple[Arguments, ...] = ()) -> Repair | None:
    """Return a repair by commands, in a network namespace of dockerd. None if a value is not safe."""
    words: list[str] = []
    for command in (*commands, *undo):
        words += command
    if not all(VALUE.fullmatch(word) or word in OPTIONS or word in LONG_OPTIONS for word in [*words, namespace.lstrip("/") or "host"]):
        return None
    return Repair(tuple(in_namespace(namespace, each) for each in commands), tuple(in_namespace(namespace, each) for each in undo))


def in_namespace(namespace: str, command: Arguments) -> Arguments:
    """Return a command for a network namespace of dockerd, or for the host ("")."""
    return ("nsenter", f"--net={posixpath.join(NAMESPACE_FOLDER, namespace)}", *command) if namespace else command


def deletion(rule: str) -> Arguments:
    """Return the command that deletes a rule of iptables ("-t filter -A FORWARD -j DROP")."""
    return ("iptables", *("-D" if word == "-A" else word for word in shlex.split(rule)))


def gossip_join(addresses: list[str]) -> Repair | None:
    """Make the Engine call the nodes with these addresses."""
    return repair((JOIN_GOSSIP, *addresses))


def link_up(link: str, namespace: str = "") -> Repair | None:
    """Set an interface up."""
    return repair(("ip", "link", "set", "dev", link, "up"), namespace=namespace, undo=(("ip", "link", "set", "dev", link, "down"),))


def link_mtu(link: str, mtu: int, before: int, namespace: str = "") -> Repair | None:
    """Set the MTU of an interface."""
    command = ("ip", "link", "set", "dev", link, "mtu")
    return repair((*command, str(mtu)), namespace=namespace, undo=((*command, str(before)),))


def parameter(key: str, value: str, before: str, namespace: str = "") -> Repair | None:
    """Set a kernel parameter, such as net/ipv4/ip_forward. The name of an interface in it can contain dots."""
    name = key if "." in key else key.replace("/", ".")
    return repair(("sysctl", "-w", f"{name}={value}"), namespace=namespace, undo=(("sysctl", "-w", f"{name}={before}"),))


def rule_removal(rule: str, namespace: str) -> Repair | None:
    """Remove a rule or a policy of iptables that drops packets ("-t filter -A FORWARD -j DROP") in a namespace of dockerd."""
    words = shlex.split(rule)
    command = ("iptables", *words[:-1], "ACCEPT") if "-P" in words else deletion(rule)
    return repair(command, namespace=namespace, undo=(("iptables", *words),))


def encryption_rules(port: int, unmarked: Mapping[int, int], unguarded: Iterable[int], version: tuple[int, ...]) -> Repair:
    """Add the rules of Docker that mark the packets of encrypted networks for IPsec, and that drop unencrypted ones, by VNI.

    `unmarked` has the position of each marking rule. The last mark wins, so the usual one is 0: the end, where Docker adds it.
    """
    commands: list[Arguments] = []
    undo: list[Arguments] = []
    of_kernel = ("-m", "owner", "!", "--socket-exists") if marks_only_vxlan(version) else ()
    for vni, number in unmarked.items():
        place = ("-I", "OUTPUT", f"{number:d}") if number else ("-A", "OUTPUT")
        marking = ("-t", "mangle", *of_kernel, "-p", "udp", "--dport", str(port), *_vni(vni), "-j", "MARK", "--set-mark", str(IPSEC_MARK))
        commands.append(("iptables", *place, *marking))
        undo.append(("iptables", "-D", "OUTPUT", *marking))
    if unmarked and of_kernel:
        marked_by_program = ("-m", "owner", "--socket-exists", "-m", "mark", "--mark", str(IPSEC_MARK))
        clearing = ("-t", "mangle", "-p", "udp", "--dport", str(port), *marked_by_program, "-j", "MARK", "--set-mark", "0")
        commands.append(("iptables", "-A", "OUTPUT", *clearing))
        undo.append(("iptables", "-D", "OUTPUT", *clearing))
    for vni in unguarded:
        dropping = ("-p", "udp", "--dport", str(port), "-m", "policy", "--dir", "in", "--pol", "none", *_vni(vni), "-j", "DROP")
        commands.append(("iptables", "-I", "INPUT", *dropping))
        undo.append(("iptables", "-D", "INPUT", *dropping))
    return Repair(tuple(commands), tuple(undo))


def _vni(vni: int) -> Arguments:
    """Match the VXLAN packets with a VNI as Docker does (moby, libnetwork/drivers/overlay/encryption_bpf.go)."""
    return ("-m", "bpf", "--bytecode", f"7,32 0 0 4294963252,7 0 0 0,64 0 0 4,116 0 0 8,21 1 0 {vni:d},6 0 0 0,6 0 0 4294967295")


def text(found: Repair | None, otherwise: str) -> str:
    """Return the fix of a finding: the commands of its repair."""
    return f"{ON_THIS_HOST}{found}" if found and found.commands else otherwise
