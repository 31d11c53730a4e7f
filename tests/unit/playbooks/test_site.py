# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook site: one plan for all hosts, and then only the roles that have something to do."""

import json
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import pytest
import yaml

from .conftest import CHANGED, CHECKOUT, Node, Play, Played

SITE = {"m1": Node("manager"), "w1": Node(), "w2": Node()}
NOTHING: dict[str, Any] = {"*": {"*": {}}}
SERVICES = [{"name": "web", "image": "nginx:1.27"}]
FRONT = {"name": "front", "subnets": [{"subnet": "10.20.1.0/24"}]}
ROLES = ("engine", "host", "firewall", "cluster", "nodes", "ingress", "networks", "services", "attachments")


def plans(done: Played, host: str) -> list[str]:
    """The names of the plans that a host has made."""
    return [str(each["name"]) for each in done.of("_host_plan")[host]["plans"]]


def test_a_converged_site_runs_two_modules_on_each_host(play: Play) -> None:
    done = play("site", SITE, plans=NOTHING, swarm_services=SERVICES)
    assert done.returncode == 0, done.output
    assert "Nothing to do: 3 hosts and the swarm are as defined in the inventory." in done.output.splitlines()
    assert [call.module for call in done.calls] == ["cluster_info"] * 3 + ["_host_plan"] * 3


def test_no_deprecation_warning_is_ours(play: Play) -> None:
    stacks = [{"name": "shop", "files": [str(CHECKOUT / "tests" / "integration" / "stacks" / "minimal.yml")]}]
    done = play("site", SITE, "--tags", "firewall,cluster,nodes,networks,services,stacks", swarm_stacks=stacks, swarm_services=SERVICES)
    assert (done.returncode, "DEPRECATION WARNING" in done.output) == (0, False), done.output


def test_only_roles_with_changes_run(play: Play) -> None:
    done = play("site", SITE, plans={**NOTHING, "m1": {"services": CHANGED}}, swarm_services=SERVICES, swarm_networks=[FRONT])
    assert done.changes == [("m1", "services")], done.output
    assert "Plan for 3 hosts: 0 to create, 1 to change, 0 to remove." in done.text


@pytest.mark.daily
def test_a_restart_of_the_only_manager_is_refused_before_any_change(play: Play) -> None:
    restart = {"engine": {**CHANGED, "results": {"running": True, "member": True, "_restart_reason": "log-driver"}}}
    done = play("site", SITE, plans={**NOTHING, "m1": restart, "w1": restart})
    assert "m1: while Docker restarts" in done.text and "would have no manager" in done.text and "restart for log-driver" in done.text
    assert (done.returncode, done.changes) == (2, [])
    assert play("site", SITE, "--check", plans={**NOTHING, "m1": restart}, engine_allow_interruption=True).returncode == 0
    assert play("site", SITE, "--check", plans={**NOTHING, "w1": restart}).returncode == 0


def test_networks_are_removed_after_their_services(play: Play) -> None:
    old = {"name": "old", "state": "absent"}
    variables = {"swarm_networks": [FRONT, old], "swarm_services": [{"name": "web", "networks": [{"name": "front"}]}, old]}
    done = play("site", SITE, plans={**NOTHING, "m1": dict.fromkeys(("networks", "services", "absent_networks"), CHANGED)}, **variables)
    assert done.changes == [("m1", "networks"), ("m1", "services"), ("m1", "networks")], done.output
    first, _services, last = (call.options for call in done.calls if (call.host, call.module) in done.changes)
    assert first["planned_services"] == {"web": ["front"], "old": []}
    assert (last["networks"], last.get("planned_services")) == ([old], None)
    planned = {each["name"]: each["options"] for each in done.of("_host_plan")["m1"]["plans"]}
    assert planned["networks"]["planned_services"] == first["planned_services"]
    late = {"networks": [old], "services_updated_earlier": ["web", "old"], "wait_timeout": 120}
    assert planned["absent_networks"] == {**late, "_site": {"other_tasks": {"is_last": True}}}


def test_check_mode_shows_the_same_plan_and_ends(play: Play) -> None:
    changes = {**NOTHING, "w1": {"host": CHANGED}, "w2": {"host": CHANGED}}
    tables = []
    for arguments in ((), ("--check",)):
        done = play("site", SITE, *arguments, plans=changes)
        lines = done.output.splitlines()
        tables.append(lines[lines.index("host") : lines.index("Plan for 3 hosts: 0 to create, 1 to change, 0 to remove.") + 1])
        assert sorted(done.changes) == ([] if arguments else [(host, "host") for host in SITE]), done.output
    assert tables[0] == tables[1]
    assert tables[0][1] == "  ~  w1, w2  apply what the inventory defines"


def test_five_mistakes_in_five_areas_are_reported_by_one_run_that_changes_nothing(play: Play, tmp_path: Path) -> None:
    (tmp_path / "shop.yml").write_text(
        "swarm_netwroks: []\nswarm_availability: active\nswarm_services:\n  - name: web\n    image: nginx:1.27\n    replica: 3\n"
        "swarm_secrets:\n  - name: one\n  - {name: password, digest: sometimes}\nswarm_configs:\n  - name: web\n"
    )
    web = {"option": "configs", "index": 0, "name": "web", "path": ""}
    problems = {
        **NOTHING,
        "w1": {"firewall": {"problems": ["firewall: SSH would be blocked. Add the client to the peers."]}},
        "m1": {"configs": {"problems": ["config web: the config has no content. Set `content`."], "_places": [web]}},
    }
    done = play("site", SITE, "-e", "@shop.yml", plans=problems)
    expected = [
        "shop.yml:1: swarm_netwroks: unknown variable. Did you mean swarm_networks?",
        "shop.yml:6: swarm_services[0].replica: unknown option. Did you mean replicas?",
        "shop.yml:9: swarm_secrets[1].digest: 'sometimes' is not valid. Use true or false.",
        "shop.yml:11: config web: the config has no content. Set `content`.",
        "w1: firewall: SSH would be blocked. Add the client to the peers.",
    ]
    assert [message for message in expected if message not in done.text] == [], done.output
    assert "5 problems. Nothing was changed." in done.text
    assert (done.returncode, done.changes) == (2, [])


def test_the_local_networks_of_all_hosts_are_compared_before_the_first_change(play: Play) -> None:
    """A host has the networks of its group and its own."""
    lan = {"name": "lan", "config_only": True, "subnets": [{"subnet": "192.0.2.0/24"}], "driver_opts": {"parent": "eth0"}}
    done = play("site", SITE, plans=NOTHING, swarm_local_networks=[{"name": "house"}], swarm_host_local_networks=[lan])
    assert "m1, w1, w2: the address ranges of network lan overlap" in done.text
    assert (done.returncode, done.changes) == (2, []), done.output


@pytest.mark.parametrize(
    "variables",
    [
        {
            "swarm_networks": "front",
            "swarm_ingress": "10.0.0.0/24",
            "swarm_settings": [],
            "swarm_services": "{{ shop_services }}",
            "swarm_attachments": {"db": "back"},
        },
        {"swarm_networks": [{"nam": "front"}], "swarm_services": None},
    ],
    ids=["wrong types", "missing values"],
)
def test_a_variable_of_the_wrong_type_is_a_problem_like_others(play: Play, variables: dict[str, Any]) -> None:
    done = play("site", SITE, plans={**NOTHING, "w1": {"host": {"problems": ["no room."]}}}, **variables)
    assert [name for name in variables if f"- {name}" not in done.text] == [], done.output
    assert "- w1: no room." in done.text
    assert (done.returncode, done.changes, "Traceback" in done.text) == (2, [], False)


@pytest.mark.parametrize(
    ("arguments", "selected"),
    [
        ((), ROLES),
        (("--tags", "networks,services"), ("networks", "services")),
        (("--skip-tags", "engine,firewall,cluster"), ("host", "nodes", "ingress", "networks", "services", "attachments")),
        (("--tags", "networks,services", "--skip-tags", "services"), ("networks",)),
    ],
    ids=" ".join,
)
def test_tags_select_what_is_planned_and_applied(play: Play, arguments: tuple[str, ...], selected: tuple[str, ...]) -> None:
    modules = {"engine": "daemon_config", "ingress": "ingress_network"}
    inventory = {"swarm_services": SERVICES, "swarm_networks": [FRONT], "swarm_attachments": [{"container": "db", "network": "front"}]}
    done = play("site", SITE, *arguments, **inventory)
    assert done.returncode == 0, done.output
    assert [name for name in plans(done, "m1") if name in ROLES] == [role for role in ROLES if role in selected]
    applied = {call.module for call in done.calls if call.module not in ("cluster_info", "_host_plan")}
    assert applied == {"_answers", "_lock", *(modules.get(role, role) for role in selected)}, done.output


def test_a_new_host_does_not_join_if_tags_exclude_it(play: Play) -> None:
    done = play("site", {**SITE, "w3": Node(swarm="")}, "--tags", "firewall", plans=NOTHING)
    assert "Nothing to do. Compared only firewall." in done.text, done.output


def test_a_run_without_a_manager_leaves_the_swarm_as_it_is(play: Play) -> None:
    done = play("site", SITE, "--limit", "w1", plans=NOTHING, swarm_services=SERVICES)
    assert "Nothing to do. Compared only w1. To change the swarm itself, add m1 to --limit." in done.text
    assert {host for host, calls in done.of("_host_plan").items()} == {"w1"}


def test_a_host_that_does_not_answer_is_not_part_of_the_plan(play: Play) -> None:
    done = play("site", {**SITE, "gone": Node(up=False)}, plans={**NOTHING, "w1": {"host": CHANGED}})
    assert "Plan for 3 hosts: 0 to create, 1 to change" in done.text, done.output
    assert sorted(done.changes) == [(host, "host") for host in SITE]


def names_of(done: Played) -> list[str]:
    return sorted(done.of("_host_plan"))


RECORD = "io.meshwork.swarm.labels"
TWO_SWARMS = {"m1": Node("manager"), "w1": Node(), "m2": Node("manager", "swarm2", variables={"swarm_services": SERVICES})}


def test_two_groups_with_other_names_are_enough(play: Play) -> None:
    """The keyword `hosts` does not see variables of the inventory."""
    named = {"swarm_managers_group": "leaders", "swarm_workers_group": "others"}
    nodes = {name: Node(node.role, variables=named) for name, node in {**SITE, "db": Node(swarm="")}.items()}
    done = play("site", nodes, plans=NOTHING, groups={"leaders": ["m1"], "others": ["w1", "w2"], "databases": ["db"]}, parent="all")
    assert (done.returncode, names_of(done)) == (0, ["m1", "w1", "w2"]), done.output


def test_one_of_several_swarms_is_chosen(play: Play) -> None:
    groups = {"swarm_managers": ["m1", "m2"], "swarm_workers": ["w1"], "production": ["m1", "w1"], "staging": ["m2"]}
    done = play("site", TWO_SWARMS, groups=groups, parent="all", swarm_group="staging")
    assert (done.returncode, {call.host for call in done.calls}) == (0, {"m2"}), done.output
    assert done.of("firewall")["m2"]["peers"] == ["10.97.0.13"]
    assert [{key: entry[key] for key in ("name", "image")} for entry in done.of("services")["m2"]["services"]] == SERVICES


def test_a_variable_of_the_swarm_on_the_workers_is_a_problem(play: Play) -> None:
    done = play("site", {**SITE, "w2": Node(variables={"swarm_services": SERVICES, "firewall_bakend": "ufw"})}, plans=NOTHING)
    assert "swarm_services is set for w2 (hosts.json), but not for m1, the manager that changes the swarm." in done.text, done.output
    assert "firewall_bakend: unknown variable. Did you mean firewall_backend?" in done.text
    assert (done.returncode, "Origin" in done.text) == (2, False), "Ansible shows no lines of our playbook below the problems"


def test_an_old_variable_is_refused(play: Play) -> None:
    done = play("site", SITE, "--tags", "firewall", firewall_guard=False)
    assert (done.returncode, done.changes, "firewall_guard" in done.text) == (2, [], True), done.output


@pytest.mark.parametrize(
    ("keyword", "role", "refused"),
    [
        ({"serial": 1}, "cluster", "The role cluster does not support `serial`"),
        ({"serial": 1}, "networks", "The role networks does not support `serial`"),
        ({"serial": 1}, "engine", "The role engine does not support `serial`"),
        ({"strategy": "free"}, "cluster", "The role cluster does not support the strategy free"),
        ({"strategy": "host_pinned"}, "services", "The role services does not support the strategy host_pinned"),
        ({"serial": 1}, "services", ""),
        ({"strategy": "free"}, "host", ""),
    ],
)
def test_a_role_works_in_a_play_or_refuses_it_by_name(play: Play, tmp_path: Path, keyword: dict[str, Any], role: str, refused: str) -> None:
    (tmp_path / "own.yml").write_text(
        json.dumps([{"hosts": "swarm", "gather_facts": False, "roles": [f"meshwork.swarm.{role}"], **keyword}])
    )
    done = play("own.yml", SITE, swarm_services=SERVICES)
    assert refused in done.text and done.returncode == (2 if refused else 0), done.output
    assert {module for _host, module in done.changes} == (set() if refused else {role})


def test_each_playbook_has_its_strategy() -> None:
    """With `strategy = free` in ansible.cfg, a play would continue without the hosts that are slower."""
    plays = {
        (path.name, each.get("strategy")) for path in (CHECKOUT / "playbooks").glob("*.yml") for each in yaml.safe_load(path.read_text())
    }
    assert {strategy for _name, strategy in plays} == {"linear"}, plays


def test_the_run_fails_if_one_of_its_hosts_fails(play: Play) -> None:
    done = play("site", {**SITE, "w1": Node(refusing="host")}, plans={**NOTHING, "w1": {"host": CHANGED}})
    assert "The host has refused." in done.text
    assert done.returncode == 2, done.output


def test_a_host_that_cannot_be_planned_stops_the_run(play: Play) -> None:
    done = play("site", SITE, plans={"w1": {"failed": True, "msg": "Python 3.9 or newer is required."}})
    assert "- w1: Python 3.9 or newer is required." in done.text
    assert (done.returncode, done.changes) == (2, []), done.output


def test_each_node_gets_its_own_labels(play: Play) -> None:
    nodes = {**SITE, "m1": Node("manager", variables={"swarm_labels": {"zone": "a"}, "swarm_availability": "drain"})}
    done = play("site", nodes, "--check")
    (plan,) = (each for each in done.of("_host_plan")["m1"]["plans"] if each["name"] == "nodes")
    assert [node.get("labels") for node in plan["options"]["nodes"]] == [{"zone": "a", RECORD: '["zone"]'}, None, None]
    assert [node.get("availability") for node in plan["options"]["nodes"]] == ["drain", None, None]


def test_the_last_demotion_is_a_change_of_the_role_nodes(play: Play) -> None:
    groups = {"swarm_managers": ["m2"], "swarm_workers": ["m1"]}
    nodes = {"m1": Node("manager"), "m2": Node("worker")}
    done = play("site", nodes, "--check", plans=NOTHING, groups=groups)
    assert "nodes ~ m1 demote this manager to a worker" in done.text, done.output


def test_the_python_of_the_inventory_can_be_missing_until_the_role_engine_has_run(play: Play, tmp_path: Path) -> None:
    missing = {"ansible_python_interpreter": "/opt/meshwork-swarm/bin/python", "engine_system_python": str(tmp_path / "python-m1")}
    done = play("site", {"m1": Node("manager", variables=missing)}, "--check", plans=NOTHING)
    assert "Nothing to do: 1 host and the swarm are as defined in the inventory." in done.text, done.output


SECRET = "hunter2"
INVENTORY: dict[str, Any] = {
    "engine_daemon": {"log-opts": {"max-size": "10m"}},
    "swarm_settings": {"task_history_retention_limit": 3, "default_addr_pool": ["10.30.0.0/16"]},
    "swarm_signing_ca_key": SECRET,
    "swarm_unlock_key": SECRET,
    "swarm_ingress": {"subnets": [{"subnet": "10.20.0.0/24"}]},
    "swarm_gwbridge": {"mtu": 1400},
    "swarm_published": [{"port": 8080, "sources": ["192.0.2.0/24"]}],
    "swarm_local_networks": [{"name": "house", "driver": "bridge", "subnets": [{"subnet": "10.99.1.0/24"}]}],
    "swarm_host_local_networks": [{"name": "yard", "driver": "bridge"}],
    "swarm_networks": [{**FRONT, "encrypted": True, "attachable": True}],
    "swarm_secrets": [{"name": "password", "content": SECRET}, {"name": "old", "state": "absent"}],
    "swarm_configs": [{"name": "web", "content": "x"}, {"name": "old", "state": "absent"}],
    "swarm_registries": [{"server": "example.org", "username": "deploy", "password": SECRET}],
    "swarm_services": [{"name": "web", "image": "example.org/web:1", "env": {"PASSWORD": SECRET}, "secrets": [{"source": "password"}]}],
    "swarm_attachments": [{"container": "db", "network": "front"}],
    "swarm_labels": {"zone": "a"},
}


def test_secrets_of_the_inventory_are_not_in_the_output(play: Play) -> None:
    nodes = {name: Node(node.role, variables=INVENTORY) for name, node in SITE.items()}
    done = play("site", nodes, "--check", "--diff", "-vvvv")
    assert SECRET in json.dumps(done.of("_host_plan")["m1"]), "the module needs the secrets"
    assert SECRET not in done.output
    assert "Plan for 3 hosts" in done.text


ADDRESSES = ("advertise_addr", "listen_addr", "data_path_addr")
NOT_PLANNED = ("_timeout_name", "wait_timeout", "confirm_within")


def compared(module: str, options: Mapping[str, Any], member: bool) -> tuple[str, dict[str, Any]]:
    """The options that matter for a plan. The comparison of all hosts covers the addresses of members.

    Only `site` knows the networks of its earlier phases and the bind sources of all services, in its plan and in its run.
    Only its plan needs the swarm that the module cluster will create.
    """
    ignored = (*NOT_PLANNED, *(ADDRESSES if member else ()), *(("_site",) if module in ("cluster", "networks", "ingress_network") else ()))
    if "corrections" in options.get("_site", ()) and module in ("secrets", "configs"):
        # only `site` applies the entries of the services in a later phase
        ignored += ("_site",)
    if "_role" in options:
        # only `site` can tell its first run on a host
        options = {**options, "_role": {name: value for name, value in options["_role"].items() if name != "_first_file"}}
    if "_needs" in options:
        options = {**options, "_needs": {name: value for name, value in options["_needs"].items() if name != "sources"}}
    return module, {name: value for name, value in options.items() if name not in ignored}


@pytest.mark.parametrize("member", [True, False], ids=["swarm", "new hosts"])
def test_the_plan_has_the_options_that_the_roles_give_to_their_modules(play: Play, tmp_path: Path, member: bool) -> None:
    """The second playbook runs all roles in check mode, with modules that record their options."""
    roles = [{"role": f"meshwork.swarm.{name}"} for name in ROLES]
    # the role alone installs no timers
    timers = {"ansible.builtin.import_role": {"name": "meshwork.swarm.services", "tasks_from": "timers"}}
    (tmp_path / "roles.yml").write_text(json.dumps([{"hosts": "swarm", "gather_facts": False, "roles": roles, "tasks": [timers]}]))
    nodes = {"m1": Node("manager", swarm="swarm1" if member else ""), "w1": Node(swarm="swarm1" if member else "")}
    listing = {"networks": [], "attachments": []}
    done = play("site", nodes, str(tmp_path / "roles.yml"), "--check", listing=listing, **INVENTORY)
    assert done.returncode == 0, done.output
    for host in nodes:
        planned = [compared(each["module"], each["options"], member) for each in done.of("_host_plan")[host]["plans"]]
        passed = [compared(call.module, call.options, member) for call in done.calls if call.host == host]
        assert len(planned) >= (5 if host == "w1" else 14)
        assert [each for each in planned if each not in passed] == []
        # the comparison of all hosts plans who joins, and preflight changes nothing
        applied = {module for module, _options in passed} - {"cluster_info", "_host_plan", "membership", "_preflight_host"}
        assert applied == {module for module, _options in planned}


@pytest.mark.parametrize(("arguments", "tested"), [((), ["m1", "new"]), (("--skip-tags", "preflight"), []), (("--tags", "services"), [])])
def test_the_ports_are_tested_before_a_host_joins(play: Play, arguments: tuple[str, ...], tested: list[str]) -> None:
    done = play("site", {"m1": Node("manager", port=7789), "new": Node(swarm="")}, "--check", *arguments, plans=NOTHING)
    assert done.returncode == 0, done.output
    assert {host: options["data_path_port"] for host, options in done.of("_preflight_host").items()} == dict.fromkeys(tested, 7789)


def test_no_host_of_another_swarm_joins_if_the_inventory_sets_the_choice(play: Play) -> None:
    nodes = {name: Node("manager", swarm="", variables={"swarm_group": "production"}) for name in ("m1", "m2")}
    done = play("site", nodes, "--tags", "nodes", groups={"swarm_managers": ["m1", "m2"], "production": ["m1"]})
    assert "m2: these hosts are not in the group production" in done.text and "-e swarm_group=production" in done.text, done.output
    assert (done.returncode, done.changes) == (2, [])
