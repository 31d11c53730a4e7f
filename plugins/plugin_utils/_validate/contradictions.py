# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Entries that are valid alone, and contradict another one. `site` finds them only in the state of its swarm."""

import difflib
import re
from collections.abc import Mapping, Sequence
from itertools import product

from ...module_utils._base.core.bridge_subnets import ipv4
from ...module_utils._base.core.item import grouped
from ...module_utils._base.core.values import host_part
from ...module_utils._networks.definitions.model import BUILT_IN, is_encrypted
from ...module_utils._networks.definitions.problems import USE_SWARM_INGRESS
from .._inventory.source import located, where
from .._model.run import Run
from .._roles.cluster_role.member_addresses import ADDRESSES
from .entries import Entry
from .existing import REFERENCES, used_objects
from .report import Report

_INTERFACE = re.compile(r"[a-z][\w-]*(\.\d+)?")


def check_absent_objects(services: Sequence[Entry], listed: Mapping[str, Sequence[Entry]], report: Report) -> None:
    """Refuse a service that uses what another entry removes."""
    by_name = grouped(((kind, entry.name), entry) for kind in REFERENCES for entry in listed[kind])
    for (kind, name), users in used_objects(services).items():
        entries = by_name.get((kind, name), ())
        if not entries or any(entry.is_present for entry in entries):
            continue
        noun = kind.removesuffix("s")
        problem = f"it uses the {noun} {name}, which has `state: absent`. Remove it from the service, or keep the {noun}."
        report.refuse(located(user.place(kind), f"service {user.name}: {problem}") for user in users)


def check_drivers(networks: Sequence[Entry], report: Report) -> None:
    """Report the drivers that need a plugin."""
    for network in networks:
        for option, built_in in BUILT_IN.items():
            name = network.options.get(option)
            if not name or name in built_in or not network.is_present:
                continue
            text = f"network {network.name}: Docker has no {option} {name}, so the nodes need such a plugin."
            message = located(network.place(option), text)
            similar = difflib.get_close_matches(name.lower(), built_in, 1, 0.8)
            if similar:
                report.refuse([f"{message} Did you mean {similar[0]}? Write a plugin with its tag, as in {name}:latest."])
            else:
                report.skip(message)


def check_listed_ingress(run: Run, networks: Sequence[Entry], report: Report) -> None:
    """Refuse an entry that would change or remove the ingress network."""
    name = run.own.ingress_network.get("name") or "ingress"
    for network in networks:
        options = [option for option, value in network.options.items() if value is not None and option not in ("name", "state")]
        if network.name == name and (options or not network.is_present):
            report.refuse([located(network.place(), f"network {name}: this is the ingress network. {USE_SWARM_INGRESS}.")])


def check_addresses(run: Run, report: Report) -> None:
    """Refuse an IPv4 address that no host can have, or that two hosts have."""
    owners: dict[str, str] = {}
    for host, variable in product(run.active, ADDRESSES):
        own = run.site[host]
        address, source = host_part(own.value(variable) or ""), own.source(variable)
        if not re.fullmatch(r"\d+(\.\d+)+", address):
            continue
        place = located(where(own.raw, source), source)
        if not list(ipv4([address])):
            report.refuse([f"{place}: {address} is not valid. Use an IP address of {host}, or the name of its interface."])
        elif owners.setdefault(address, host) != host:
            report.refuse([f"{place}: {owners[address]} and {host} both have {address}. Set the address in the variables of each host."])


def check_interfaces(run: Run, networks: Sequence[Entry], report: Report) -> None:
    """Refuse encryption with two interfaces. Their addresses are unknown, but they differ."""
    encrypted = [network for network in networks if is_encrypted(network.options)]
    for host in run.active:
        own = run.site[host]
        first, second = own.cluster_advertise_addr or "", own.cluster_data_path_addr or ""
        if first == second or not (_INTERFACE.fullmatch(first) and _INTERFACE.fullmatch(second)):
            continue
        problem = f"Docker does not encrypt it, because swarm_address is {first} and swarm_data_path_addr is {second}."
        fix = "Use the same interface for both, or remove `encrypted`."
        report.refuse(located(network.place(), f"network {network.name}: {problem} {fix}") for network in encrypted)
