# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbooks stack, service and site deploy on one live manager."""

import json
from pathlib import Path

import pytest
import yaml

from .conftest import CHECKOUT, Node, Play

HOSTS = {"m1": Node("manager", up=False), "m2": Node("manager"), "w1": Node()}
FILE = Path(__file__).resolve().parents[2] / "integration" / "stacks" / "minimal.yml"
SHOP = {"name": "shop", "files": [str(FILE)], "env": {"TAG": "1.2"}, "on_failure": "rollback"}
BROKEN = {"name": "blog", "files": ["{{ undefined }}"], "prun": True}
DEPLOYED = {"networks": [{"name": "shop_default"}]}


@pytest.mark.daily
def test_one_entry_is_deployed_and_only_one_live_manager_runs_modules(play: Play, tmp_path: Path) -> None:
    others = {"swarm_services": [{"name": "web", "replicas": "many"}], "services_exclusive": True, "swarm_netwroks": []}
    done = play("stack", HOSTS, listing=DEPLOYED, stack="shop", swarm_stacks=[BROKEN, SHOP], site_plan_path="plan.json", **others)
    assert [(call.host, call.module) for call in done.calls] == [
        ("m2", "cluster_info"),
        ("m2", "_host_plan"),
        ("m2", "_answers"),
        ("m2", "stacks"),
        ("m2", "_answers"),
        ("m2", "_unlock"),
    ], done.output
    assert (done.returncode, done.of("stacks")["m2"]["stacks"]) == (0, [SHOP])
    assert [*done.of("stacks")["m2"]["_plans"]] == [entry["name"] for entry in done.of("_host_plan")["m2"]["plans"]]
    assert "Plan for stack shop:" in done.text
    plan = json.loads((tmp_path / "plan.json").read_text())
    assert (plan["status"], plan["outcome"], plan["unplanned"]) == ("changes", "applied", [])


def test_a_file_with_a_new_network_is_compared_with_the_hosts_that_answer(play: Play) -> None:
    hosts = {**HOSTS, "w2": Node(up=False)}
    done = play("stack", hosts, stack="shop", file=f"{FILE},{FILE}", stack_options={"prune": True})
    assert (done.returncode, done.changes, sorted(done.of("cluster_info"))) == (0, [("m2", "stacks")], ["m2", "w1"]), done.output
    assert done.of("stacks")["m2"]["stacks"] == [{"name": "shop", "files": [str(FILE)] * 2, "prune": True}]
    assert "m1, w2: these hosts did not answer" in done.text


def test_a_service_is_deployed_also_if_the_limit_excludes_the_managers(play: Play) -> None:
    services = [{"name": name, "image": "web:1"} for name in ("web", "api")]
    done = play("service", HOSTS, "--limit", "w1", service="api", swarm_services=services, services_exclusive=True, swarm_stacks=[BROKEN])
    assert (done.returncode, done.changes) == (0, [("m2", "services")]), done.output
    options = done.of("services")["m2"]
    assert ([entry["name"] for entry in options["services"]], options["exclusive"]) == (["api"], False)


def test_a_deploy_that_skips_the_backups_does_not_ask_for_a_restore(play: Play) -> None:
    backups = [{"name": "night", "service": "db", "restore_on_create": True}]
    variables = {"swarm_services": [{"name": "db", "image": "db:1"}], "swarm_backups": backups}
    done = play("service", HOSTS, "--skip-tags", "volume_backups", service="db", **variables)
    assert (done.returncode, done.changes) == (0, [("m2", "services")]), done.output
    assert [backup["needs_site"] for backup in done.of("services")["m2"]["_backups"]] == [False]


def test_without_a_live_manager_nothing_is_deployed(play: Play) -> None:
    done = play("stack", {**HOSTS, "m2": Node("manager", leader=False)}, stack="shop", swarm_stacks=[SHOP])
    assert (done.returncode, done.changes) == (2, []), done.output
    assert "m2 (The swarm does not have a leader)" in done.text


def test_a_service_that_does_not_run_and_does_not_change_is_waited_for_last(play: Play) -> None:
    services = [{"name": name, "image": "web:1"} for name in ("flaky", "web")]
    steps = [{"action": "update", "item": "service web", "description": "update service web"}]
    waiting = {"steps": steps, "pending": ["service flaky: 0 of 1 tasks running"], "awaited": ["flaky"]}
    variables = {"swarm_services": services, "swarm_stacks": [SHOP]}
    done = play("site", {"m1": Node("manager")}, "--tags", "services,stacks", plans={"*": {"services": waiting}}, **variables)
    assert done.changes == [("m1", "services"), ("m1", "stacks"), ("m1", "services")], done.output
    first, last = (call.options for call in done.calls if call.module == "services")
    assert (first["_only_changed"], [entry["name"] for entry in last["services"]], "_only_changed" in last) == (True, ["flaky"], False)
    assert last["_changed_earlier"] == ["web"]
    # the services have changed since the plan
    assert "_plans" not in done.of("stacks")["m1"]
    assert "wait: service flaky: 0 of 1 tasks running" in done.text


def test_site_deploys_the_stacks_only_if_their_plan_has_changes(play: Play) -> None:
    hosts = {"m1": Node("manager"), "w1": Node()}
    stacks = [{"name": "shop", "files": [str(FILE)]}]
    assert play("site", hosts, "--tags", "stacks", swarm_stacks=stacks).changes == [("m1", "stacks")]
    converged = play("site", hosts, "--tags", "stacks", plans={"*": {"*": {}}}, swarm_stacks=stacks)
    assert (converged.returncode, converged.changes) == (0, []), converged.output


@pytest.mark.daily
def test_the_first_manager_plans_in_one_task_and_a_failed_deploy_releases_its_lock(play: Play) -> None:
    hosts = {"w1": Node(), "m1": Node("manager", refusing="stacks"), "m2": Node("manager")}
    groups = {"swarm_workers": ["w1"], "swarm_managers": ["m1", "m2"]}
    done = play("stack", hosts, groups=groups, listing=DEPLOYED, stack="shop", swarm_stacks=[SHOP])
    assert (done.returncode, done.changes, done.calls[-1].module) == (2, [("m1", "stacks")], "_unlock"), done.output
    assert {call.host for call in done.calls} == {"m1"}
    assert "Compare the hosts" not in done.output


def test_a_user_without_sudo_learns_how_to_deploy(play: Play, tmp_path: Path) -> None:
    sudo = tmp_path / "sudo"
    sudo.write_text("#!/bin/sh\necho 'sudo: a password is required' >&2\nexit 1\n")
    sudo.chmod(0o755)
    hosts = {"m1": Node("manager", variables={"ansible_become_exe": str(sudo), "ansible_become_user": "nobody"})}
    variables = {"listing": DEPLOYED, "stack": "shop", "swarm_stacks": [SHOP]}
    refused = play("stack", hosts, ansible_become=True, **variables)
    assert (refused.returncode, refused.calls) == (2, []), refused.output
    assert "can deploy without sudo: add -e ansible_become=false" in refused.text
    assert "Start one" not in refused.text
    assert play("stack", hosts, ansible_become=False, **variables).changes == [("m1", "stacks")]


def test_a_failed_operation_releases_its_hosts_and_still_fails(play: Play) -> None:
    done = play("reboot", {"m1": Node("manager", refusing="nodes"), "w1": Node()}, "--limit", "w1")
    assert done.returncode == 2, done.output
    assert "(item=m1)" in done.output.partition("TASK [Release the locks]")[2], done.output


@pytest.mark.parametrize("path", sorted(CHECKOUT.glob("playbooks/*.yml")), ids=lambda path: path.stem)
def test_each_playbook_that_changes_something_releases_its_locks(path: Path) -> None:
    # the tasks of site are those of its role
    listed = yaml.safe_load((CHECKOUT / "roles/site/tasks/main.yml" if path.stem == "site" else path).read_text())[-1]
    tasks = [task for task in listed.get("tasks", listed.get("block", [])) if "meshwork.swarm._show" not in task]
    releases = tasks and "tasks/unlock.yml" in str(tasks[-1].get("always"))
    assert releases or path.stem in (
        "adopt",
        "backup_volume",
        "doctor",
        "exec",
        "list_snapshots",
        "preflight",
        "report",
        "status",
        "trace",
        "validate",
        "verify",
    )
