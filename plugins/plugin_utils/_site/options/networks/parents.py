# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the macvlan and ipvlan networks of the swarm that Docker accepts, and that fail only when a container starts."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import combinations
from typing import NamedTuple

from .....module_utils._base.core.table import Json
from .....module_utils._networks.definitions.traits import ON_PARENT
from ...._inventory.source import located, where
from ...model.run import Run
from .networks import present, requested_local

CHOICES = {
    "macvlan": {"macvlan_mode": ("bridge", "private", "vepa", "passthru")},
    "ipvlan": {"ipvlan_mode": ("l2", "l3", "l3s"), "ipvlan_flag": ("bridge", "private", "vepa")},
}


class OnParent(NamedTuple):
    """A network with the driver options that it has on one host."""

    name: str
    driver: str
    options: Json
    config_from: str

    @property
    def is_exclusive(self) -> bool:
        return self.driver == "ipvlan" or self.options.get("macvlan_mode") == "passthru"


def parent_warnings(run: Run, manager: str) -> list[str]:
    """Return the warnings for all hosts. A network that no container uses does no harm."""
    own = run.site[manager]
    of_swarm = present(own.networks_list)
    found = [warning for host in run.active for warning in _of_host(present(requested_local(run.site[host])), of_swarm)]
    lines = {entry["name"]: where(own.raw, own.source("networks_list"), index) for index, entry in enumerate(own.networks_list)}
    return [located(lines.get(name, ""), f"network {name}: {text}") for name, text in dict.fromkeys(found)]


def _of_host(local: list[Json], of_swarm: list[Json]) -> Iterator[tuple[str, str]]:
    configs = {entry["name"]: entry for entry in local if entry.get("config_only")}
    networks = []
    for entry in (*local, *of_swarm):
        source = configs.get(entry["config_from"]) if entry.get("config_from") else entry
        if source and entry.get("driver") in ON_PARENT:
            network = OnParent(entry["name"], entry["driver"], source.get("driver_opts") or {}, entry.get("config_from") or "")
            networks.append(network)
            yield from ((network.name, text) for text in _of_network(network, in_swarm=entry not in local))
    for one, other in combinations(networks, 2):
        parent = one.options.get("parent")
        if one.config_from and one.config_from == other.config_from:
            shared, fix = f"the subnet of {one.config_from}", "Give each its own config-only network."
        elif parent and parent == other.options.get("parent") and (one.is_exclusive or other.is_exclusive):
            shared, fix = f"the parent interface {parent}", "Give each its own interface or VLAN."
        else:
            continue
        yield other.name, f"a host cannot run containers on it and on network {one.name}, which also needs {shared}. {fix}"


def _of_network(network: OnParent, in_swarm: bool) -> Iterator[str]:
    if in_swarm and not network.options.get("parent"):
        fix = "Set `config_from` to a config-only network with `parent` in its driver_opts."
        yield f"it has no parent interface, so its containers reach only those on their own node. {fix}"
    for option, choices in CHOICES[network.driver].items():
        value = network.options.get(option)
        if value and value not in choices:
            yield f"no container can start on it, because {option} is {value}. Use {', '.join(choices[:-1])} or {choices[-1]}."
