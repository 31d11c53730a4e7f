# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Takes each step as the manual says. The user begins with the world after the step."""

import contextlib
from collections.abc import Callable

from changes.judge import read
from stories.machines import eventually

from . import hosts
from .judge import wrong_nodes
from .user import CONFIRMED, User
from .world import NODES, WORKER, World

NOTICED = 90
"""The seconds that Docker gets to notice that a host has gone or returned."""


def _wait_for_docker(user: User, world: World) -> None:
    """Wait as a user does, who looks at `docker node ls`. If it stays wrong, the next run must mend that."""

    def is_noticed() -> bool:
        with contextlib.suppress(AssertionError):
            return not wrong_nodes(user.machines, world)
        return False

    with contextlib.suppress(AssertionError):
        eventually(is_noticed, bool, NOTICED, "the list of nodes")


def _node_ids(user: User, node: str) -> list[str]:
    listed = read(hosts.members(user.machines, user.world), "nodes")
    return [each["ID"] for each in listed if each["Description"].get("Hostname") == node]


def site(user: User, _before: World, _node: str) -> None:
    user.play("site")


def build(user: User, _before: World, _subject: str) -> None:
    hosts.install(user.machines, user.world, *NODES)
    user.play("site")


def demote(user: User, _before: World, _node: str) -> None:
    user.play("site")
    if len(user.world.managers) == 1:
        hosts.restart_docker(user.machines, user.world.those(lambda host: host.role == WORKER and host.up)[0])


def set_availability(user: User, _before: World, _node: str) -> None:
    user.play("site", "--tags", "nodes")


def remove(user: User, before: World, node: str) -> None:
    user.world = before
    user.play("remove_node", removal_node=node)
    user.world = user.world.without(node)
    user.play("site")


def force(user: User, _before: World, node: str) -> None:
    """The host is deleted from the inventory first, and keeps running if it is up."""
    for node_id in _node_ids(user, node):
        user.play("remove_node", removal_node=node_id, removal_force=True)
    user.play("site")


def readdress(user: User, before: World, _node: str) -> None:
    for node in before.those(lambda host: host.up and not host.second_card):
        hosts.add_card(user.machines, user.world, node)
    user.play("readdress")


def reboot(user: User, _before: World, node: str) -> None:
    user.play("reboot", reboot_node=node)


def recover(user: User, before: World, node: str) -> None:
    """All other managers are lost for good."""
    lost = [other for other in before.managers if other != node]
    hosts.power_off(user.machines, *lost)
    user.world = before.changed(*lost, up=False)
    names = [other if before.hosts[other].listed else before.addresses(other)[0] for other in lost]
    user.play("recover", recover_node=node, recover_remove=names, **CONFIRMED)
    user.world = user.world.without(*lost)
    user.play("site")


def die(user: User, _before: World, node: str) -> None:
    hosts.power_off(user.machines, node)
    _wait_for_docker(user, user.world)
    user.play("site")


def come_back(user: User, _before: World, node: str) -> None:
    hosts.power_on(user.machines, user.world, node)
    _wait_for_docker(user, user.world)
    user.play("site")


def reinstall(user: User, _before: World, node: str) -> None:
    """Users often learn of the old node only from the warning of `site`."""
    old = _node_ids(user, node)
    hosts.reinstall(user.machines, user.world, node)
    user.play("site")
    for node_id in set(old).intersection(_node_ids(user, node)):
        user.play("remove_node", removal_node=node_id)


def renumber(user: User, _before: World, node: str) -> None:
    hosts.renumber(user.machines, user.world, node)
    user.play("site")


def add_card(user: User, _before: World, node: str) -> None:
    hosts.add_card(user.machines, user.world, node)
    user.play("site")


def restart(user: User, _before: World, node: str) -> None:
    hosts.restart_docker(user.machines, node)
    _wait_for_docker(user, user.world)
    user.play("site")


ACTIONS: dict[str, Callable[[User, World, str], None]] = {
    **dict.fromkeys(("join", "join-manager", "promote", "limit", "network", "delete"), site),
    **dict.fromkeys(("drain", "activate"), set_availability),
    "build": build,
    "demote": demote,
    "remove": remove,
    "force": force,
    "readdress": readdress,
    "reboot": reboot,
    "recover": recover,
    "die": die,
    "return": come_back,
    "reinstall": reinstall,
    "renumber": renumber,
    "card": add_card,
    "restart": restart,
}
