# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the clients that a plan would lead to another service, because it gives a second target to a name that they use."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping

from ..._base.core.plan import Problem
from ..._base.core.stack import stack_of
from ..._base.core.table import Document, dig
from ..._base.core.wording import list_names
from ..._networks.definitions.traits import Traits
from .labels import accepts, to_accept
from .model import PREDEFINED
from .names import aliases_of

Specs = Mapping[str, Document]
"""The spec of each service by its name, with the names of its networks."""
Owners = dict[str, dict[str, set[str]]]
"""For each name, the services that have it on each network."""
HOST_VARIABLE = re.compile("host|server|addr|ur[li]|endpoint|node|broker|upstream|backend|dsn|target|peer|seed", re.IGNORECASE)


def taken_names(before: Specs, after: Specs, known: Mapping[str, Traits]) -> Iterator[Problem]:
    """Yield a problem for each name that leads a client to another service than its own: that of its stack, or that which it had."""
    old_owners = _owners(before)
    for name, owners in _owners(after).items():
        services: set[str] = set().union(*owners.values())
        if len(services) < 2:
            continue
        for client, spec in after.items():
            network, targets = _resolve(spec, owners, known)
            if not targets or dig(spec, ("Mode", "Replicated", "Replicas")) == 0:
                continue
            earlier = _resolve(before[client], old_owners.get(name, {}), known)[1] if client in before else set()
            stack = stack_of({"Spec": spec})
            reachable = {service for attached in aliases_of(spec, {}) for service in owners.get(attached, ())}
            own = {service for service in reachable if service in earlier or (stack and stack_of({"Spec": after[service]}) == stack)}
            others = sorted(targets - own)
            place = _place_of_use(spec, name) if own and others else ""
            if place and not any(accepts(after[service], name) for service in (client, *targets)):
                reason = f"its {place} has the name {name}, which would also lead to {list_names(others)} on network {network}"
                fix = f"use the full name, such as {min(own)}, or take {list_names(others)} off that network"
                yield Problem(f"service {client}", reason, f"{fix}. If any of them may answer, {to_accept(name)} to {others[0]}")


def _owners(specs: Specs) -> Owners:
    owners: Owners = {}
    for service, spec in specs.items():
        for network, aliases in aliases_of(spec, {}).items():
            if network not in PREDEFINED:
                for name in (service, *aliases):
                    owners.setdefault(name.lower(), {}).setdefault(network, set()).add(service)
    return owners


def _resolve(client: Document, owners: Mapping[str, set[str]], known: Mapping[str, Traits]) -> tuple[str, set[str]]:
    """Return the first network of a client that has a name, and its services there (moby libnetwork: Endpoint.Less)."""

    def rank(network: str) -> tuple[bool, bool, str]:
        traits = known.get(network, Traits("overlay"))
        return traits.internal, not traits.enable_ipv6, network

    network = min(owners.keys() & aliases_of(client, {}).keys(), key=rank, default="")
    return network, owners.get(network, set())


def _place_of_use(spec: Document, name: str) -> str:
    """Return the option in which a service has the name as a host, or "". A word such as postgres is also a user or a driver."""
    word = rf"(?:tasks\.)?{re.escape(name)}(?![\w.-])"
    address = re.compile(rf"(?://|@|host[= ]|\s-h ?){word}(?![^\s/,]*@)|(?<![\w./-]){word}:\d", re.IGNORECASE)
    alone = re.compile(rf"(?:^|[\s,]){word}(?![:/@])", re.IGNORECASE)
    container = dig(spec, ("TaskTemplate", "ContainerSpec")) or {}
    for entry in container.get("Env") or ():
        variable, _sign, value = entry.partition("=")
        if address.search(value) or (HOST_VARIABLE.search(variable) and alone.search(value)):
            return f"variable {variable}"
    command = " ".join([*(container.get("Command") or ()), *(container.get("Args") or ())])
    return "command" if address.search(command) else ""
