# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Refuses the services, stacks and containers of the inventory that use a network which does not allow them."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from ....module_utils._base.core.errors import about, entry_at
from ....module_utils._base.core.item import STACK_LABEL
from ....module_utils._base.core.table import Json
from ....module_utils._networks.definitions.access_rules import AccessRule, User, network_rules, refused
from ..._inventory.variables import locate
from ..._model.run import Run
from ..._stacks.request import load_stacks
from ..entries import present
from .requested import requested_local


def swarm_rules(run: Run) -> dict[str, AccessRule]:
    """Return the rules of the networks of the swarm."""
    return network_rules(run.site[run.hosts.manager or run.host].networks_list)


def host_rules(run: Run) -> dict[str, AccessRule]:
    """Return the rules for the containers of a host: also those of its local networks."""
    return {**swarm_rules(run), **network_rules(requested_local(run.own))}


def service_problems(run: Run) -> list[str]:
    """Return the services that may not use their networks.

    An entry for a service of a stack has the team of this stack, unless it sets one.
    """
    rules = swarm_rules(run)
    if not rules:
        return []
    teams = {stack["name"]: stack.get("team") for stack in run.own.stacks_list}
    entries = [{"team": teams.get(_stack(service)), **service} for service in run.own.services_list]
    return _problems(run, rules, _users("services", entries), "services_list")


def stack_problems(run: Run) -> list[str]:
    """Return the services in the Compose files that may not use their networks, each with the place of its stack."""
    rules = swarm_rules(run)
    if not rules:
        return []
    numbers = {stack["name"]: index for index, stack in enumerate(run.own.stacks_list)}
    users = [
        _user(about(entry_at("stacks", numbers[stack.name], stack.name), f"service {service['name']}"), service)
        for stack in load_stacks({"stacks": run.own.stacks_list}, run.own.template).stacks
        for service in stack.services
    ]
    return _problems(run, rules, users, "stacks_list")


def container_problems(run: Run, entries: Sequence[Json], variable: str) -> list[str]:
    """Return the containers of a host that may not use their networks. `entries` are those of the role's `variable`."""
    return _problems(run, host_rules(run), _users("containers", entries), variable) if present(entries) else []


def attachment_problems(run: Run) -> list[str]:
    """Return the attachments that a network does not allow.

    Docker cannot change the labels of an existing container, so its team is only in the entry.
    """
    users = []
    for index, entry in enumerate(run.own.attachments_list):
        if entry.get("state") != "absent":
            where = about(entry_at("attachments", index), f"container {entry.get('container')}")
            users.append(User(where, (str(entry.get("network")),), str(entry.get("team") or "")))
    return _problems(run, host_rules(run), users, "attachments_list") if users else []


def with_attachment_team(user: User, container: str, network: str, attachments: Iterable[Mapping[str, Any]]) -> User:
    """Return a container of an Engine on one network, with the team that its entry in the `attachments` of its host has."""
    teams = (entry.get("team") for entry in attachments if (entry.get("container"), entry.get("network")) == (container, network))
    return replace(user, networks=(network,), team=str(next(filter(None, teams), user.team)))


def _stack(entry: Mapping[str, Any]) -> str:
    return str(entry.get("stack") or (entry.get("labels") or {}).get(STACK_LABEL) or "")


def _user(where: str, entry: Mapping[str, Any]) -> User:
    return User(
        where, tuple(str(network.get("name")) for network in entry.get("networks") or ()), str(entry.get("team") or ""), _stack(entry)
    )


def _users(option: str, entries: Sequence[Json]) -> list[User]:
    return [_user(entry_at(option, index, entry["name"]), entry) for index, entry in enumerate(entries) if entry.get("state") != "absent"]


def _problems(run: Run, rules: Mapping[str, AccessRule], users: Iterable[User], variable: str) -> list[str]:
    lists = [run.own.raw.get(run.own.source(variable))]
    return [locate(str(problem), lists) for _user, _network, problem in refused(rules, users)]
