# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options that the modules get from the inventory and from the reports of the hosts."""

from dataclasses import replace

import pytest
from ansible.template import trust_as_template
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.run import Run
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.variables import ROLES
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.phases import BY_NAME, NO_OPTIONS, PHASES, includes, selected
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.cluster_role.tasks import (
    configure_swarm,
    judge_member_states,
    list_mesh_restarts,
    list_node_repairs,
    prepare_cluster,
)
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.firewall_role.tasks import rule_options
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.host_role.tasks import configure_kernel, list_gwbridge_members
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.live_manager_role.tasks import compare_for_role, read_membership
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.preflight_role.tasks import exchange_test_packets
from fakes.site import report, run_of, site

MANAGER = {"live_manager_info": report(1, "manager")}
NEW = {"live_manager_info": report(2)}


@pytest.fixture
def stack(tmp_path):
    """A stack whose network has these options."""

    def write(options):
        (tmp_path / "compose.yml").write_text(f'services: {{web: {{image: "web:1", networks: [back]}}}}\nnetworks: {{back: {{{options}}}}}')
        return [{"name": "shop", "files": [str(tmp_path / "compose.yml")]}]

    return write


@pytest.mark.parametrize(
    ("manager", "encrypted"),
    [
        ({}, False),
        ({"swarm_networks": [{"name": "front"}, {"name": "back", "encrypted": True}]}, True),
        ({"swarm_networks": [{"name": "back", "encrypted": "false"}]}, False),
        ({"swarm_networks": [{"name": "back", "encrypted": True, "state": "absent"}]}, False),
        ({"networks_list": [{"name": "back", "encrypted": True}]}, True),
        ({"swarm_ingress": {"encrypted": True}}, True),
        ({"swarm_ingress": {"encrypted": False}, "swarm_networks": None}, False),
        ({"live_manager_info": {**report(1, "manager"), "overlays": {"encrypted": ["back"]}}}, True),
    ],
)
def test_each_host_is_prepared_for_the_encrypted_networks_that_the_manager_knows(manager, encrypted):
    run = run_of({"m1": manager, "w1": {}}, "w1")
    assert (configure_kernel(run)["encrypted"], rule_options(run)["encrypted"]) == (encrypted, encrypted)


@pytest.mark.parametrize(("options", "encrypted"), [('driver_opts: {encrypted: "true"}', True), ("attachable: true", False)])
def test_encrypted_networks_of_stacks_count_too(stack, options, encrypted):
    run = run_of({"m1": {"swarm_stacks": stack(options)}})
    assert (configure_kernel(run)["encrypted"], rule_options(run)["encrypted"]) == (encrypted, encrypted)


@pytest.mark.parametrize("phase", ["ingress", "networks", "stacks"])
@pytest.mark.parametrize(("encrypted", "skipped", "refused"), [(True, False, True), (False, False, False), (True, True, False)])
def test_no_kind_of_network_is_encrypted_only_in_name(stack, phase, encrypted, skipped, refused):
    common = {
        "swarm_ingress": {"encrypted": str(encrypted).lower()},
        "swarm_networks": [{"name": "back", "encrypted": str(encrypted).lower()}],
        "swarm_stacks": stack("driver_opts: {encrypted: ''}" if encrypted else ""),
        "networks_skip_encryption_check": skipped,
    }
    problems = BY_NAME[phase].options.problems(run_of({"m1": MANAGER, "w1": {**NEW, "swarm_data_path_addr": "10.0.1.2"}}, common=common))
    assert ["because the hosts w1 have a separate address" in problem for problem in problems] == [True] * refused


@pytest.mark.parametrize(
    ("current", "requested", "port"), [(0, {}, 4789), (0, {"data_path_port": 4790}, 4790), (4791, {"data_path_port": 4790}, 4791)]
)
def test_the_port_of_a_running_swarm_cannot_change(current, requested, port):
    run = run_of({"m1": {"live_manager_info": report(1, "manager", data_path_port=current), "swarm_settings": requested}, "w1": NEW}, "w1")
    assert (rule_options(run)["data_path_port"], exchange_test_packets(run)["data_path_port"]) == (port, port)


@pytest.mark.parametrize("version", ["", "20.10.24+dfsg1", "25.0.19", "29.8.1", "29.8.2"])
def test_local_vxlan_is_blocked_also_where_a_flush_can_remove_the_rule_of_the_engine(version):
    run = run_of({"m1": {"live_manager_info": report(1, "manager", engine_version=version), "firewall_encrypted": True}})
    assert rule_options(run)["block_local_vxlan"] is True


def test_a_manager_keeps_its_port_until_it_is_demoted():
    former = {"live_manager_info": report(2, "manager")}
    roles = [rule_options(run_of({"m1": MANAGER, "w1": {**former, "nodes_demoted": done}}, "w1"))["role"] for done in (False, True)]
    assert roles == ["manager", "worker"]


@pytest.mark.parametrize(("reachability", "role"), [("", "worker"), ("reachable", "manager")])
def test_a_second_run_does_not_open_the_port_of_a_host_that_has_left_raft(reachability, role):
    node = {"id": "n2", "hostname": "w1", "address": "10.0.0.2", "state": "ready", "role": "worker", "reachability": reachability}
    manager = {**report(1, "manager"), "nodes": [node]}
    run = run_of({"m1": {"live_manager_info": manager}, "w1": {"live_manager_info": report(2, "manager", state="error")}}, "w1")
    assert rule_options(run)["role"] == role


@pytest.mark.parametrize(
    ("manager", "worker", "tasks"),
    [(True, True, []), (True, False, ["mesh.yml"]), (False, True, ["mesh.yml"]), (None, False, []), (True, None, [])],
)
def test_the_routing_mesh_is_repaired_if_the_swarm_has_an_ingress_network(manager, worker, tasks):
    run = run_of({"m1": {"live_manager_info": report(1, "manager", manager)}, "w1": {"live_manager_info": report(2, "worker", worker)}})
    assert list_node_repairs(run)["tasks"] == tasks


def test_docker_is_restarted_on_a_node_that_cannot_create_networks_or_has_those_of_an_earlier_swarm():
    def holding(number, role, network):
        info = report(number, role, True)
        held = {"member": True, "networks": [{"id": network, "name": "ingress", "ingress": True}], "old_tasks": [], "standalone": []}
        return {"live_manager_info": {**info, "host": {**info["host"], "_held": held}}}

    stuck = {"live_manager_info": report(2, "worker", True, restart_needed=True)}
    found = list_node_repairs(run_of({"m1": holding(1, "manager", "new"), "w1": stuck, "w2": holding(3, "worker", "old")}))
    assert found["restarts"] == {"w1": "networks that it cannot create", "w2": "the old network ingress"}
    assert found["tasks"] == ["restart.yml"]


@pytest.mark.parametrize(("text", "refused"), [("true", False), ("false", True)])
def test_no_second_swarm_is_created_beside_a_manager_that_did_not_answer(text, refused):
    run = run_of({"m1": NEW, "m2": {}}, common={"cluster_allow_missing_managers": text}, active=["m1"])
    assert any("did not answer: m2" in problem for problem in judge_member_states(run)["problems"]) is refused


@pytest.mark.parametrize(
    ("result", "listed"),
    [({"saved_availability": "active"}, ["m1"]), ({"needs_drain": True}, ["m1"]), ({"needs_drain": False, "saved_availability": ""}, [])],
)
def test_the_gwbridge_is_also_completed_on_a_node_that_is_still_drained(result, listed):
    assert list_gwbridge_members(run_of({"m1": {"host_gwbridge_result": result}, "w1": {}})) == {"hosts": listed}


def test_each_phase_has_its_file_and_its_options():
    assert [phase.name for phase in PHASES if not (ROLES / phase.role / "tasks" / f"{phase.tasks}.yml").exists()] == []
    assert [phase.name for phase in PHASES if phase.module and phase.options is NO_OPTIONS] == []


@pytest.mark.parametrize(
    ("planned", "changing", "expected"),
    [
        ("services secrets old_contents", "", ""),
        ("services", "services", "services/update"),
        ("services secrets configs old_contents", "secrets", "services/contents services/update services/old_contents"),
        ("read_again first_images moved_images", "engine nodes", "engine/main live_manager/main images/again nodes/apply images/again"),
        ("demoted demoted_firewall new_workers", "nodes demote", "nodes/apply nodes/demoted firewall/demoted nodes/after_demotions"),
    ],
)
def test_the_run_has_the_phases_with_steps_and_those_that_follow_them(planned, changing, expected):
    assert [f"{each['role']}/{each['tasks']}" for each in includes(planned.split(), changing.split())] == expected.split()


def test_skipping_the_firewall_also_spares_a_demoted_host():
    assert not selected(run_of({"m1": MANAGER}, skipped_tags=["firewall"]), BY_NAME["demoted_firewall"])
    assert selected(run_of({"m1": MANAGER}, tags=["nodes"]), BY_NAME["demoted_firewall"])


def test_no_swarm_is_created_on_a_manager_that_has_failed_since_the_plan():
    planned = run_of({"m1": NEW, "m2": NEW})
    assert prepare_cluster(replace(planned, host="m2", active=["m2"]))["tasks"][0] == "read_again.yml"


def test_a_role_reads_the_hosts_again_if_the_play_has_more_of_them():
    run = Run(site({"m1": {**MANAGER, "live_manager_host": "m1"}, "w1": {}}), "m1", ["m1", "w1"], ["m1", "w1"], roles=["cluster"])
    assert [compare_for_role(replace(run, active=active))["read"] for active in (["m1"], ["m1", "w1"])] == [False, True]


def test_a_role_fails_only_for_the_variables_that_it_needs():
    unknown = trust_as_template("{{ not_yet }}")
    run = run_of({"m1": {"images_services": unknown}, "w1": {"swarm_address": unknown}}, active=["m1"], targeted=["m1"])
    assert [len(compare_for_role(replace(run, roles=[role]))["problems"]) for role in ("host", "images")] == [0, 1]
    assert [len(BY_NAME[name].options.problems(run)) for name in ("host", "firewall")] == [0, 1]


def test_the_swarm_gets_every_setting():
    settings = {"snapshot_interval": 7, "labels": {"team": "blue"}, "autolock_managers": False}
    assert settings.items() <= configure_swarm(run_of({"m1": {**MANAGER, "swarm_settings": settings}})).items()


def test_a_host_with_an_empty_list_is_compared_with_the_local_networks_of_the_others():
    read = [read_membership(run_of({"m1": own}))["gather"] for own in ({}, {"swarm_local_networks": []})]
    assert ["local_networks" in gather for gather in read] == [False, True]


@pytest.mark.parametrize(("faults", "restarts"), [({}, ["m1"]), ({"firewall": ["IPsec"]}, ["m1"]), ({"cluster": ["routing mesh"]}, [])])
def test_a_restart_for_the_routing_mesh_that_did_not_help_is_not_repeated(faults, restarts):
    results = {"cluster_mesh": {"host": {"routing_mesh": False}}, "__cluster_process": {"state": {"faults": faults}}}
    assert list(list_mesh_restarts(run_of({"m1": {**MANAGER, **results}}))["restarts"]) == restarts
