# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""After an address has changed, the first message of site names a command, and this command accepts the swarm in that state."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.run import Run
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan import across_hosts as site_plans
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.cluster_role.tasks import judge_member_states
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.readdress_role.tasks import plan_address_moves
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.recover_role.tasks import list_lost_nodes, plan_recovery
from fakes.site import report, run_of

PENDING, NO_LEADER = {"state": "pending"}, {"error": "The swarm does not have a leader", "live_manager": False}
RECOVER = {"recover_node": "m1", "recover_confirmation": "force a new cluster"}


def swarm(names: str, changes: dict[str, dict[str, Any]], options: dict[str, Any] | None = None, **variables: Any) -> Run:
    """The n-th host has joined at 10.0.0.n. `changes` are of its membership, except for `has`: its addresses, the last in the inventory."""
    numbers = {name: number for number, name in enumerate(names.split(), 1)}
    roles = {name: "manager" if name[0] == "m" else "worker" for name in numbers}
    raft = [f"10.0.0.{number}:2377" for name, number in numbers.items() if name[0] == "m" and changes.get(name, {}).get("raft", True)]
    hosts, nodes = {}, []
    for name, number in numbers.items():
        joined, role, own = f"10.0.0.{number}", roles[name], dict(changes.get(name, {}))
        has, in_raft = own.pop("has", [joined]), own.pop("raft", role == "manager")
        info = report(number, role, **{"managers": raft, "hostname": name, **own})
        advertised, works = info["membership"]["node_addr"], not own.keys() & {"state", "error"}
        listed = next(iter(info["membership"]["managers"]), "") if name == "m1" else ""
        certificate = {"node_id": f"n{number}", "role": role, "swarm_id": "c1", "not_before": 0.0, "not_after": 9.0}
        info["host"].update(address_here=advertised in has, certificate=certificate, manager_addr=listed)
        info["host"].update(manager_addr_here=listed.partition(":")[0] in has if listed else None)
        info.update(interfaces={"eth0": has}, nodes=nodes if info["membership"]["live_manager"] else [])
        place = {"id": f"n{number}", "hostname": name, "address": joined, "role": role, "state": "ready" if works else "down"}
        reachability = ("reachable" if works else "unreachable") if in_raft else ""
        nodes.append({**place, "availability": "active", "labels": {}, "leader": name == "m1", "reachability": reachability})
        hosts[name] = {"ansible_host": has[-1], "live_manager_info": info, "site_host_plan": {"plans": {}, "mistakes": [], "notes": []}}
    return run_of(hosts, common=variables, **(options or {}))


def moved(number: int, **membership: Any) -> dict[str, Any]:
    return {"has": [f"10.0.0.{20 + number}"], **membership}


def work(run: Run) -> list[str]:
    plan = plan_address_moves(run)
    assert plan["problems"] == []
    return [f"restart {each['host']} {each['manager_addr']}".strip() for each in plan["restarts"]] + [
        f"move {each['host']} via {each['remote_addr']}" for each in plan["moves"]
    ]


AFTER_THE_MANAGER = {"m1": moved(1, node_addr="10.0.0.21", managers=["10.0.0.21:2377"])}
WHOLE_SWARM = ["restart m1", "restart w2 10.0.0.21:2377"]
REPAIRED = {
    "a worker": ("m1 w2 w3", {"w3": moved(3, **PENDING)}, ["restart w3"]),
    "a worker whose Docker has not restarted": ("m1 w2", {"w2": moved(2)}, ["restart w2"]),
    "the only manager": ("m1 w2", {"m1": moved(1)}, WHOLE_SWARM),
    "the only manager, which listened on its address": ("m1 w2", {"m1": moved(1, state="error", live_manager=False)}, WHOLE_SWARM),
    "the only manager and its worker": ("m1 w2", {"m1": moved(1), "w2": moved(2, **PENDING)}, WHOLE_SWARM),
    "a manager that was restored at another address": ("m1 w2", {"m1": moved(1, node_addr="10.0.0.21")}, WHOLE_SWARM),
    "a run that was interrupted after the manager": ("m1 w2", AFTER_THE_MANAGER, WHOLE_SWARM[1:]),
    "one of three managers": ("m1 m2 m3", {"m3": moved(3, **NO_LEADER)}, ["move m3 via 10.0.0.1:2377"]),
    "all managers, after recover": (
        "m1 m2",
        {"m1": moved(1, node_addr="10.0.0.21"), "m2": moved(2, **PENDING, raft=False, live_manager=False)},
        ["restart m1", "move m2 via 10.0.0.21:2377"],
    ),
}


@pytest.mark.parametrize("name", REPAIRED)
def test_site_names_readdress_and_readdress_accepts(name: str) -> None:
    names, changes, expected = REPAIRED[name]
    run = swarm(names, changes)
    problems = judge_member_states(run)["problems"]
    assert problems and all(problem.lower().endswith("run the playbook readdress.") for problem in problems), problems
    assert work(run) == expected


def test_the_only_manager_moves_with_the_option_that_site_names() -> None:
    changes = {"m1": {"has": ["10.0.0.1", "10.0.0.21"]}}
    for message in (*judge_member_states(swarm("m1 w2", changes))["problems"], *plan_address_moves(swarm("m1 w2", changes))["problems"]):
        assert "`-e readdress_allow_interruption=true`" in message
    assert work(swarm("m1 w2", changes, readdress_allow_interruption="true")) == WHOLE_SWARM


def test_one_of_two_managers_is_demoted_first() -> None:
    changes = {"m2": {"has": ["10.0.0.2", "10.0.0.22"]}}
    (first,), (second,) = judge_member_states(swarm("m1 m2", changes))["problems"], plan_address_moves(swarm("m1 m2", changes))["problems"]
    assert "run the playbook site with `--tags nodes`" in first and "run the playbook site with `--tags nodes`" in second
    assert not site_plans.whole_plan(swarm("m1 m2", changes, {"tags": ["nodes"], "planning": True})).problems
    assert work(swarm("m1 w2", {"w2": changes["m2"]})) == ["move w2 via 10.0.0.1:2377"]


def test_a_swarm_without_a_majority_is_recovered_first() -> None:
    run = swarm("m1 m2 m3", {f"m{n}": moved(n, **NO_LEADER, answering_managers=[f"10.0.0.{n}:2377"]) for n in (1, 2, 3)}, **RECOVER)
    for message in (*judge_member_states(run)["problems"], *plan_address_moves(run)["problems"]):
        assert "run the playbook recover for one manager, and then the playbook readdress" in message
    plan = plan_recovery(run)
    assert plan["problems"] == [] and "Run the playbook readdress next" in plan["warnings"][0]


@pytest.mark.parametrize("removed", [[], ["10.0.0.1"]])
def test_recover_does_not_take_an_old_address_for_another_manager(removed: list[str]) -> None:
    plan = plan_recovery(swarm("m1 w2", {"m1": moved(1)}, recover_remove=removed, **RECOVER))
    assert plan["problems"][0].endswith("run the playbook readdress. Nothing was changed.")
    assert plan["lost"] == []


def test_recover_accepts_the_address_that_it_asks_for() -> None:
    changes = {"m1": {**NO_LEADER, "managers": ["10.0.0.1:2377", "10.0.0.9:2377"]}}
    assert "10.0.0.9. They could be up" in plan_recovery(swarm("m1", changes, **RECOVER))["problems"][0]
    former_leader = {"id": "n9", "hostname": "m9", "address": "0.0.0.0", "state": "down"}
    run = swarm("m1", changes, recover_remove=["10.0.0.9"], recover_listed={"nodes": [former_leader]}, **RECOVER)
    assert plan_recovery(run)["problems"] == []
    assert "remove it with the playbook remove_node" in list_lost_nodes(run)["warnings"][0]


def test_the_only_manager_with_an_expired_certificate_is_recovered() -> None:
    run = swarm("m1 w2", {"m1": {"state": "error", "error": "x509: certificate has expired", "live_manager": False}}, **RECOVER)
    run.info_of("m1")["host"]["clock"] = 10.0
    (problem,) = judge_member_states(run)["problems"]
    assert "run the playbook recover" in problem and "make the host leave" not in problem
    assert plan_recovery(run)["problems"] == []


def test_a_member_that_reconnects_is_not_told_to_leave() -> None:
    changes = {"w2": PENDING}
    (problem,) = judge_member_states(swarm("m1 w2", changes))["problems"]
    assert problem.endswith("run the playbook site with `--tags firewall`.")
    assert not site_plans.whole_plan(swarm("m1 w2", changes, {"tags": ["firewall"], "planning": True})).problems


def test_an_inventory_with_the_old_address_is_refused() -> None:
    run = swarm("m1 w2", {"w2": moved(2, **PENDING)}, swarm_address="")
    run.site["w2"].raw["ansible_host"] = "10.0.0.2"
    assert "Set the new address as its swarm_address" in plan_address_moves(run)["problems"][0]


def test_docker_does_not_restart_against_the_inventory() -> None:
    (problem,) = plan_address_moves(swarm("m1 w2", {"w2": moved(2)}, engine_restart="never"))["problems"]
    assert "`-e engine_restart=direct`" in problem
    assert work(swarm("m1 w2", {"w2": moved(2)}, engine_restart="direct")) == ["restart w2"]


def test_of_two_workers_that_swap_their_addresses_the_first_restarts_again() -> None:
    run = swarm("m1 w2 w3", {"w2": {"has": ["10.0.0.3"]}, "w3": {"has": ["10.0.0.2"]}})
    assert work(run) == ["restart w2", "restart w3"]
    plan = plan_address_moves(run)
    assert plan["_early"] == ["w2"]
    assert "w2: Docker restarts there again at the end, since w3 still advertises its address." in plan["summary"]
    assert plan_address_moves(swarm("m1 w2 w3", {"w2": moved(2), "w3": moved(3)}))["_early"] == []
