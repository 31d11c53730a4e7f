# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module runs of the playbook site. Each one costs a host a second or two, and each different module costs the controller as much."""

import json
from pathlib import Path

import pytest

from . import conftest
from .conftest import CHANGED, Node, Play, Played

OBJECTS = {
    "swarm_networks": [{"name": "front"}],
    "swarm_services": [{"name": "web", "image": "nginx:1.27", "networks": ["front"]}],
}
CREATED = {"steps": [{"action": "create", "description": "create the network"}]}
OF_EACH_HOST = ["cluster_info", "_preflight_host", "_host_plan", "host", "firewall"]
"""The modules of a new host before it becomes a member."""


def runs(done: Played, host: str) -> list[str]:
    return [call.module for call in done.calls if call.host == host]


def first_site(play: Play, refusing: str = "", **changed: dict) -> Played:
    nodes = {"m1": Node("manager", swarm="", refusing=refusing), "w1": Node(swarm=""), "w2": Node(swarm="")}
    on_each_host = {"*": {}, "host": CHANGED, "firewall": CHANGED, **changed}
    on_manager = {"cluster": {"steps": [{"action": "init", "description": "create a swarm"}]}, "networks": CREATED, "services": CHANGED}
    volumes = {"swarm_volumes": [{"name": "data"}]} if "volumes" in changed else {}
    return play("site", nodes, plans={"*": on_each_host, "m1": on_manager}, **OBJECTS, **volumes)


def test_the_module_runs_of_a_first_site(play: Play) -> None:
    done = first_site(play)
    assert done.returncode == 0, done.output
    assert runs(done, "w1") == runs(done, "w2") == [*OF_EACH_HOST, "membership", "cluster_info"]
    assert runs(done, "m1") == [*OF_EACH_HOST, "cluster", "cluster_info", "cluster_info", "networks", "services", "_answers"]
    processes = {host: [module for name, module in done.runs if name == host] for host in ("w1", "m1")}
    assert processes["w1"] == ["cluster_info", "_preflight_host", "_phases", "_phases", "_phases"]
    assert processes["m1"] == ["cluster_info", "_preflight_host", "_phases", "_phases", "_phases", "cluster_info", "_phases"]


@pytest.mark.parametrize(("failing", "later"), [("host", "firewall"), ("networks", "services")])
def test_a_first_site_ends_with_its_first_failure(play: Play, failing: str, later: str) -> None:
    done = first_site(play, refusing=failing)
    assert done.returncode == 2, done.output
    assert f"In the phase {failing}: The host has refused." in done.text
    assert failing in runs(done, "m1")
    assert later not in runs(done, "m1")


def test_a_new_swarm_with_secrets_and_without_services_gets_its_networks(play: Play) -> None:
    on_manager = {"cluster": {"steps": [{"action": "init", "description": "create a swarm"}]}, "networks": CHANGED, "secrets": CHANGED}
    objects = {"swarm_networks": OBJECTS["swarm_networks"], "swarm_secrets": [{"name": "key", "content": "of-the-shop"}]}
    done = play("site", {"m1": Node("manager", swarm="")}, plans={"*": {"*": {}}, "m1": on_manager}, **objects)
    assert done.returncode == 0, done.output
    assert "networks" in runs(done, "m1")


def test_networks_do_not_pass_a_phase_that_is_before_the_services(play: Play) -> None:
    done = first_site(play, volumes=CHANGED)
    assert done.returncode == 0, done.output
    assert [module for module in runs(done, "m1") if module in ("networks", "volumes", "services")][:2] == ["networks", "volumes"]
    assert ("m1", "networks") in done.runs


def test_the_first_services_of_a_swarm_are_compared(play: Play, monkeypatch: pytest.MonkeyPatch) -> None:
    answers = conftest.answers
    no_services = {"failed": False, "check_results": {"answers": [], "remote_checks": [], "fingerprints": {}, "verified": True}}
    monkeypatch.setattr(conftest, "answers", lambda *arguments: {**answers(*arguments), "_answers": no_services})
    done = play("site", {"m1": Node("manager")}, plans={"*": {"*": {}, "services": CHANGED}}, **OBJECTS)
    assert done.returncode == 0, done.output
    assert runs(done, "m1")[-2:] == ["services", "_answers"]
    assert done.of("_answers")["m1"]["request"]["only_services"] == []
    assert done.runs[-1] == ("m1", "_phases")


def test_a_converged_site_takes_two_module_runs_on_each_host_with_any_kind_of_object(play: Play) -> None:
    nodes = {"m1": Node("manager"), "m2": Node("manager"), "w1": Node()}
    contents = {"swarm_secrets": [{"name": "password", "content": "x"}], "swarm_configs": [{"name": "web", "content": "x"}]}
    done = play("site", nodes, plans={"*": {"*": {}}}, swarm_volumes=[{"name": "data"}], **contents, **OBJECTS)
    assert done.returncode == 0, done.output
    assert {host: runs(done, host) for host in nodes} == {host: ["cluster_info", "_host_plan"] for host in nodes}


OF_HOSTS = {"*": {}, "engine": CHANGED, "host": CHANGED, "firewall": CHANGED}


def after_plan(done: Played, host: str) -> list[str]:
    modules = [module for name, module in done.runs if name == host and module not in ("cluster_info", "_answers", "_lock")]
    return modules[modules.index("_phases") + 1 :]


def test_a_change_of_several_phases_is_one_module_run(play: Play) -> None:
    done = play("site", {"m1": Node("manager"), "w1": Node()}, plans={"*": OF_HOSTS})
    assert done.returncode == 0, done.output
    assert after_plan(done, "w1") == ["_phases"]
    assert runs(done, "w1")[2:] == ["daemon_config", "host", "cluster_info", "firewall"]


@pytest.mark.parametrize("left", [{"_restart_reason": "log-driver"}, {"saved_availability": "active"}, {"_install": {"venv": True}}])
def test_the_restart_of_one_member_comes_before_the_firewall_of_all_hosts(play: Play, left: dict) -> None:
    plans = {"*": OF_HOSTS, "w1": {"engine": {**CHANGED, "results": left}}}
    done = play("site", {"m1": Node("manager"), "w1": Node(), "w2": Node()}, plans=plans)
    assert done.returncode == 0, done.output
    assert after_plan(done, "w2") == ["daemon_config", "host", "firewall"]


def test_the_packages_of_a_new_host_keep_their_tasks(play: Play) -> None:
    installs = {"engine": {**CHANGED, "results": {"_install": {"packages": ["docker.io"]}}}}
    done = play("site", {"m1": Node("manager"), "w1": Node(swarm="")}, plans={"*": OF_HOSTS, "w1": installs})
    assert done.returncode == 0, done.output
    assert after_plan(done, "w1") == ["daemon_config", "_phases", "_phases"]


def test_a_restart_that_the_plan_did_not_have_is_not_left_out(play: Play) -> None:
    found = conftest.answers("w1", {"w1": Node()}, {}, {})["daemon_config"]
    waiting = Node(results={"daemon_config": {**found, "_restart_reason": "log-driver"}})
    done = play("site", {"m1": Node("manager"), "w1": waiting, "w2": Node()}, plans={"*": OF_HOSTS})
    assert done.returncode == 0, done.output
    assert done.of("daemon_config")["w1"].get("restart") is True


def test_the_other_workers_are_not_read_again_for_a_worker_that_joins(play: Play) -> None:
    done = play("site", {"m1": Node("manager"), "w1": Node(), "w2": Node(swarm="")}, plans={"*": {"*": {}}})
    assert done.returncode == 0, done.output
    assert [runs(done, host).count("cluster_info") for host in ("w1", "w2")] == [1, 2]
    assert "nodes" in done.of("cluster_info")["m1"]["gather"]


@pytest.mark.parametrize("verbosity", ["-v", "-vvvv"])
def test_no_token_is_shown_or_kept(play: Play, tmp_path: Path, verbosity: str) -> None:
    report = conftest.answers("m1", {"m1": Node("manager"), "w1": Node(swarm="")}, {}, {})["cluster_info"]
    manager = Node("manager", results={"cluster_info": {**report, "join_tokens": {"worker": "SWMTKN-1-of-workers"}}})
    # the simulated manager has the tokens in each report, so only the tasks from the swarm on count
    later = {"ansible.builtin.debug": {"var": "cluster_tokens"}}
    own = tmp_path / "own.yml"
    own.write_text(json.dumps([{"hosts": "swarm", "gather_facts": False, "roles": ["meshwork.swarm.site"], "tasks": [later]}]))
    done = play(str(own), {"m1": manager, "w1": Node(swarm="")}, verbosity, plans={"*": {"*": {}}})
    assert done.returncode == 0, done.output
    assert done.of("membership")["w1"]["join_token"] == "SWMTKN-1-of-workers"
    assert "SWMTKN" not in done.output.partition("Create the swarm, or update its settings")[2]
    assert "cluster_tokens" in done.output


@pytest.mark.parametrize("arguments", [(), ("--tags", "host,firewall,services")])
def test_a_manager_that_fails_in_the_rest_of_its_firewall_is_not_used_again(play: Play, arguments: tuple[str, ...]) -> None:
    """Ansible runs the files of a loop in the order in which the first host has included them."""
    lacks_package = {"failed": True, "msg": "Package ipset is not installed.", "backend": "iptables", "missing_packages": ["ipset"]}
    nodes = {"w1": Node(), "m1": Node("manager", results={"firewall": lacks_package}), "m2": Node("manager"), "m3": Node("manager")}
    groups = {"swarm_workers": ["w1"], "swarm_managers": ["m1", "m2", "m3"]}
    plans = {"*": {"*": {}, "host": CHANGED, "firewall": CHANGED, "services": CHANGED}}
    done = play("site", nodes, "--forks", "1", *arguments, groups=groups, plans=plans, **OBJECTS)
    assert done.returncode == 2, done.output
    assert "Install missing packages" in done.output
    assert list(done.of("services")) == ["m2"], done.output


def play_with_role(folder: Path, **keywords: object) -> str:
    own = folder / "own.yml"
    own.write_text(json.dumps([{"hosts": "swarm", "gather_facts": False, "roles": ["meshwork.swarm.site"], **keywords}]))
    return str(own)


def test_no_task_waits_for_another_one_in_a_play_of_the_user(play: Play, tmp_path: Path) -> None:
    done = play(play_with_role(tmp_path, throttle=1), {"m1": Node("manager"), "w1": Node(swarm="")}, "--check", plans={"*": {"*": {}}})
    assert done.returncode == 0, done.output
    assert {host for host, module in done.runs if module == "_preflight_host"} == {"m1", "w1"}


def test_an_unreachable_host_is_left_out_also_if_the_play_ignores_it(play: Play, tmp_path: Path) -> None:
    nodes = {"m1": Node("manager"), "w1": Node(up=False)}
    done = play(play_with_role(tmp_path, ignore_unreachable=True), nodes, plans={"*": OF_HOSTS})
    assert done.returncode == 4, done.output
    assert "Left out: w1" in done.output
    assert list(done.of("firewall")) == ["m1"]


@pytest.mark.parametrize(("socket", "is_refused"), [("unix:///run/other.sock", True), ("unix:///var/run/docker.sock", False), ("", False)])
def test_the_role_does_not_plan_on_one_engine_and_deploy_on_another(play: Play, tmp_path: Path, socket: str, is_refused: bool) -> None:
    defaults = {"group/meshwork.swarm.swarm": {"docker_host": "{{ socket | default(omit, true) }}", "timeout": 30}}
    own = play_with_role(tmp_path, module_defaults=defaults, vars={"socket": socket})
    done = play(own, {"m1": Node("manager")}, plans={"*": {"*": {}, "services": CHANGED}}, **OBJECTS)
    assert (done.returncode, bool(done.changes)) == ((2, False) if is_refused else (0, True)), done.output
    assert ("Remove docker_host" in done.text) == is_refused


def test_a_network_that_the_run_can_replace_keeps_its_own_task(play: Play) -> None:
    objects = {**OBJECTS, "swarm_networks": [{"name": "front", "replace": "rolling"}]}
    done = play("site", {"m1": Node("manager")}, plans={"*": {"*": {}, "networks": CREATED, "services": CHANGED}}, **objects)
    assert done.returncode == 0, done.output
    assert ("m1", "networks") in done.runs


@pytest.mark.parametrize(
    "options",
    [
        "{{ {'docker_host': socket} }}",
        {"docker_host": "{{ socket if inventory_hostname == 'w1' else omit }}"},
        {"docker_host": "unix:///srv/other/run/docker.sock"},
    ],
    ids=["template", "one host", "same ending"],
)
def test_another_socket_is_refused_however_it_is_written(play: Play, tmp_path: Path, options: object) -> None:
    own = play_with_role(tmp_path, module_defaults={"group/meshwork.swarm.swarm": options}, vars={"socket": "unix:///run/other.sock"})
    done = play(own, {"m1": Node("manager"), "w1": Node()}, plans={"*": {"*": {}, "services": CHANGED}}, **OBJECTS)
    assert (done.returncode, bool(done.changes)) == (2, False), done.output
    assert "Remove docker_host" in done.text


def test_the_role_can_go_without_the_socket_of_its_play(play: Play, tmp_path: Path) -> None:
    roles = [{"role": "meshwork.swarm.site", "module_defaults": {"group/meshwork.swarm.swarm": {}}}]
    own = play_with_role(tmp_path, module_defaults={"group/meshwork.swarm.swarm": {"docker_host": "unix:///run/other.sock"}}, roles=roles)
    done = play(own, {"m1": Node("manager")}, plans={"*": {"*": {}, "services": CHANGED}}, **OBJECTS)
    assert (done.returncode, bool(done.changes)) == (0, True), done.output
    assert "other.sock" not in str(done.calls)


def test_the_defaults_of_a_module_can_use_a_variable_that_only_the_managers_have(play: Play, tmp_path: Path) -> None:
    options = "{{ {'timeout': 30 if inventory_hostname == 'm1' else of_managers} }}"
    own = play_with_role(tmp_path, module_defaults={"meshwork.swarm.services": options})
    done = play(own, {"m1": Node("manager"), "w1": Node()}, plans={"*": {"*": {}, "services": CHANGED}}, **OBJECTS)
    assert (done.returncode, bool(done.changes)) == (0, True), done.output


def own_play(folder: Path, *tasks: dict, **keywords: object) -> str:
    own = folder / "own.yml"
    own.write_text(json.dumps([{"hosts": "swarm", "gather_facts": False, "tasks": tasks, **keywords}]))
    return str(own)


def services_role(**variables: object) -> dict:
    return {"ansible.builtin.include_role": {"name": "meshwork.swarm.services"}, "vars": variables}


KEY = [{"name": "key", "content": "of-the-shop"}]


@pytest.mark.parametrize("name", ["group/meshwork.swarm.swarm", "meshwork.swarm.services"])
def test_the_phases_of_a_role_share_a_run_and_get_the_defaults_of_their_modules(play: Play, tmp_path: Path, name: str) -> None:
    role = services_role(services_list=OBJECTS["swarm_services"], services_secrets=KEY)
    done = play(own_play(tmp_path, role, module_defaults={name: {"docker_host": "unix:///run/other.sock"}}), {"m1": Node("manager")})
    assert done.of("services")["m1"]["docker_host"] == "unix:///run/other.sock", done.output
    assert ("docker_host" in done.of("secrets")["m1"]) == name.startswith("group/")
    assert [module for _host, module in done.runs if module in ("_phases", "secrets", "services")] == ["_phases"]


def test_check_mode_remembers_the_services_of_an_earlier_call(play: Play, tmp_path: Path) -> None:
    first = services_role(services_list=[{"name": "web", "image": "web:1", "secrets": []}])
    second = services_role(services_secrets=[{"name": "key", "state": "absent"}])
    done = play(own_play(tmp_path, first, second), {"m1": Node("manager")}, "--check")
    assert done.of("secrets")["m1"]["services_updated_earlier"] == ["web"], done.output


def test_the_steps_of_the_hosts_are_not_printed_as_a_result(play: Play) -> None:
    found = conftest.answers("m1", {"m1": Node("manager")}, {}, {})["daemon_config"]
    changed = {**found, "changed": True, "steps": [{"action": "set", "description": "set labels to of-the-vault"}]}
    done = play("site", {"m1": Node("manager", results={"daemon_config": changed})}, "-v", plans={"*": OF_HOSTS})
    assert done.returncode == 0, done.output
    assert "of-the-vault" not in done.output
