# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Entries that are valid alone, and contradict another one. `site` finds them only in the state of its swarm."""

from __future__ import annotations

import difflib
import re
from collections.abc import Mapping, Sequence

from ...module_utils._networks.definitions.model import BUILT_IN, is_encrypted
from .._inventory.source import located
from .._inventory.templates import UNKNOWN
from .._site.model.run import Run
from .entries import Entry
from .existing import used_objects
from .report import Report

_INTERFACE = re.compile(r"[a-z][\w-]*(\.\d+)?")


def check_absent_objects(services: Sequence[Entry], listed: Mapping[str, Sequence[Entry]], report: Report) -> None:
    """Refuse a service that uses what another entry removes."""
    for (kind, name), users in used_objects(services).items():
        entries = [entry for entry in listed[kind] if entry.name == name]
        if not entries or any(entry.is_present for entry in entries):
            continue
        noun = kind.removesuffix("s")
        problem = f"it uses the {noun} {name}, which has `state: absent`. Remove it from the service, or keep the {noun}."
        report.refuse(located(user.place(kind), f"service {user.name}: {problem}") for user in users)


def check_names_of_stacks(services: Sequence[Entry], report: Report) -> None:
    """Report an entry that defines a service of a stack again. With the same image, `site` accepts it once the stack exists."""
    of_stacks = {entry.name: entry for entry in services if entry.stack}
    for entry in services:
        other = of_stacks.get(entry.name)
        if not other or entry.stack or entry.options.get("stack") or not entry.options.get("image"):
            continue
        fix = f"Use another name, or set `stack: {other.stack}` to change it."
        message = located(entry.place(), f"service {entry.name}: the service belongs to stack {other.stack} ({other.place()}). {fix}")
        images = {entry.options["image"], other.options.get("image")}
        if len(images) > 1 and UNKNOWN not in str(images):
            report.refuse([message])
        else:
            report.warn([message])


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
                report.warn([f"{message} Did you mean {similar[0]}?"])
            else:
                report.skip(message)


def check_interfaces(run: Run, networks: Sequence[Entry], report: Report) -> None:
    """Warn about encryption with two interfaces. Their addresses are unknown, but they differ."""
    encrypted = [network for network in networks if is_encrypted(network.options)]
    for host in run.active:
        own = run.site[host]
        first, second = own.cluster_advertise_addr or "", own.cluster_data_path_addr or ""
        if first == second or not (_INTERFACE.fullmatch(first) and _INTERFACE.fullmatch(second)):
            continue
        problem = f"Docker does not encrypt it, because swarm_address is {first} and swarm_data_path_addr is {second}."
        fix = "Use the same interface for both, or remove `encrypted`."
        report.warn(located(network.place(), f"network {network.name}: {problem} {fix}") for network in encrypted)
