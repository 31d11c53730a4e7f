# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the roles removal, recover, readdress and reset and the playbooks rotate and scale decide."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.model import Membership, held, show_membership
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.run import Run
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.site import Site
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.variables import Variables
from ansible_collections.meshwork.swarm.plugins.plugin_utils._playbooks.rotate import plan_rotation
from ansible_collections.meshwork.swarm.plugins.plugin_utils._playbooks.scale import plan_scaling
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.readdress_role.tasks import plan_address_moves, requested_addresses
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.recover_role.tasks import (
    confirm_recovery,
    list_lost_nodes,
    plan_recovery,
)
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.removal_role.tasks import plan_removal
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.reset_role.tasks import confirm_reset, list_services_to_remove
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.upgrade_role.tasks import plan_batches

ADDRESSES = {"m1": "10.0.0.1", "m2": "10.0.0.12", "w1": "10.0.0.13"}
GROUPS = {"all": list(ADDRESSES), "swarm_managers": ["m1", "m2"], "swarm_workers": ["w1"]}


def node(name: str, state: str = "ready") -> dict[str, Any]:
    role = {"role": "manager", "reachability": "reachable"} if name[0] == "m" else {"role": "worker", "reachability": ""}
    place = {"id": f"id-{name}", "hostname": name, "address": ADDRESSES[name]}
    return {**place, **role, "state": state, "availability": "active", "labels": {}, "leader": name == "m1"}


def info(name: str, **changed: Any) -> dict[str, Any]:
    """What cluster_info returns on a host. `changed` are values of its membership."""
    own = Membership("active", f"id-{name}", ADDRESSES[name], control=name[0] == "m", hostname=name, engine_version="26.1.0")
    return {"membership": {**show_membership(own), **changed}, "host": {}, "nodes": [node(each) for each in ADDRESSES]}


def run(infos: dict[str, Any] | None = None, view: dict[str, Any] | None = None, **variables: Any) -> Run:
    """A task on m1. A host whose entry in `infos` is None does not answer."""
    reports = {name: (infos or {}).get(name, info(name)) for name in ADDRESSES}
    seen = {"managers": ["m1", "m2"], "all_managers": [], "unlisted": [], **(view or {})}
    shared = {"groups": GROUPS, "live_manager_host": "m1", "live_manager_view": seen, **variables}
    hosts = {name: {"ansible_host": ADDRESSES[name], "live_manager_info": reports[name], **shared} for name in ADDRESSES}
    site = Site(GROUPS, lambda name: Variables(hosts[name], lambda value: value), "m1")
    return Run(site, "m1", list(ADDRESSES), [name for name in ADDRESSES if reports[name]])


@pytest.mark.parametrize("name", ["m1", "id-m1", "10.0.0.1"])
def test_another_manager_removes_a_manager(name: str) -> None:
    plan = plan_removal(run(removal_node=name))
    assert (plan["manager"], plan["leaving"]) == ("m2", ["m1"])
    assert plan["remove"] == [{"id": "id-m1", "name": name, "state": "absent", "force": False}]


def test_the_plan_calls_a_node_by_its_name_and_not_by_its_id() -> None:
    assert plan_removal(run(removal_node="id-m1"))["summary"][0] == "Drain m1, and remove it from the swarm."


def test_the_last_live_manager_is_not_removed() -> None:
    with pytest.raises(SwarmError, match="m1: the inventory has no other live manager"):
        plan_removal(run(view={"managers": ["m1"]}, removal_node="m1"))


@pytest.mark.parametrize("force", ["false", "true"])
def test_a_silent_host_whose_node_is_up_needs_force(force: str) -> None:
    silent = run({"w1": None}, removal_node="w1", removal_force=force)
    if force == "true":
        assert plan_removal(silent)["remove"] == [{"id": "id-w1", "name": "w1", "state": "absent", "force": True}]
    else:
        with pytest.raises(SwarmError, match="Make sure that Ansible reaches it"):
            plan_removal(silent)


@pytest.mark.parametrize(("networks", "leaving"), [([], []), ([{"Id": "1", "Name": "front", "Scope": "swarm"}], ["w1"])])
def test_a_host_that_has_left_is_only_touched_if_it_has_leftovers(networks: list[Any], leaving: list[str]) -> None:
    left = {**info("w1", state="inactive", node_id=""), "host": {"_held": held("", networks, [])}}
    assert plan_removal(run({"w1": left}, removal_node="w1"))["leaving"] == leaving


RECOVERY = {"recover_node": "m1", "recover_confirmation": "force a new cluster"}


@pytest.mark.parametrize(("managers", "others", "refused"), [(2, 1, False), (3, 1, False), (3, 2, True), (4, 2, False), (5, 3, True)])
def test_no_cluster_is_forced_while_the_others_are_a_majority(managers: int, others: int, refused: bool) -> None:
    addresses = [f"10.0.0.{number}:2377" for number in range(managers)]
    leaderless = info("m1", managers=addresses, answering_managers=addresses[: others + 1])
    problems = plan_recovery(run({"m1": leaderless}, **RECOVERY))["problems"]
    assert ["they are still a majority" in problem for problem in problems] == [True] * refused


@pytest.mark.parametrize(("removed", "refused"), [([], True), ("10.0.0.99", True), ("10.0.0.9", False)])
def test_a_manager_outside_the_inventory_must_be_named_as_lost(removed: Any, refused: bool) -> None:
    plan = plan_recovery(run(view={"unlisted": ["10.0.0.9"]}, recover_remove=removed, **RECOVERY))
    assert bool(plan["problems"]) is refused


def test_the_timeout_of_the_leader_decides_the_attempts() -> None:
    assert confirm_recovery(run(recover_leader_timeout="31", **RECOVERY))["attempts"] == 8


LISTED = {"nodes": [node("m1"), node("m2", "down"), node("w1", "down")]}


@pytest.mark.parametrize(
    ("requested", "removed"),
    [("10.0.0.12", ["id-m2"]), ("m2, 10.0.0.13", ["id-m2", "id-w1"]), (["id-m2", "m2"], ["id-m2"])],
)
def test_only_the_named_lost_nodes_are_removed(requested: Any, removed: list[str]) -> None:
    task = run(recover_remove=requested, recover_listed=LISTED)
    assert [each["id"] for each in list_lost_nodes(task)["nodes"]] == removed
    assert not task.site.problems


@pytest.mark.parametrize(("requested", "message"), [(["m2", "m9"], "the swarm has no node m9"), (["m1"], "these nodes are up: m1")])
def test_an_unknown_or_running_node_is_not_lost(requested: list[str], message: str) -> None:
    with pytest.raises(SwarmError, match=message):
        list_lost_nodes(run(recover_remove=requested, recover_listed=LISTED))


@pytest.mark.parametrize(
    ("variables", "addresses"),
    [
        ({}, {"advertise_addr": "10.0.0.1"}),
        ({"swarm_address": "eth0", "swarm_data_path_addr": "eth1"}, {"advertise_addr": "eth0", "data_path_addr": "eth1"}),
        ({"swarm_data_path_addr": "eth1", "recover_data_path_addr": "", "recover_advertise_addr": "eth2"}, {"advertise_addr": "eth2"}),
    ],
)
def test_the_variables_of_a_role_replace_the_addresses_of_the_inventory(variables: dict[str, Any], addresses: dict[str, str]) -> None:
    assert requested_addresses(run(**variables), "m1", "recover") == addresses


@pytest.mark.parametrize("allow", ["", "readdress_allow_unencrypted"])
def test_a_separate_data_path_must_be_allowed_with_encrypted_networks(allow: str) -> None:
    manager = {**info("m1"), "networks": [{"name": "back", "encrypted": True}]}
    worker = {**info("w1", data_path_addr="10.0.0.13"), "interfaces": {"eth0": ["10.0.0.13"], "eth1": ["10.1.0.13"]}}
    task = run({"m1": manager, "m2": None, "w1": worker}, **({allow: "yes"} if allow else {}))
    task.site["w1"].raw["swarm_data_path_addr"] = "eth1"  # type: ignore[index]
    plan = plan_address_moves(task)
    assert ["would not encrypt these networks: back" in problem for problem in plan["problems"]] == [True] * (not allow)
    assert [move["old_nodes"] for move in plan["moves"]] == [[{"id": "id-w1", "state": "absent", "_away": "rejoin"}]] * bool(allow)


@pytest.mark.parametrize(("autolock", "key", "refused"), [(True, "", True), (True, "SWMKEY-1-x", False), (False, "", False)])
def test_the_plan_asks_for_the_unlock_key_of_the_only_manager(autolock: bool, key: str, refused: bool) -> None:
    own = {"nodes": [node("m1")], "swarm": {"autolock_managers": autolock}, "interfaces": {"eth0": ["10.0.0.1"], "eth1": ["10.1.0.1"]}}
    variables = {"swarm_data_path_addr": "eth1", "readdress_allow_interruption": True, **({"swarm_unlock_key": key} if key else {})}
    plan = plan_address_moves(run({"m1": {**info("m1", data_path_addr="10.0.0.1"), **own}, "m2": None, "w1": None}, **variables))
    assert [each["host"] for each in plan["restarts"]] == ["m1"]
    assert [problem.startswith("m1: ") and "Set swarm_unlock_key" in problem for problem in plan["problems"]] == [True] * refused


@pytest.mark.parametrize("variables", [{}, {"reset_confirmation": "yes"}, {"reset_confirmation": "end the swarm"}])
def test_a_reset_needs_the_confirmation(variables: dict[str, str]) -> None:
    with pytest.raises(SwarmError, match="type: remove the swarm"):
        confirm_reset(run(**variables))


def test_services_of_stacks_are_removed_with_the_name_of_their_stack() -> None:
    manager = {**info("m1"), "services": [{"name": "shop_web", "stack": "shop"}, {"name": "api", "stack": ""}]}
    assert list_services_to_remove(run({"m1": manager}))["services"] == [
        {"name": "shop_web", "stack": "shop", "state": "absent"},
        {"name": "api", "stack": "", "state": "absent"},
    ]


@pytest.mark.parametrize("secrets", ["ca", ["worker_token", "ca"]])
def test_a_root_certificate_of_the_inventory_is_not_rotated(secrets: Any) -> None:
    assert "ca" in plan_rotation(run(rotate_secrets=secrets))["rotate"]
    with pytest.raises(SwarmError, match="ca cannot be rotated"):
        plan_rotation(run(rotate_secrets=secrets, swarm_settings={"signing_ca_cert": CERTIFICATE}))


CERTIFICATE = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"


@pytest.mark.parametrize("services", [{"web": 5}, '{"web": 5}'])
def test_services_are_scaled_from_a_dictionary_or_its_text(services: Any) -> None:
    assert plan_scaling(run(scale_services=services)) == {"services": [{"name": "web", "replicas": 5}], "wait_timeout": 300}


def test_scale_says_that_it_does_not_restore_before_a_first_start() -> None:
    backups = [{"name": "night", "service": "db", "restore_on_create": True}]
    (backup,) = plan_scaling(run(scale_services={"db": 1}, swarm_backups=backups))["_backups"]
    assert backup["needs_site"]


@pytest.mark.parametrize("variables", [{}, {"scale_services": "web"}, {"scale_services": ["web"]}])
def test_scale_shows_the_form_to_write(variables: dict[str, Any]) -> None:
    with pytest.raises(SwarmError, match="Set the services and their replicas"):
        plan_scaling(run(**variables))


def upgrade(version: str = "", **variables: Any) -> dict[str, Any]:
    work = {"work": "reboot", "action": "reboot", "engine_version": version, "saved_availability": "", "saved_node_id": ""}
    manager = {**info("m1"), "services": [], "nodes": [{**node(each), "engine_version": "28.5.2"} for each in ADDRESSES]}
    encrypted = {"__live_manager_hosts": {"hosts": {"encrypted": True}}}
    return plan_batches(run({"m1": manager}, maintenance_work=work, **encrypted, **variables), "upgrade")


def test_an_upgrade_is_planned_with_the_leader_last() -> None:
    plan = upgrade(upgrade_allow_interruption=True, upgrade_batch_size="50%")
    assert plan["problems"] == [] and plan["summary"][0] == "1. w1 (worker, active): reboot (its tasks move to other nodes)"
    assert [(step["hosts"], step["manager"]) for step in plan["steps"]] == [(["w1"], "m1"), (["m2"], "m1"), (["m1"], "m2")]


@pytest.mark.parametrize(
    ("variables", "problem"),
    [
        ({}, "set `upgrade_allow_interruption: true`"),
        ({"upgrade_allow_interruption": True, "version": "29.1.3"}, "no traffic between Docker 28.5.2 and 29.1.3"),
        ({"upgrade_allow_interruption": True, "ansible_connection": "local"}, "Ansible runs on this host"),
    ],
)
def test_an_upgrade_is_refused_before_the_first_drain(variables: dict[str, Any], problem: str) -> None:
    assert problem in upgrade(**variables)["problems"][0]


def upgrade_with_ipv6(current: str, new: str, services: list[str], **variables: Any) -> dict[str, Any]:
    """`current` has the versions of m1, which leads, of m2 and of w1."""
    nodes = [{**node(name), "engine_version": version} for name, version in zip(ADDRESSES, current.split(), strict=True)]
    dual = {"id": "1", "name": "dual", "subnets": ["fd00:21::/64"], "services": services}
    manager = {**info("m1"), "nodes": nodes, "overlays": {"_ipv6": [dual]}}
    work = {"work": "reboot", "action": "reboot", "engine_version": new, "saved_availability": "", "saved_node_id": ""}
    return plan_batches(run({"m1": manager}, maintenance_work=work, upgrade_allow_interruption=True, **variables), "upgrade")


@pytest.mark.parametrize(
    ("current", "new", "services", "place"),
    [
        pytest.param("26.1.5+dfsg1 26.1.5 26.1.5", "29.7.2", ["web"], ["problems"], id="no task would start again"),
        pytest.param("26.1.5 27.0.1 27.0.1", "27.0.1", ["web"], ["problems"], id="the last old manager leads"),
        pytest.param("26.1.5 26.1.5 26.1.5", "29.7.2", [], ["summary"], id="no service"),
        pytest.param("26.1.5 26.1.5 26.1.5", "30.0.0", ["web"], ["problems"], id="a version that is not known"),
        pytest.param("28.5.2 26.1.5 26.1.5", "28.5.2", ["web"], ["summary"], id="broken already"),
        pytest.param("28.5.2 28.5.2 26.1.5", "29.7.2", ["web"], [], id="only a worker is old"),
        pytest.param("25.0.5 25.0.5 25.0.5", "26.1.5", ["web"], [], id="below 27"),
        pytest.param("26.1.5 26.1.5 26.1.5", "", ["web"], [], id="other packages"),
    ],
)
def test_an_upgrade_names_the_networks_with_an_ipv6_subnet(current: str, new: str, services: list[str], place: list[str]) -> None:
    plan = upgrade_with_ipv6(current, new, services)
    assert [key for key in ("problems", "summary") if "network dual: " in " ".join(plan[key])] == place


def test_the_outage_of_a_network_with_an_ipv6_subnet_can_be_accepted() -> None:
    plan = upgrade_with_ipv6("26.1.5 26.1.5 26.1.5", "29.7.2", ["web"], engine_allow_incompatible=True)
    assert plan["problems"] == [] and "no new task of web starts" in " ".join(plan["summary"])
