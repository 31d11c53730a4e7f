# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What happens to the machines without the collection."""

import copy
from pathlib import Path

from changes import probe
from changes.judge import FOLDER
from stock_hosts.hosts import FOUNDERS, administer
from stories.firewalld import LOADED, WITHOUT_POLKIT
from stories.machines import Machines

from .world import World

FIREWALLS = {
    "node2": FOUNDERS["node2"].enable,
    # Docker looks for firewalld only when it starts
    "node3": f"{WITHOUT_POLKIT}; systemctl enable --now firewalld && {LOADED} && systemctl restart docker",
}
CARD_SCRIPT = "/etc/second-card"
AT_BOOT = "/etc/systemd/system/meshlab-network.service.d"


def members(machines: Machines, world: World) -> Machines:
    """Return the members that are up, with the addresses that the swarm uses."""
    chosen = copy.copy(machines)
    chosen.nodes = world.running
    chosen.addresses = {node: world.addresses(node)[0] for node in world.running}
    return chosen


def _configure_card(world: World, node: str) -> str:
    """Return the command that sets the address of eth1, now and at each boot."""
    host = world.hosts[node]
    script = "ip -4 address flush dev eth1"
    if host.second_card:
        script += f"; ip address add 10.97.1.{host.number}/24 dev eth1"
    unit = rf"mkdir -p {AT_BOOT} && printf '[Service]\nExecStartPost=/bin/sh {CARD_SCRIPT}\n' >{AT_BOOT}/card.conf"
    return f"{unit} && echo '{script}' >{CARD_SCRIPT} && sh {CARD_SCRIPT}"


def install(machines: Machines, world: World, *nodes: str) -> None:
    """Give new machines the probe, their firewall and their second address."""
    for node in nodes:
        machines.send(node, Path(probe.__file__).parent, FOLDER)
    administer(machines, {node: f"{_configure_card(world, node)} && {FIREWALLS.get(node, 'true')}" for node in nodes})


def add_card(machines: Machines, world: World, node: str) -> None:
    machines.shell(node, _configure_card(world, node))


def renumber(machines: Machines, world: World, node: str) -> None:
    administer(machines, {node: f"systemctl stop docker.socket docker && {_configure_card(world, node)} && systemctl start docker"})


def restart_docker(machines: Machines, node: str) -> None:
    administer(machines, {node: "systemctl restart docker"})


def power_off(machines: Machines, *nodes: str) -> None:
    machines.everywhere("sync", nodes, check=False)
    machines.fault("kill", *nodes)


def power_on(machines: Machines, world: World, node: str) -> None:
    machines.fault("start", "--timeout", "540", node)
    # the other hosts can have got their second card meanwhile
    if world.hosts[node].second_card and not machines.shell(node, "ip -4 address show dev eth1"):
        add_card(machines, world, node)


def reinstall(machines: Machines, world: World, node: str) -> None:
    machines.fault("destroy", node)
    machines.fault("start", "--timeout", "540", node)
    install(machines, world, node)
