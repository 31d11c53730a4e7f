# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The judge of the drawn swarms. An entry is right if its ports and its names answer, or if a warning has named those that do not."""

from __future__ import annotations

import json
import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path

from stories.machines import Machines, eventually

from .draw import Entry, single_ports, subject
from .judge import OUTSIDE, PROBE, Expected, Judge
from .probe import NOTHING
from .rows import Json

Asker = tuple[str, str]
"""The source of requests, and the command that sends them."""


class DrawnJudge(Judge):
    def __init__(self, machines: Machines, entries: Sequence[Entry], warnings: Sequence[str]) -> None:
        super().__init__(machines, {}, ())
        self._programs = [entry for entry in entries if "image" in entry.options]
        self._drawn_networks = [entry for entry in entries if entry.kind.endswith("network")]
        self._warnings = warnings
        listed = machines.everywhere("docker ps --quiet | xargs --no-run-if-empty docker inspect")
        self._containers: dict[str, list[tuple[str, Json]]] = defaultdict(list)
        for node, text in listed.items():
            for container in json.loads(text or "[]"):
                self._containers[subject(container["Name"])].append((node, container))

    def faults_by_entry(self, folder: Path) -> dict[str, list[str]]:
        """Return what does not work, and what works although a warning says that it cannot, by the token of its entry."""
        faults: dict[str, list[str]] = defaultdict(list)
        questions: dict[Asker, Expected] = defaultdict(dict)
        owners = {}
        for entry in self._programs:
            requested = len(self._hostnames) if entry.options.get("mode") else entry.options.get("replicas", 1)
            if len(self._containers[entry.token]) != requested:
                faults[entry.token].append(f"{len(self._containers[entry.token])} of {requested} containers run")
                continue
            for asker, question, answer in (*self._of_ports(entry), *self._of_networks(entry)):
                questions[asker][question] = answer
                owners[str(question)] = entry.token
        with ExitStack() as stack, ThreadPoolExecutor(4) as pool:
            for node in self._machines.nodes:
                self._serve_targets(node, stack, folder / node)
            for asker, wrong in zip(questions, pool.map(lambda asker: self._ask(*asker, questions[asker]), questions), strict=True):
                for fault in wrong:
                    faults[owners[re.findall(r"\(.*?\)", fault)[0]]].append(f"{fault} {asker[1].partition('#')[2]}")
        return dict(faults)

    def open_ports(self) -> list[str]:
        """Return the published ports with a fixed number that still answer."""
        ports = [port for entry in self._programs for port in single_ports(entry.options["publish"]) if port["published_port"]]
        addresses = self._machines.addresses.values()
        return self._ask(OUTSIDE, "", {("connect", address, port["published_port"]): NOTHING for port in ports for address in addresses})

    def _serve_targets(self, node: str, stack: ExitStack, log: Path) -> None:
        servers = {
            f"{entry.token}={container['State']['Pid']}:{port['target_port']}"
            for entry in self._programs
            for port in single_ports(entry.options["publish"])
            for own, container in self._containers[entry.token]
            if own == node and port["protocol"] == "udp"
        }
        if servers:
            stack.enter_context(self._machines.following(node, f"{PROBE} {' '.join(servers)}", log))
            eventually(log.read_text, bool, 120, f"the UDP servers on {node}")

    def _warned(self, entry: Entry, *words: str) -> bool:
        return any(subject(warning) == entry.token and all(word in warning for word in words) for warning in self._warnings)

    def _of_ports(self, entry: Entry) -> Iterator[tuple[Asker, tuple[str, str, int], str]]:
        containers = dict(self._containers[entry.token])
        for port in single_ports(entry.options["publish"]):
            text = f"{port['published_port'] or 'any'}->{port['target_port']}/{port['protocol']}"
            is_dead = port["mode"] == "host" and any(
                self._warned(entry, "never answer", named) for named in (text, "its ports", " more will")
            )
            for node in containers if port["mode"] == "host" else self._machines.nodes:
                number = port["published_port"] or self._chosen(entry, port, containers.get(node, {}))
                # without a binding, the program itself is no published port
                question = port["protocol"], self._machines.addresses[node], number or entry.port + 9
                yield (OUTSIDE, ""), question, NOTHING if is_dead else entry.token

    def _chosen(self, entry: Entry, port: Json, container: Json) -> int:
        target, protocol = port["target_port"], port["protocol"]
        if port["mode"] == "host":
            bindings = container["NetworkSettings"]["Ports"].get(f"{target}/{protocol}")
            return int(bindings[0]["HostPort"]) if bindings else 0
        ports = self._services[entry.name]["Endpoint"]["Ports"]
        return next(each["PublishedPort"] for each in ports if (each["TargetPort"], each["Protocol"]) == (target, protocol))

    def _of_networks(self, entry: Entry) -> Iterator[tuple[Asker, tuple[str, str, int], str]]:
        """One container of each node on a network asks for the names and the addresses of the entry."""
        for network in self._drawn_networks:
            if network.name not in entry.networks:
                continue
            aliases = entry.options["networks"][entry.networks.index(network.name)].get("aliases", ())
            for node, asker in self._askers(network).items():
                addresses = sorted(
                    container["NetworkSettings"]["Networks"][network.name]["IPAddress"]
                    for own, container in self._containers[entry.token]
                    if own == node or _spans_nodes(network)
                )
                if not addresses:
                    continue
                has_vip = network.options["driver"] == "overlay" and entry.options.get("endpoint_mode") == "vip"
                virtual = self._addresses(entry.name, self._networks[network.name]["Id"])[1] if has_vip else []
                for address in (*addresses, *virtual):
                    yield asker, ("tcp", address, entry.port), entry.token
                if _is_routed(network):
                    continue
                # the name of a service on a bridge is no promise, as it is on no predefined network
                own_names = [entry.name] if entry.node or network.options["driver"] != "bridge" else []
                for name in (*own_names, *aliases):
                    is_dead = self._warned(entry, "never resolve", network.name, name)
                    yield asker, ("dns", f"{name}.{network.name}", 0), NOTHING if is_dead else " ".join(virtual or addresses)

    def _askers(self, network: Entry) -> dict[str, Asker]:
        askers = {}
        for entry in self._programs:
            for node, container in self._containers[entry.token] if network.name in entry.networks else ():
                askers.setdefault(node, (node, f"nsenter --target {container['State']['Pid']} --net {PROBE} # in {entry.token}"))
        return askers


def _is_routed(network: Entry) -> bool:
    """With ipvlan in mode l3, the router of the user must know the range of each node."""
    return (network.config or network.options).get("driver_opts", {}).get("ipvlan_mode") == "l3"


def _spans_nodes(network: Entry) -> bool:
    return network.kind == "network" and network.options["driver"] != "bridge" and not _is_routed(network)
