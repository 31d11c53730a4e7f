# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbooks restart and rollback take the path of a deploy, and `keep_env` gets its values from the manager."""

from pathlib import Path

import pytest

from . import conftest
from .conftest import CHANGED, Node, Play
from .test_stack import DEPLOYED, FILE, HOSTS

WEB = {"name": "shop_web", "stack": "shop", "is_job": False, "is_database": False, "is_stopped": False, "labels": {}}
SERVICES = [WEB, {**WEB, "name": "shop_db", "is_database": True}, {**WEB, "name": "other", "stack": ""}]
LISTING = {**DEPLOYED, "_releases": {"kept": {"shop": {"TAG": "3"}}, "jobs": {}, "services": SERVICES}}
SHOP = {"name": "shop", "files": [str(FILE)], "env": {"TAG": "{{ shop_tag }}"}, "keep_env": ["TAG"]}


def test_a_restart_changes_only_the_running_services_between_the_checks(play: Play) -> None:
    inventory = {"swarm_stacks": [{**SHOP, "files": ["{{ undefined }}"]}], "swarm_secrets": [{"name": "key", "content": "new"}]}
    done = play("restart", HOSTS, listing=LISTING, stack="shop", services_exclusive=True, **inventory)
    assert [call.module for call in done.calls] == ["cluster_info", "_host_plan", "_answers", "services", "_answers", "_unlock"], (
        done.output
    )
    assert done.of("services")["m2"]["services"] == [{"name": "shop_web", "stack": "shop", "force": True}]
    assert not done.of("services")["m2"]["exclusive"]
    assert "service shop_db: it is a database" in done.text


@pytest.mark.parametrize("failing", ["update", "port"])
def test_a_failed_restart_does_not_advise_an_earlier_release(play: Play, monkeypatch: pytest.MonkeyPatch, failing: str) -> None:
    result = {"changed": True, "_release": {"updated": ["shop_web"]}}
    if failing == "update":
        result = {"failed": True, "msg": "Timed out.", "_release": {"updated": ["shop_web", "shop_db"], "failed": ["shop_db"]}}
    answers = conftest.answers
    monkeypatch.setattr(conftest, "answers", lambda *arguments: {**answers(*arguments), "services": result})
    node = Node("manager", answers=("passed", "failed" if failing == "port" else "passed"))
    done = play("restart", {"m1": node}, listing=LISTING, service="shop_web,shop_db", swarm_compare_timeout=1)
    assert done.returncode == 2, done.output
    assert "These services were restarted, with the same release as before: shop_web." in done.text, done.output
    assert "earlier release" not in done.text
    assert "new release" not in done.text


def test_the_module_does_not_repeat_the_warnings_that_the_plan_of_a_rollback_has_shown(play: Play) -> None:
    plans = {"*": {"services": {**CHANGED, "warnings": ["job shop_migrate: it does not run again."]}}}
    done = play("rollback", {"m1": Node("manager")}, listing=LISTING, plans=plans, stack="shop")
    assert done.output.count("it does not run again") == 1, done.output
    assert done.of("services")["m1"]["_warned"]


@pytest.mark.parametrize("playbook", ["restart", "rollback"])
def test_the_inventory_decides_how_the_running_services_are_tested(play: Play, playbook: str) -> None:
    stacks = [{**SHOP, "failure_timeout": "{{ 60 * 3 }}", "check_image": False}]
    services = [{"name": "other", "image": "{{ undefined }}", "failure_timeout": 0}]
    done = play(playbook, {"m1": Node("manager")}, listing=LISTING, service="shop_web,other", swarm_stacks=stacks, swarm_services=services)
    assert done.returncode == 0, done.output
    assert done.runs == [("m1", module) for module in ("cluster_info", "_phases", "services", "_phases")]
    (plan,) = done.of("_host_plan")["m1"]["plans"]
    for entries in (plan["options"]["services"], done.of("services")["m1"]["services"]):
        options = {entry["name"]: (entry.get("failure_timeout"), entry.get("check_image")) for entry in entries}
        assert options == {"shop_web": (180, False), "other": (0, None)}
    assert "WARNING" not in done.output


def test_a_mistake_in_the_inventory_does_not_stop_a_rollback(play: Play) -> None:
    inventory = {"swarm_stacks": [{**SHOP, "failure_timeout": "long"}], "swarm_services": [{"name": "other", "failure_timeout": -1}]}
    done = play("rollback", {"m1": Node("manager")}, listing=LISTING, service="shop_web,other", **inventory)
    assert done.returncode == 0, done.output
    assert [entry.get("failure_timeout") for entry in done.of("services")["m1"]["services"]] == [None, None]
    assert done.text.count("This run continues without the value.") == 2, done.output


def test_a_rollback_needs_none_of_the_values_that_build_the_stacks(play: Play) -> None:
    hosts = {"m1": Node("manager", variables={"swarm_stacks": "{{ stacks_of_the_pipeline }}"})}
    done = play("rollback", hosts, listing=LISTING, stack="shop")
    assert done.returncode == 0, done.output
    assert "stacks_of_the_pipeline" not in done.output


def test_a_rollback_of_an_unknown_service_changes_nothing(play: Play) -> None:
    done = play("rollback", {"m1": Node("manager")}, listing=LISTING, service="other,web")
    assert done.returncode == 2, done.output
    assert done.changes == []
    assert "service web: the swarm has no service with this name. Did you mean shop_web?" in done.text


@pytest.mark.parametrize(
    ("playbook", "extra", "image_tag"),
    [("site", {}, "3"), ("stack", {"shop_tag": "4"}, "4"), ("stack", {"stack_options": {"env": {"TAG": "5"}}}, "5")],
)
def test_a_kept_variable_has_the_value_of_the_last_deploy_unless_the_run_sets_it(play: Play, playbook, extra, image_tag) -> None:
    hosts = {"m1": Node("manager", variables={"shop_tag": "2", "swarm_stacks": [SHOP]})}
    arguments = ["--tags", "stacks"] if playbook == "site" else ["-e", "stack=shop"]
    done = play(playbook, hosts, "--check", *arguments, listing=LISTING, **extra)
    (plan,) = [plan for plan in done.of("_host_plan")["m1"]["plans"] if plan["module"] == "services"]
    assert plan["options"]["services"][0]["_deploy"]["values"] == {"TAG": image_tag}, done.output
    assert plan["options"]["services"][0]["_deploy"]["defaults"] == {"TAG": "2"}, "a later run must not take this value for a new one"
    assert "this run overrides" not in done.text


NODE = {
    "id": "id-m2",
    "hostname": "ip-10",
    "role": "manager",
    "leader": True,
    "state": "ready",
    "reachability": "reachable",
    "availability": "active",
}
RUNNING = {"name": "shop_web", "stack": "shop", "image": "web:3", "running": 1, "desired": 2, "update": "", "changed": 1.0, "is_job": False}
STATUS = {"_status": {"nodes": [{**NODE, "engine_version": "29.7.2"}], "services": [RUNNING]}}


def test_status_reads_each_host_once_and_names_one_that_is_down(play: Play) -> None:
    done = play("status", HOSTS, listing=STATUS, stack="shop")
    assert done.returncode == 0, done.output
    assert sorted((call.host, call.module) for call in done.calls) == [("m2", "_answers"), ("m2", "_status"), ("w1", "_status")]
    assert "m2 leader ready active 29.7.2" in done.text
    assert "shop_web 1/2 0 s ago web:3" in done.text
    assert "Left out: m1: " in done.text
    assert "docker service logs --follow --tail 100 shop_web" in done.text


def test_status_names_the_option_if_the_inventory_demands_sudo(play: Play, tmp_path: Path) -> None:
    sudo = tmp_path / "sudo"
    sudo.write_text("#!/bin/sh\necho 'sudo: a password is required' >&2\nexit 1\n")
    sudo.chmod(0o755)
    variables = {"ansible_become": True, "ansible_become_exe": str(sudo), "ansible_become_user": "nobody"}
    done = play("status", {"m1": Node("manager", variables=variables)}, listing=STATUS)
    assert "add -e ansible_become=false" in done.text


def test_status_works_without_sudo(play: Play, tmp_path: Path) -> None:
    sudo = tmp_path / "sudo"
    sudo.write_text("#!/bin/sh\necho 'sudo: a password is required' >&2\nexit 1\n")
    sudo.chmod(0o755)
    hosts = {"m1": Node("manager", variables={"ansible_become_exe": str(sudo), "ansible_become_user": "nobody"})}
    done = play("status", hosts, listing=STATUS)
    assert done.returncode == 0, done.output
    assert [call.module for call in done.calls] == ["_status", "_answers"], done.output
    assert "sudo" not in done.text.partition("NODE")[2]
