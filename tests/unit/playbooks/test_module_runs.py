# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each module run costs a second or two. A deploy that needs only its manager has few."""

import pytest
import yaml
from fakes.releases import http_server

from . import conftest
from .conftest import CHANGED, Node
from .test_week import LISTING

HOSTS = {"m1": Node("manager"), "m2": Node("manager"), "w1": Node()}
READ_AND_PLAN = [("m1", "cluster_info"), ("m1", "_phases")]
FOUR_RUNS = ["m1"] * 4
WEB = {"service": "web", "swarm_services": [{"name": "web", "image": "web:1"}]}
UNCHANGED = {"*": {"*": {}}}
RELEASE = ["cluster_info", "_host_plan", "_answers", "services", "_answers", "_unlock"]


@pytest.fixture
def shop(tmp_path, monkeypatch):
    """The variables of a stack with two waves. The real action plugin of stacks runs, if this fixture comes before `play`."""
    monkeypatch.setattr(conftest, "STUBBED", ("_images",))
    web = {"image": "web:${TAG}", "depends_on": {"migrate": {"condition": "service_completed_successfully"}}}
    services = {"migrate": {"image": "migrate:${TAG}"}, "web": web}
    (tmp_path / "compose.yml").write_text(yaml.safe_dump({"services": services}))
    return {"name": "shop", "files": [str(tmp_path / "compose.yml")], "env": {"TAG": "2"}}


def plans_with(steps):
    return {"*": {"*": {}, "stack_services": steps, "services": steps}}


def modules(done):
    return [call.module for call in done.calls]


def hosts_of_runs(done):
    return [host for host, _module in done.runs]


STEPS = {"steps": [{**CHANGED["steps"][0], "item": "service shop_web", "call": "", "impact": ""}]}


@pytest.mark.daily
def test_a_stack_takes_four_runs_for_all_its_waves(shop, play):
    done = play("stack", HOSTS, listing=LISTING, plans=plans_with(STEPS), stack="shop", swarm_stacks=[shop])
    assert done.returncode == 0, done.output
    assert modules(done) == ["cluster_info", "_host_plan", "_answers", "services", "services", "_answers", "_unlock"]
    assert hosts_of_runs(done) == FOUR_RUNS


def test_an_unchanged_stack_takes_two_runs(shop, play):
    done = play("stack", HOSTS, listing=LISTING, plans=UNCHANGED, stack="shop", swarm_stacks=[shop])
    assert done.returncode == 0, done.output
    assert done.runs == READ_AND_PLAN


def test_a_variable_of_the_last_deploy_takes_no_further_run(shop, play):
    done = play("stack", HOSTS, listing=LISTING, plans=plans_with(STEPS), stack="shop", swarm_stacks=[{**shop, "keep_env": ["TAG"]}])
    assert done.returncode == 0, done.output
    assert modules(done).count("_host_plan") == 1
    assert done.of("services")["m1"]["services"][0]["image"] == "web:3"
    assert hosts_of_runs(done) == FOUR_RUNS


@pytest.mark.parametrize(("playbook", "variables"), [("service", WEB), ("restart", {"stack": "shop"}), ("rollback", {"stack": "shop"})])
def test_a_change_of_services_takes_four_runs(play, playbook, variables):
    done = play(playbook, HOSTS, listing=LISTING, **variables)
    assert done.returncode == 0, done.output
    assert modules(done) == RELEASE
    assert hosts_of_runs(done) == FOUR_RUNS


def test_a_secret_that_does_not_change_takes_no_run(play):
    services = [{"name": "web", "image": "web:1", "secrets": [{"source": "key"}]}]
    plans = {"*": {"secrets": {"results": {"secrets": [{"name": "key", "object": "key-1"}]}}}}
    done = play("service", HOSTS, plans=plans, service="web", swarm_services=services, swarm_secrets=[{"name": "key", "content": "abc"}])
    assert done.returncode == 0, done.output
    assert hosts_of_runs(done) == FOUR_RUNS


ROTATED = {"name": "key", "object": "key-3", "old_objects": ["key"]}
WITH_CONTENTS = {
    "plans": {"*": {"secrets": {**CHANGED, "results": {"secrets": [ROTATED]}}}},
    "service": "web",
    "swarm_services": [
        {"name": "web", "image": "web:1", "secrets": [{"source": "key"}], "configs": [{"source": "page"}], "on_failure": "rollback_all"}
    ],
    "swarm_secrets": [{"name": "key", "content": "hunter2", "keep_previous": False}],
    "swarm_configs": [{"name": "page", "content": "welcome"}],
}


def answer_with(monkeypatch, **results):
    answers = conftest.answers
    monkeypatch.setattr(conftest, "answers", lambda *arguments: {**answers(*arguments), **results})


def test_changed_secrets_and_configs_go_with_the_services_and_their_old_objects_follow(play, monkeypatch, tmp_path):
    answer_with(monkeypatch, secrets={"changed": True, "secrets": [ROTATED]})
    message = "{{ services_secrets_result.secrets[0].object }} {{ services_secrets_result.changed }} {{ services_configs_result.changed }}"
    reading = {"hosts": "m1", "gather_facts": False, "tasks": [{"debug": {"msg": message}}]}
    (tmp_path / "own.yml").write_text(yaml.safe_dump([{"import_playbook": "meshwork.swarm.service"}, reading]))
    done = play(str(tmp_path / "own.yml"), HOSTS, "-vv", "--diff", **WITH_CONTENTS)
    assert done.returncode == 0, done.output
    assert modules(done)[3:] == ["secrets", "configs", "services", "secrets", "_answers", "_unlock"]
    assert done.of("secrets")["m1"]["secrets"] == [{"name": "key", "state": "present", "keep_previous": False}]
    assert hosts_of_runs(done) == [*FOUR_RUNS, "m1"]
    assert "key-3 True False" in done.output
    assert "hunter2" not in done.output


def test_no_service_changes_after_a_secret_has_failed(play):
    done = play("service", {"m1": Node("manager", refusing="secrets")}, **WITH_CONTENTS)
    assert done.returncode == 2, done.output
    assert "The host has refused." in done.text
    assert modules(done)[3:] == ["secrets", "_unlock"]


def test_a_failed_release_is_rolled_back_and_keeps_the_old_objects(play, monkeypatch):
    answer_with(monkeypatch, services={"failed": True, "msg": "Timed out.", "_release": {"updated": ["web"], "failed": ["web"]}})
    done = play("service", HOSTS, **WITH_CONTENTS)
    assert done.returncode == 2, done.output
    assert modules(done)[3:] == ["secrets", "configs", "services", "services", "_unlock"]
    assert done.of("services")["m1"]["_roll_back"] == ["web"]


def test_an_old_object_that_cannot_be_removed_rolls_nothing_back(play, monkeypatch):
    answer_with(monkeypatch, services={"changed": True, "_release": {"updated": ["web"]}})
    plans = {"*": {"secrets": {"results": {"secrets": [ROTATED]}}}}
    done = play("service", {"m1": Node("manager", refusing="secrets")}, **{**WITH_CONTENTS, "plans": plans})
    assert done.returncode == 2, done.output
    assert "The host has refused." in done.text
    assert modules(done)[3:] == ["configs", "services", "secrets", "_unlock"]


@pytest.mark.parametrize("shell", ["4", ""], ids=["new value", "value of the last deploy"])
def test_the_runs_of_a_stack_with_a_url_and_keep_env(shop, play, monkeypatch, shell):
    monkeypatch.setenv("TAG", shell)
    stack = {"stack": "shop", "swarm_stacks": [{**shop, "keep_env": ["TAG"]}]}
    with http_server() as server:
        server.status = lambda: 200
        check = {"url": f"http://127.0.0.1:{server.server_port}/", "stack": "shop"}
        done = play("stack", HOSTS, listing=LISTING, plans=plans_with(STEPS), swarm_checks=[check], **stack)
    assert done.returncode == 0, done.output
    assert hosts_of_runs(done) == FOUR_RUNS


def test_the_checks_of_an_unchanged_service_go_with_its_plan(play, monkeypatch):
    passed = {"name": "check web:80/", "service": "web", "node": "m1", "state": "passed"}
    checked = {"failed": False, "check_results": {"answers": [passed], "remote_checks": [], "fingerprints": {"web": "1"}}}
    answer_with(monkeypatch, _answers=checked)
    done = play("service", HOSTS, plans=UNCHANGED, swarm_checks=[{"service": "web", "port": 80}], **WEB)
    assert done.returncode == 0, done.output
    assert modules(done) == ["cluster_info", "_host_plan", "_answers"]
    assert done.runs == READ_AND_PLAN


def test_a_release_is_verified_only_after_the_controller_has_asked_its_urls(play):
    with http_server() as server:
        server.status = lambda: 200
        done = play("service", HOSTS, swarm_checks=[{"url": f"http://127.0.0.1:{server.server_port}/"}], **WEB)
    assert done.returncode == 0, done.output
    assert modules(done) == RELEASE
    assert hosts_of_runs(done) == FOUR_RUNS


def test_check_mode_takes_two_runs_and_sends_no_check(play):
    done = play("service", HOSTS, "--check", **WEB)
    assert modules(done) == ["cluster_info", "_host_plan"], done.output
    assert done.runs == READ_AND_PLAN


def test_a_deploy_that_needs_other_hosts_takes_no_lock_before_it_has_read_them(shop, play):
    done = play("stack", HOSTS, plans=UNCHANGED, stack="shop", swarm_stacks=[shop])
    assert modules(done)[:3] == ["cluster_info"] * 3, done.output


def test_the_verbosity_does_not_change_the_runs(play):
    done = play("service", HOSTS, "-vvv", **WEB)
    assert (modules(done), hosts_of_runs(done)) == (RELEASE, FOUR_RUNS), done.output
