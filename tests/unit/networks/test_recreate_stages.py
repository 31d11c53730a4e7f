# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The order of the steps over a parallel network: no service leaves a network on which a client would still resolve its name.

These tests only model how containers resolve names (docs/contributing/engine-facts/networks.md), without the rules of the planner.
"""

from dataclasses import replace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.network_replacement.stages import (
    CREATE,
    CREATE_PARALLEL,
    JOIN,
    LEAVE,
    MISSING,
    NEW,
    OLD,
    REMOVE,
    REMOVE_PARALLEL,
    RESTORE_SETTINGS,
    Action,
    ServiceNetworks,
    Stage,
    after_action,
    next_action,
    parallel_name,
    remaining_actions,
)
from hypothesis import given
from hypothesis import strategies as st

NETWORK = "back"
PARALLEL = parallel_name(NETWORK)
services = st.lists(st.sampled_from("abcdef"), min_size=1, max_size=5, unique=True)


def on_network(names: list[str], suitable: bool = True, dnsrr: str = "") -> tuple[ServiceNetworks, ...]:
    return tuple(ServiceNetworks(name, on_network=True, suitable=suitable, vip=name not in dnsrr) for name in names)


def networks(service: ServiceNetworks) -> set[str]:
    """The names of the networks of its tasks."""
    return ({NETWORK} if service.on_network else set()) | ({PARALLEL} if service.on_parallel else set())


def resolves_on(client: ServiceNetworks, server: ServiceNetworks) -> str:
    """The network on which a client resolves a service: from its hosts file, otherwise the first common network by name."""
    if server.name in client.known:
        return NETWORK
    return min(networks(client) & networks(server))


def lost_requests(before: Stage, after: Stage) -> list[str]:
    """The clients that get an address without tasks while one service moves.

    Until the last old task has ended, the name has its old address. Old tasks accept no new connections once they are stopping.
    """
    found = []
    moved = {service.name: service for service in after.services}
    for old in before.services:
        new = moved[old.name]
        if networks(new) == networks(old):
            continue
        for client in before.services:
            if client.name == old.name:
                continue
            if not networks(client) & networks(new):
                found.append(f"{client.name} has no common network with the new tasks of {old.name}")
            elif old.vip and resolves_on(client, old) not in networks(new):
                found.append(f"{client.name} resolves {old.name} on {resolves_on(client, old)}, which it leaves")
    for client in after.services:
        found += [
            f"{client.name} has an address of {each}, which is not on the network" for each in client.known if not moved[each].on_network
        ]
    return found


def all_actions(stage: Stage) -> list[tuple[Stage, Action]]:
    """All actions until the end. Fails if there is no end."""
    actions = []
    for each in remaining_actions(stage):
        actions.append(each)
        assert len(actions) < 100, "the plan has no end"
    return actions


def last_stage(stage: Stage) -> Stage:
    for before, action in all_actions(stage):
        stage = after_action(before, action)
    return stage


@given(services, st.booleans())
def test_no_request_is_lost_in_any_stage(names: list[str], suitable: bool) -> None:
    for stage, action in all_actions(Stage(OLD, False, on_network(names, suitable))):
        assert lost_requests(stage, after_action(stage, action)) == [], f"{action} in {stage}"


@given(services, st.sets(st.sampled_from("abcdef")))
def test_no_request_is_lost_with_dnsrr_services(names: list[str], dnsrr: set[str]) -> None:
    for stage, action in all_actions(Stage(OLD, False, on_network(names, dnsrr="".join(dnsrr)))):
        assert lost_requests(stage, after_action(stage, action)) == [], f"{action} in {stage}"


@given(services, st.sets(st.sampled_from("abcdef")), st.data())
def test_no_client_resolves_an_alias_on_a_network_while_its_service_joins(names: list[str], aliased: set[str], data: st.DataObject) -> None:
    """Engine 29 publishes the alias before the load balancer. The order can change between two runs."""
    stage = Stage(OLD, False, tuple(replace(each, has_aliases=each.name in aliased) for each in on_network(names)))
    for before, action in all_actions(stage):
        after = after_action(before, action)
        assert lost_requests(before, after) == [], f"{action} in {before}"
        if action.kind == JOIN and action.service in aliased:
            (server,) = (each for each in after.services if each.name == action.service)
            joined = PARALLEL if before.network == OLD else NETWORK
            assert joined not in [resolves_on(client, server) for client in before.services if client.name != server.name]
    leaving = next(before for before, action in all_actions(stage) if action.kind == LEAVE)
    reordered = replace(leaving, services=tuple(data.draw(st.permutations(leaving.services))))
    assert not any(lost_requests(before, after_action(before, action)) for before, action in all_actions(reordered))


@given(services, st.data())
def test_an_interrupted_replacement_has_the_same_result(names: list[str], data: st.DataObject) -> None:
    stage = Stage(OLD, False, on_network(names, suitable=False))
    actions = all_actions(stage)
    interrupted = data.draw(st.integers(0, len(actions) - 1))
    assert last_stage(actions[interrupted][0]) == last_stage(stage) == Stage(NEW, False, on_network(names, suitable=False))


@given(services, st.data())
def test_every_possible_stage_has_an_end(names: list[str], data: st.DataObject) -> None:
    """Includes stages that no run of the module creates, such as services that were added during a replacement."""
    parallel = data.draw(st.booleans())
    network = data.draw(st.sampled_from([OLD, MISSING, NEW]))
    places = data.draw(st.lists(st.sampled_from([(True, False), (True, True), (False, True)]), min_size=len(names), max_size=len(names)))
    existing = [
        ServiceNetworks(name, on_network=old and network != MISSING, on_parallel=parallel and (new or network == MISSING))
        for name, (old, new) in zip(names, places, strict=True)
    ]
    last = last_stage(Stage(network, parallel, tuple(existing)))
    assert (last.network, last.parallel, any(service.on_parallel for service in last.services)) == (NEW, False, False)


def test_two_services_need_eight_updates() -> None:
    actions = [action for _stage, action in all_actions(Stage(OLD, False, on_network(["a", "b"])))]
    assert actions == [
        Action(CREATE_PARALLEL),
        *(Action(kind, service) for kind in (JOIN, LEAVE) for service in "ab"),
        Action(REMOVE),
        Action(CREATE),
        *(Action(kind, service) for kind in (JOIN, LEAVE) for service in "ab"),
        Action(REMOVE_PARALLEL),
    ]


def test_an_unused_network_needs_no_parallel_network() -> None:
    assert [action for _stage, action in all_actions(Stage(OLD, False))] == [Action(REMOVE), Action(CREATE)]


def test_update_settings_are_restored_before_the_parallel_network_is_removed() -> None:
    actions = [action.kind for _stage, action in all_actions(Stage(OLD, False, on_network(["a"], suitable=False)))]
    assert actions[-2:] == [RESTORE_SETTINGS, REMOVE_PARALLEL]


@pytest.mark.parametrize("name", ["back", "0", "00", "0-a", "0--", "A", parallel_name("back")])
def test_names_are_resolved_on_the_parallel_network_first(name: str) -> None:
    parallel = parallel_name(name)
    assert name in parallel and parallel != name
    assert parallel < name or not set(name[1:]) - {"-"}, "only 0 and names such as 0- sort before all others"


def test_lost_requests_finds_a_service_that_leaves_too_early() -> None:
    both = tuple(replace(service, on_parallel=True) for service in on_network(["a", "b"]))
    stage = Stage(NEW, True, both)
    assert lost_requests(stage, after_action(stage, Action(LEAVE, "a"))) == [f"b resolves a on {PARALLEL}, which it leaves"]
    assert next_action(replace(stage, services=(both[0], replace(both[1], known=frozenset("a"))))) == Action(LEAVE, "a")
