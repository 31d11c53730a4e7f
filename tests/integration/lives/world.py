# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of a life, and what the hosts are after each one. It is pure, so a seed always has the same steps."""

import random
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple

NODES = ("node1", "node2", "node3", "node4")
MANAGER, WORKER = "manager", "worker"
OPEN_PORT, HOST_PORT = 9000, 9003
LIMITS = (9001, 9002, HOST_PORT)
"""The ports that get a limit, in this order. The first one has it from the start."""
ENCRYPTED_NETWORKS = ("back", "second", "third")
LENGTH = 10


@dataclass(frozen=True)
class Host:
    """`role` is that of its node, and empty if the swarm has none for it. A `listed` host is in the inventory."""

    number: int
    """The last byte of its address on eth1."""
    role: str = ""
    listed: bool = False
    up: bool = True
    availability: str = ""
    second_card: bool = True

    @property
    def managed(self) -> bool:
        return self.listed and self.up

    @property
    def drained(self) -> bool:
        return self.availability == "drain"


@dataclass(frozen=True)
class World:
    """`card` is the value of swarm_address. `limits` and `networks` count the entries of LIMITS and ENCRYPTED_NETWORKS that are in use."""

    hosts: Mapping[str, Host] = field(default_factory=lambda: {node: Host(number) for number, node in enumerate(NODES, 11)})
    card: str = ""
    encrypted_ingress: bool = False
    limits: int = 1
    networks: int = 1

    def changed(self, *nodes: str, **values: Any) -> World:
        return replace(self, hosts={**self.hosts, **{node: replace(self.hosts[node], **values) for node in nodes}})

    def without(self, *nodes: str) -> World:
        return self.changed(*nodes, role="", listed=False, availability="")

    def those(self, condition: Callable[[Host], object]) -> list[str]:
        return [node for node, host in self.hosts.items() if condition(host)]

    @property
    def managers(self) -> list[str]:
        return self.those(lambda host: host.role == MANAGER)

    @property
    def running(self) -> list[str]:
        """The members that are up. The first one is a manager of the inventory."""
        members = self.those(lambda host: host.role and host.up)
        return sorted(members, key=lambda node: not (self.hosts[node].role == MANAGER and self.hosts[node].listed))

    @property
    def outsiders(self) -> list[str]:
        """The hosts that are up, and no longer or not yet members."""
        return self.those(lambda host: host.up and not host.role)

    @property
    def unmanaged(self) -> list[str]:
        """The members that are up and not in the inventory. No run can set a limit there."""
        return self.those(lambda host: host.role and host.up and not host.listed)

    @property
    def has_majority(self) -> bool:
        return 2 * sum(self.hosts[node].up for node in self.managers) > len(self.managers)

    @property
    def works(self) -> bool:
        """Whether a playbook can manage the swarm, and the judge has a pair of nodes to ask."""
        serving = self.those(lambda host: host.managed and not host.drained)
        return self.has_majority and any(self.hosts[node].managed for node in self.managers) and len(serving) >= 2

    def addresses(self, node: str) -> list[str]:
        """Return the addresses of a host, first the one that the swarm uses."""
        host = self.hosts[node]
        first, second = f"10.97.0.{11 + NODES.index(node)}", f"10.97.1.{host.number}"
        if self.card == "eth1":
            return [second, first]
        return [first, second] if host.second_card else [first]


class Step(NamedTuple):
    """`subject` is a node. For `build`, it has a letter for each node and then options, such as `mw-w,eth1,encrypted`."""

    kind: str
    subject: str = ""

    def __str__(self) -> str:
        return f"{self.kind}:{self.subject}".rstrip(":")


class Kind(NamedTuple):
    """`possible` takes the world and the host of the step. `after` takes the world and the name of this host."""

    possible: Callable[[World, Host], object]
    after: Callable[[World, str], World]
    of_a_node: bool = True


def _built(subject: str) -> World:
    letters, *options = subject.split(",")
    world = World(card="eth1" if "eth1" in options else "", encrypted_ingress="encrypted" in options)
    for node, letter in zip(NODES, letters, strict=True):
        role = {"m": MANAGER, "w": WORKER, "-": ""}[letter]
        world = world.changed(node, role=role, listed=bool(role), second_card="one-card" not in options)
    return world


def _recovered(world: World, survivor: str) -> World:
    lost = [node for node in world.managers if node != survivor]
    return world.without(*lost).changed(*lost, up=False)


def _readdressed(world: World, _node: str) -> World:
    return replace(world.changed(*NODES, second_card=True), card="eth0" if world.card == "eth1" else "eth1")


def _renumbered(world: World, node: str) -> World:
    return world.changed(node, number=max(host.number for host in world.hosts.values()) + 1)


def _is_spare(world: World, host: Host) -> bool:
    """Return whether the swarm has a majority while this host is off."""
    return world.changed(*world.those(lambda other: other is host), up=False).has_majority


KINDS = {
    "join": Kind(lambda _, host: host.up and not host.role, lambda world, node: world.changed(node, role=WORKER, listed=True)),
    "join-manager": Kind(lambda _, host: host.up and not host.role, lambda world, node: world.changed(node, role=MANAGER, listed=True)),
    "promote": Kind(lambda _, host: host.managed and host.role == WORKER, lambda world, node: world.changed(node, role=MANAGER)),
    "demote": Kind(lambda _, host: host.managed and host.role == MANAGER, lambda world, node: world.changed(node, role=WORKER)),
    "drain": Kind(lambda _, host: host.managed and not host.drained, lambda world, node: world.changed(node, availability="drain")),
    "activate": Kind(lambda _, host: host.managed and host.drained, lambda world, node: world.changed(node, availability="active")),
    "remove": Kind(lambda _, host: host.role and host.up, World.without),
    "force": Kind(lambda _, host: host.role, World.without),
    "readdress": Kind(lambda world, _: not world.those(lambda host: host.role and not host.up), _readdressed, of_a_node=False),
    "reboot": Kind(lambda _, host: host.managed, lambda world, _: world),
    "recover": Kind(lambda world, host: host.managed and host.role == MANAGER and len(world.managers) > 1, _recovered),
    "limit": Kind(lambda world, _: world.limits < len(LIMITS), lambda world, _: replace(world, limits=world.limits + 1), of_a_node=False),
    "network": Kind(
        lambda world, _: world.networks < len(ENCRYPTED_NETWORKS),
        lambda world, _: replace(world, networks=world.networks + 1),
        of_a_node=False,
    ),
    # what happens to the hosts without a playbook
    "delete": Kind(lambda _, host: host.listed, lambda world, node: world.changed(node, listed=False)),
    "die": Kind(lambda _, host: host.role and host.up, lambda world, node: world.changed(node, up=False)),
    "return": Kind(lambda _, host: not host.up, lambda world, node: world.changed(node, up=True)),
    "reinstall": Kind(lambda world, host: host.listed and _is_spare(world, host), lambda world, node: world.changed(node, up=True)),
    # SSH needs the address of eth0
    "renumber": Kind(lambda world, host: host.managed and world.card == "eth1", _renumbered),
    "card": Kind(lambda _, host: host.managed and not host.second_card, lambda world, node: world.changed(node, second_card=True)),
    "restart": Kind(lambda _, host: host.role and host.up, lambda world, _: world),
}
BUILDS = ("mmmw", "mmm-", "mmm-", "mwww", "mww-", "mmw-")
BUILD_OPTIONS = ("", ",one-card", ",eth1", ",eth1,encrypted", ",encrypted")


def after(world: World, step: Step) -> World:
    if step.kind == "build":
        return _built(step.subject)
    return KINDS[step.kind].after(world, step.subject)


def possible_steps(world: World) -> list[Step]:
    """Return the steps after which the swarm can still work."""
    steps = [
        Step(name, node if kind.of_a_node else "")
        for name, kind in KINDS.items()
        for node, host in world.hosts.items()
        if kind.possible(world, host)
    ]
    return [step for step in dict.fromkeys(steps) if after(world, step).works]


def draw(seed: int) -> list[Step]:
    """Return a build and LENGTH steps. A kind is repeated only if no other one is possible."""
    chance = random.Random(seed)
    letters = chance.sample(chance.choice(BUILDS), len(NODES))
    steps = [Step("build", "".join(letters) + chance.choice(BUILD_OPTIONS))]
    world = after(World(), steps[0])
    for _number in range(LENGTH):
        possible = possible_steps(world)
        kinds = list(dict.fromkeys(step.kind for step in possible))
        used = {step.kind for step in steps}
        kind = chance.choice([kind for kind in kinds if kind not in used] or kinds)
        steps.append(chance.choice([step for step in possible if step.kind == kind]))
        world = after(world, steps[-1])
    return steps


def parse(text: str) -> list[Step]:
    return [Step(*word.split(":")) for word in text.split()]


def worlds(steps: Sequence[Step]) -> list[World]:
    """Return the world before each step, and after the last one. Raises ValueError if a step is not possible."""
    found = [World()]
    for number, step in enumerate(steps):
        is_possible = step in possible_steps(found[-1]) if number else step.kind == "build"
        if not is_possible:
            raise ValueError(f"step {number} ({step}): it is not possible there. Begin with build, and keep a majority and two nodes.")
        found.append(after(found[-1], step))
    return found
