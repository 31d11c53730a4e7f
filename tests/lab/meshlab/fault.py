# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Network faults, as nftables rules on the bridges of the lab. Each change replaces all rules."""

from collections.abc import Sequence
from dataclasses import asdict, dataclass
from typing import Any

from . import addresses, network
from .command import run
from .errors import LabError
from .state import Lab

PROTOCOLS = ("tcp", "udp", "icmp", "esp")
DIRECTIONS = ("both", "in", "out")
_WITH_PORTS = ("tcp", "udp")


@dataclass(frozen=True)
class Fault:
    """A network fault of ``nodes``. ``kind`` is partition, loss or drop.

    In a partition, the ``nodes`` still reach each other. ``direction`` (of loss and drop) is seen from the nodes. With ``controller``, the
    fault also applies to packets from and to the controller. Otherwise, the nodes stay reachable over SSH. With ``nic``, it applies to only
    one network card.
    """

    kind: str
    nodes: tuple[str, ...]
    percent: float = 0.0
    protocol: str = ""
    port: int | None = None
    direction: str = "both"
    controller: bool = False
    nic: int | None = None

    def __post_init__(self) -> None:
        """Raises LabError if a value is not valid."""
        if self.kind == "loss" and not 0 < self.percent <= 100:
            raise LabError(f"loss {self.percent:g}: the percentage is not valid. Use a number above 0, at most 100.")
        if self.port is not None and self.protocol not in _WITH_PORTS:
            raise LabError(f"--port {self.port}: {self.protocol} has no ports. Use --port only with {' and '.join(_WITH_PORTS)}.")
        if self.port is not None and not 0 < self.port < 65536:
            raise LabError(f"--port {self.port}: the port is not valid. Use 1 to 65535.")

    def describe(self) -> str:
        """The description for `lab status`."""
        what = {
            "partition": "isolated from the other nodes",
            "loss": f"{self.percent:g} % packet loss",
            "drop": f"drops {f'{self.port}/' if self.port else ''}{self.protocol}",
        }[self.kind]
        arrow = "" if self.direction == "both" else f" ({self.direction} only)"
        card = "" if self.nic is None else f" on eth{self.nic}"
        return f"{', '.join(self.nodes)}: {what}{arrow}{card}{', also from the controller' if self.controller else ''}"


def of_state(raw: dict[str, Any]) -> Fault:
    """A fault from the state file."""
    return Fault(**{**raw, "nodes": tuple(raw["nodes"])})


def _matches(fault: Fault) -> list[str]:
    if fault.kind == "loss":
        return [f"numgen random mod 100000 < {round(fault.percent * 1000)}"]
    if fault.kind == "partition":
        return [""]
    if fault.port is not None:
        return [
            f"ip protocol {fault.protocol} {fault.protocol} dport {fault.port}",
            f"ip6 nexthdr {fault.protocol} {fault.protocol} dport {fault.port}",
        ]
    in_ipv6 = "ipv6-icmp" if fault.protocol == "icmp" else fault.protocol
    return [f"ip protocol {fault.protocol}", f"ip6 nexthdr {in_ipv6}"]


def rules(faults: Sequence[Fault], nics: int) -> str:
    """The nft(8) script that replaces all rules with those for ``faults``. Each node has ``nics`` network cards."""
    chains: dict[str, list[str]] = {"forward": [], "input": [], "output": []}
    for fault in faults:
        cards = range(nics) if fault.nic is None else [fault.nic]
        names = ", ".join(f'"{addresses.nics(node, nics)[card].tap}"' for node in fault.nodes for card in cards)
        taps = f"{{ {names} }}"
        to_others = f" oifname != {taps}" if fault.kind == "partition" else ""
        for match in _matches(fault):
            if fault.direction in ("both", "out"):
                chains["forward"].append(f"iifname {taps}{to_others} {match} counter drop")
                if fault.controller:
                    chains["input"].append(f"iifname {taps} {match} counter drop")
            if fault.direction in ("both", "in"):
                # The rule above already applies to packets from one of the nodes to another. So each packet has only one chance to be lost.
                once = f"iifname != {taps} " if fault.direction == "both" else ""
                chains["forward"].append(f"{once}oifname {taps} {match} counter drop")
                if fault.controller:
                    chains["output"].append(f"oifname {taps} {match} counter drop")
    body = "".join(
        f"  chain {hook} {{\n    type filter hook {hook} priority 0; policy accept;\n"
        + "".join(f"    {' '.join(line.split())}\n" for line in lines)
        + "  }\n"
        for hook, lines in chains.items()
        if lines
    )
    # "add" before "delete", since "delete" fails if the table does not exist.
    return f"add table bridge meshlab\ndelete table bridge meshlab\ntable bridge meshlab {{\n{body}}}\n"


def _apply(lab: Lab, faults: Sequence[Fault]) -> None:
    run([*network.inside(lab.netns), "nft", "-f", "-"], stdin=rules(faults, lab.options.nics))
    lab.faults = [asdict(fault) for fault in faults]
    lab.save()


def add(lab: Lab, fault: Fault) -> None:
    """Add a fault to the current ones."""
    unknown = [node for node in fault.nodes if node not in lab.nodes]
    if unknown:
        raise LabError(f"Lab {lab.name!r} has no node {', '.join(unknown)}. Its nodes are {', '.join(lab.nodes)}.")
    if fault.nic is not None and not 0 <= fault.nic < lab.options.nics:
        raise LabError(f"--nic {fault.nic}: the nodes have no such network card. Use 0 to {lab.options.nics - 1}.")
    current = [of_state(raw) for raw in lab.faults]
    if fault not in current:
        _apply(lab, [*current, fault])


def heal(lab: Lab, nodes: Sequence[str]) -> int:
    """End the faults of ``nodes``, or all faults if ``nodes`` is empty. Returns the number of ended faults."""
    current = [of_state(raw) for raw in lab.faults]
    kept = [fault for fault in current if nodes and not set(nodes) & set(fault.nodes)]
    _apply(lab, kept)
    return len(current) - len(kept)
