# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the macvlan and ipvlan networks that cannot work. For those of the swarm, Docker shows it only when a container starts."""

from collections import Counter
from collections.abc import Collection, Iterator
from itertools import combinations
from typing import NamedTuple

from ....module_utils._base.core.engine_changes import CHECKS_IPVLAN_FLAG, SHARES_MACVLAN_PARENTS, EngineVersion
from ....module_utils._base.core.table import Json
from ....module_utils._networks.definitions.traits import ON_PARENT
from ..._inventory.source import located, where
from ..._model.run import Run
from ..._model.variables import Variables
from ..._results.common import SITE_HOST_PLAN
from ..entries import names, present
from .requested import requested_local

CHOICES: dict[str, dict[str, tuple[str, ...]]] = {
    "macvlan": {"macvlan_mode": ("bridge", "private", "vepa", "passthru")},
    "ipvlan": {"ipvlan_mode": ("l2", "l3", "l3s"), "ipvlan_flag": ("bridge", "private", "vepa")},
}


class OnParent(NamedTuple):
    """A network with the driver options that it has on one host."""

    name: str
    driver: str
    options: Json
    config_from: str
    is_local: bool
    """A node creates a network of the swarm only for its first container."""
    is_internal: bool = False

    def is_exclusive(self, version: EngineVersion) -> bool:
        is_old = bool(version) and version < SHARES_MACVLAN_PARENTS
        return self.driver == "ipvlan" or self.options.get("macvlan_mode") == "passthru" or is_old


class Fault(NamedTuple):
    network: str
    text: str
    fails_creation: bool = False
    carries_nothing: bool = False


def judge_parents(run: Run, manager: str) -> tuple[list[str], list[str]]:
    """Return the problems and the warnings of all hosts. A network that carries nothing is refused when it is new."""
    own = run.site[manager]
    of_swarm = present(own.networks_list)
    fatal: dict[str, bool] = {}
    hosts: Counter[str] = Counter()
    for host in run.active:
        lines = {**_lines(run.site[host], "swarm_host_local_networks", "networks_local"), **_lines(own, "networks_list")}
        version = EngineVersion.parse(run.info_of(host).get("membership", {}).get("engine_version"))
        local = present(requested_local(run.site[host]))
        existing = names(run.info_of(host).get("local_networks", local))
        for name, text, fails_creation, carries_nothing in _of_host(local, of_swarm, version, existing):
            message = located(lines.get(name, ""), f"network {name}: {text}")
            hosts[message] += 1
            # a manager without tasks needs only the name of a config-only network
            is_useless = carries_nothing and hosts[message] == len(run.active) and name not in existing
            is_refused = fails_creation or (is_useless and _creates(run, manager, name))
            # a deploy creates no local network
            fatal[message] = is_refused and run.own.is_whole
    return [text for text in fatal if fatal[text]], [text for text in fatal if not fatal[text]]


def _creates(run: Run, manager: str, name: str) -> bool:
    """Return whether the run creates a network of the swarm. Without a plan, as in `validate`, each one counts as new."""
    plans = run.site[manager].result(SITE_HOST_PLAN).get("plans")
    if plans is None:
        return manager in run.active
    return any((step["action"], step.get("item")) == ("create", f"network {name}") for step in plans.get("networks", {}).get("steps", ()))


def _lines(own: Variables, *variables: str) -> dict[str, str]:
    entries = [(name, index, entry) for name in variables for index, entry in enumerate(own.value(name) or ())]
    return {entry["name"]: where(own.raw, own.source(name), index) for name, index, entry in entries}


def _of_host(local: list[Json], of_swarm: list[Json], version: EngineVersion, existing: Collection[str]) -> Iterator[Fault]:
    configs = {entry["name"]: entry for entry in local if entry.get("config_only")}
    networks = []
    for entry in (*local, *of_swarm):
        source = configs.get(entry["config_from"]) if entry.get("config_from") else entry
        if source and entry.get("driver") in ON_PARENT and not entry.get("config_only"):
            options = source.get("driver_opts") or {}
            config, is_internal = entry.get("config_from") or "", bool(entry.get("internal") or source.get("internal"))
            networks.append(OnParent(entry["name"], entry["driver"], options, config, entry in local, is_internal))
            # an older Engine can have created the network with a flag that it ignored
            yield from _of_network(networks[-1], checks_flag=version >= CHECKS_IPVLAN_FLAG and entry["name"] not in existing)
    for one, other in combinations(networks, 2):
        parent = one.options.get("parent")
        # the run can upgrade an old Engine first
        fails = bool(parent) and one.driver == other.driver and (one.is_exclusive(EngineVersion()) or other.is_exclusive(EngineVersion()))
        if one.config_from and one.config_from == other.config_from:
            common = configs[one.config_from]
            fails = fails or (bool(common.get("subnets")) and (common.get("ipam_driver") or "default") == "default")
            shared, fix = f"the subnet of {one.config_from}", "Give each its own config-only network."
        elif parent and parent == other.options.get("parent") and (one.is_exclusive(version) or other.is_exclusive(version)):
            shared, fix = f"the parent interface {parent}", "Give each its own interface or VLAN."
        else:
            continue
        text = f"a host cannot run containers on it and on network {one.name}, which also needs {shared}. {fix}"
        yield Fault(other.name, text, fails and one.is_local and other.is_local)


def _of_network(network: OnParent, checks_flag: bool) -> Iterator[Fault]:
    if network.options.get("parent") == "lo":
        yield Fault(
            network.name, "Docker refuses the loopback interface as its parent. Set `parent` to another interface.", network.is_local, True
        )
    if not (network.is_local or network.is_internal or network.options.get("parent")):
        fix = "Set `config_from` to a config-only network with `parent` in its driver_opts. If that is intended, set `internal: true`."
        yield Fault(network.name, f"it has no parent interface, so its containers reach only those on their own node. {fix}", False, True)
    for option, choices in CHOICES[network.driver].items():
        value = network.options.get(option)
        if value and value not in choices:
            text = f"no container can start on it, because {option} is {value}. Use {', '.join(choices[:-1])} or {choices[-1]}."
            is_checked = checks_flag or option != "ipvlan_flag"
            yield Fault(network.name, text, network.is_local and is_checked, is_checked)
