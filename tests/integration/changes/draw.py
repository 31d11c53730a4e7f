# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Draws the networks, services and containers of a swarm from a seed. It does not know which of them can work."""

import random
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field

from .rows import Json

IMAGE = "meshwork-lab:1"
STACK = "app"
PREDEFINED = ("bridge", "host", "none")
DRIVERS = ("overlay", "overlay", "overlay", "overlay", "bridge", "macvlan", "ipvlan")
NO_NEIGHBOURS = {"macvlan_mode": "private", "com.docker.network.bridge.enable_icc": "false"}
"""With these options, the containers of one node are meant not to reach each other."""
DRIVER_OPTIONS = {
    "bridge": {"com.docker.network.bridge.enable_icc": (0.2, "false"), "com.docker.network.bridge.enable_ip_masquerade": (0.2, "false")},
    "macvlan": {"macvlan_mode": (0.3, "private")},
    "ipvlan": {"ipvlan_mode": (0.3, "l3")},
}
SERVICES, CONTAINERS = 18, 6
NAMES = ("{0}{1}",) * 6 + ("{0}-{1}", "{0}__{1}", "X{0}{1}", "7{0}{1}", "{0}{1}" + "n" * 30)
ODD_NAMES = ("{0}.{1}", "{0} {1}", "{0}{1}-", "_{0}{1}", "{0}é{1}", "{0}{1}" + "n" * 60)
POOLS = ((["10.30.0.0/16"], 25), (["10.30.0.0/25", "172.29.0.0/16"], 26), (["10.21.0.0/16"], 24))
"""The second one fills its first pool, and the last one contains the subnets of the entries."""
_TOKEN = re.compile(r"q[nsc]\d\d")


@dataclass(eq=False)
class Entry:
    """`kind` is network, local network, service, stack service or container. A container has its `node`.

    A network of the swarm can have the `config` of its config-only networks.
    """

    kind: str
    options: Json
    node: str = ""
    config: Json = field(default_factory=dict)

    @property
    def name(self) -> str:
        return f"{STACK}_{self.options['name']}" if self.kind == "stack service" else self.options["name"]

    @property
    def token(self) -> str:
        return subject(self.name)

    @property
    def networks(self) -> list[str]:
        return [network["name"] for network in self.options.get("networks", ())]

    @property
    def driver_options(self) -> Json:
        return (self.config or self.options).get("driver_opts", {})

    @property
    def port(self) -> int:
        """The port on which the program always listens."""
        return int(self.options["env"]["PORT"])

    def add_to_label(self, label: str, value: str) -> None:
        labels = self.options.setdefault("labels", {})
        labels[label] = f"{labels[label]},{value}" if label in labels else value


def subject(message: str) -> str:
    """Return the token of the first entry that a message names. Each name contains one."""
    found = _TOKEN.search(message)
    return found[0] if found else ""


def single_ports(ports: Sequence[Json]) -> Iterator[Json]:
    """Yield each port of the ranges. Its published port is 0 if Docker chooses it."""
    for port in ports:
        targets, published = _numbers(port["target_port"]), _numbers(port.get("published_port", 0))
        for number, target in zip(published, targets * len(published), strict=False):
            yield {"mode": "host", **port, "published_port": number, "target_port": target}


def _numbers(text: object) -> list[int]:
    first, _dash, last = str(text).partition("-")
    return list(range(int(first), int(last or first) + 1))


class Draw(random.Random):
    def swarm(self, nodes: Sequence[str]) -> list[Entry]:
        drivers = (*DRIVERS, self.choice(DRIVERS), self.choice(DRIVERS[4:]))
        networks = [self._network(number, driver) for number, driver in enumerate(drivers)]
        odd = [Entry("network", {"name": self._name(f"qn{number}", ODD_NAMES), "driver": "overlay"}) for number in (20, 21)]
        local = [self._local_network(number) for number in (30, 31)]
        services = [self._service(number, networks) for number in range(SERVICES)]
        containers = [self._container(number, [*networks, *local * 3], nodes) for number in range(SERVICES, SERVICES + CONTAINERS)]
        return [*networks, *odd, *local, *services, *containers]

    def settings(self) -> Json:
        pools, size = self.choice(POOLS)
        return {"default_addr_pool": pools, "subnet_size": size}

    def _sometimes(self, **options: tuple[float, object]) -> Json:
        return {option: value for option, (chance, value) in options.items() if self.random() < chance}

    def _name(self, token: str, forms: Sequence[str] = NAMES) -> str:
        """The order of the names decides which network is the gateway of a container."""
        return self.choice(forms).format(self.choice("acmz"), token)

    def _network(self, number: int, driver: str) -> Entry:
        options = {"name": self._name(f"qn{number:02}"), "driver": driver}
        options |= self._sometimes(internal=(0.3, True), attachable=(0.93, True))
        if driver == "overlay":
            options |= self._sometimes(encrypted=(0.3, True), mtu=(0.2, 1300), subnets=(0.7, self._subnets(number)))
            return Entry("network", options)
        if driver == "bridge" and self.random() < 0.5:
            return Entry("network", options)
        entry = Entry("network", options | {"config_from": f"{options['name']}-config"})
        entry.config = {"name": entry.options["config_from"], "config_only": True, **self._lan(number, driver)}
        return entry

    def _subnets(self, number: int) -> list[Json]:
        prefix = f"10.21.{number}"
        return self.choice(
            [
                [{"subnet": f"{prefix}.0/24"}],
                [{"subnet": f"{prefix}.64/26", "gateway": f"{prefix}.100"}],
                [{"subnet": f"{prefix}.0/24", "ip_range": f"{prefix}.128/25"}],
                [{"subnet": f"{prefix}.0/26"}, {"subnet": f"{prefix}.128/26"}],
                [{"subnet": f"192.168.{100 + number}.0/24"}],
            ]
        )

    def _lan(self, number: int, driver: str) -> Json:
        """Return the options of a network of which each node has its own range."""
        options = {"subnet": f"10.96.{number}.0/24", **self._sometimes(gateway=(0.7, f"10.96.{number}.1"))}
        parent = {} if driver == "bridge" else {"parent": f"eth1.{100 + number}"}
        own = parent | self._sometimes(**DRIVER_OPTIONS[driver])
        return options | ({"driver_opts": own} if own else {})

    def _local_network(self, number: int) -> Entry:
        driver = self.choice(DRIVERS[4:])
        name = self._name(f"qn{number}", (*NAMES, "{0}.{1}"))
        options = self._sometimes(internal=(0.3, True), enable_ipv6=(0.4, True))
        return Entry("local network", {"name": name, "driver": driver, **self._lan(number, driver), **options})

    def _attachments(self, token: str, networks: Sequence[Entry]) -> list[Json]:
        names = [network.name for network in networks] + [self.choice(PREDEFINED), self.choice(PREDEFINED[:2])]
        used = self.sample(names, self.choice((0, 1, 1, 1, 1, 2, 2, 2, 3)))
        aliases = (0.3, [f"alias-{token}"])
        return [{"name": name} | ({} if name in PREDEFINED else self._sometimes(aliases=aliases)) for name in dict.fromkeys(used)]

    def _ports(self, first: int, modes: Sequence[str]) -> list[Json]:
        """Each entry has its own ten numbers from `first` on, since it can be on the network host."""
        ports = []
        for index in range(self.choice((0, 1, 1, 1, 2, 2, 3))):
            own = first + 3 * index
            forms: list[Json] = [
                *[{"published_port": own + 10000, "target_port": first}] * 3,
                {"published_port": own, "target_port": own},
                {"published_port": f"{own + 10000}-{own + 10001}", "target_port": f"{own}-{own + 1}"},
                {"published_port": f"{own + 10000}-{own + 10001}", "target_port": own},
                {"target_port": own + 2},
            ]
            mode = {"mode": self.choice(modes)} if modes else {}
            form = self.choice(forms)
            protocols = self.choice((["tcp"], ["tcp"], ["tcp"], ["udp"], ["tcp", "udp"]))
            ports += [{**form, "protocol": protocol, **mode} for protocol in protocols]
        return ports

    def _program(self, token: str, number: int, networks: Sequence[Entry], modes: Sequence[str]) -> Json:
        first = 10000 + 10 * number
        ports = self._ports(first, modes)
        others = {port["target_port"] for port in single_ports(ports) if port["protocol"] == "tcp"} - {first}
        script = "".join(f"httpd -h /www -p {port}; " for port in sorted(others))
        options = {"name": self._name(token), "image": IMAGE, "env": {"MESSAGE": token, "PORT": str(first), "DRAIN": "0"}}
        attachments = self._attachments(token, networks)
        return (
            options
            | {"command": ["sh", "-c", f"{script}exec /serve"], "publish": ports}
            | ({"networks": attachments} if attachments else {})
        )

    def _service(self, number: int, networks: Sequence[Entry]) -> Entry:
        endpoint_mode = self.choice(("vip", "vip", "dnsrr"))
        modes = ("host", "ingress") if endpoint_mode == "vip" else ("host",) * 7 + ("ingress",)
        options = self._program(f"qs{number:02}", number, networks, modes)
        shape = self.choice(({"replicas": 1},) * 4 + ({"replicas": 2}, {"mode": "global"}))
        kind = "stack service" if "networks" in options and self.random() < 0.25 else "service"
        return Entry(kind, {**options, **shape, "endpoint_mode": endpoint_mode})

    def _container(self, number: int, networks: Sequence[Entry], nodes: Sequence[str]) -> Entry:
        return Entry("container", self._program(f"qc{number}", number, networks, ()), self.choice(nodes))
