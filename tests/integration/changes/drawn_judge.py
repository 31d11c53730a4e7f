# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The judge of the drawn swarms. An entry is right if its ports and its names answer, or if a message has named those that do not."""

import ipaddress
import json
import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path

from stories.machines import Machines, eventually
from stories.wire import Capture, captured, vni

from .draw import NO_NEIGHBOURS, Entry, single_ports, subject
from .judge import OUTSIDE, PROBE, Expected, Judge, read
from .probe import NOTHING
from .rows import Json

LARGE = "65536"
"""The size of a page that fills packets."""
Asker = tuple[str, str]
"""The source of requests, and the command that sends them."""


class DrawnJudge(Judge):
    def __init__(self, machines: Machines, entries: Sequence[Entry], warnings: Sequence[str]) -> None:
        super().__init__(machines, {}, ())
        self._programs = [entry for entry in entries if "image" in entry.options]
        self._drawn_networks = [entry for entry in entries if entry.kind.endswith("network")]
        self._warnings = warnings
        self._swarm = read(machines, "swarm")
        self.asked: Counter[str] = Counter()
        """The number of questions of each kind."""
        self.dead_tcp: set[str] = set()
        """The tokens of the entries with a TCP port that must not answer."""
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
                self.asked[question[0]] += 1
        with ExitStack() as stack, ThreadPoolExecutor(4) as pool:
            capture = stack.enter_context(captured(self._machines, folder / "packets"))
            for node in self._machines.nodes:
                self._serve_targets(node, stack, folder / node)
            for asker, wrong in zip(questions, pool.map(lambda asker: self._ask(*asker, questions[asker]), questions), strict=True):
                for fault in wrong:
                    faults[owners[re.findall(r"\(.*?\)", fault)[0]]].append(f"{fault} {asker[1].partition('#')[2]}")
        for network in self._drawn_networks:
            for fault in self._of_options(network, capture):
                faults[network.token].append(fault)
        return dict(faults)

    def _of_options(self, network: Entry, capture: Capture) -> Iterator[str]:
        """Yield the addresses outside of the ranges of an overlay network, or of the pools, and packets that lack their encryption."""
        if network.options["driver"] != "overlay":
            return
        found = self._networks[network.name]
        ranges = [each.get("ip_range", each["subnet"]) for each in network.options.get("subnets", ())] or self._swarm["DefaultAddrPool"]
        for _node, container in (each for containers in self._containers.values() for each in containers):
            address = container["NetworkSettings"]["Networks"].get(network.name, {}).get("IPAddress")
            if address and not any(ipaddress.ip_address(address) in ipaddress.ip_network(each) for each in ranges):
                yield f"{container['Name']} has {address}, which is not in {ranges}"
        numbers = found["Options"]["com.docker.network.driver.overlay.vxlanid_list"].split(",")
        if network.options.get("encrypted") and any(capture.count(vni(int(number))) for number in numbers):
            yield "it sends cleartext"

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
            if is_dead and port["protocol"] == "tcp":
                self.dead_tcp.add(entry.token)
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
                nodes = {
                    container["NetworkSettings"]["Networks"][network.name]["IPAddress"]: own
                    for own, container in self._containers[entry.token]
                    if own == node or _spans_nodes(network)
                }
                addresses = sorted(nodes)
                if not addresses:
                    continue
                has_vip = network.options["driver"] == "overlay" and entry.options.get("endpoint_mode") == "vip"
                virtual = self._addresses(entry.name, self._networks[network.name]["Id"])[1] if has_vip else []
                for address, own in nodes.items():
                    if own != node:
                        yield asker, ("large", address, entry.port), LARGE
                    if own != node or not NO_NEIGHBOURS.items() & network.driver_options.items():
                        yield asker, ("tcp", address, entry.port), entry.token
                # Docker takes a virtual IP from any of the subnets, so the warning cannot say which one is dead
                for address in () if self._warned(network, "several subnets") else virtual:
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
    return network.driver_options.get("ipvlan_mode") == "l3"


def _spans_nodes(network: Entry) -> bool:
    return network.kind == "network" and network.options["driver"] != "bridge" and not _is_routed(network)
