# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The role site does in a play of the user what the playbook does."""

import json

import pytest

from . import conftest
from .conftest import CHANGED, Node
from .test_own_plays import deployed, entries, in_project, playbook, role  # noqa: F401

SITE = "meshwork.swarm.site"
HOSTS = {"m1": Node("manager"), "w1": Node()}
NOTHING = {"*": {"*": {}}}
RELEASE = {"*": {"*": {}, "services": CHANGED}}
KERNEL = {"*": {"*": {}, "host": CHANGED}}
IMPORT = {"import_role": {"name": SITE}}
INCLUDE = {"include_role": {"name": SITE}}
LATER = {"debug": {"msg": "later on {{ inventory_hostname }}"}}


def own(**keywords):
    return playbook({"hosts": "swarm", **({} if "tasks" in keywords else {"roles": [SITE]}), **keywords})


def test_the_role_runs_the_modules_of_the_playbook_with_the_variables_of_the_play(play, monkeypatch):
    answers = conftest.answers
    monkeypatch.setattr(conftest, "answers", lambda *arguments: {**answers(*arguments), "_lock": {"lock": "held"}})
    variables = {"swarm_services": entries("web"), "services_wait_timeout": 9}
    of_playbook = play("site", HOSTS, **variables)
    done = play(own(vars=variables), HOSTS)
    assert (done.returncode, sorted(done.changes)) == (0, sorted(of_playbook.changes)), done.output
    # the playbook has got its entry with -e, which owns nothing
    options = of_playbook.of("services")["m1"]
    owned = [{**entry, "_defined_by": "entry:file play.yml"} for entry in options["services"]]
    assert done.of("services") == {"m1": {**options, "services": owned}}
    assert deployed(done) == ["web"]
    steps = [call.options["step"] if call.module == "_lock" else call.module for call in done.calls]
    assert steps.index("take") < steps.index("services") < steps.index("release")
    assert done.output.count("Plan for 2 hosts") == done.output.count("Result: ") == 1


@pytest.mark.daily
def test_without_a_change_each_host_runs_two_modules_and_the_play_continues(play):
    done = play(own(post_tasks=[LATER]), HOSTS, plans=NOTHING)
    assert sorted(done.runs) == [(host, module) for host in HOSTS for module in ("_phases", "cluster_info")], done.output
    assert "Nothing to do: 2 hosts" in done.output and "later on m1" in done.output and "later on w1" in done.output


@pytest.mark.parametrize(
    ("tags", "arguments", "expected"),
    [
        ([], "--tags services", ["services"]),
        ([], "--skip-tags services", ["host"]),
        (["swarm"], "--tags swarm", ["host", "services"]),
        (["swarm"], "--tags other", []),
        (["never", "swarm"], "", []),
        ([], "--check", []),
    ],
)
def test_the_command_line_selects_the_work(play, tags, arguments, expected):
    keywords = {
        "roles": [{"role": SITE, "tags": tags}],
        "vars": {"swarm_services": entries("web")},
        "post_tasks": [{**LATER, "tags": "always"}],
    }
    done = play(own(**keywords), HOSTS, *arguments.split(), plans={"*": {**RELEASE["*"], **KERNEL["*"]}})
    assert (done.returncode, sorted({module for _host, module in done.changes})) == (0, expected), done.output
    assert "later on w1" in done.output


@pytest.mark.parametrize(
    ("options", "selected", "expected"),
    [({}, "swarm", []), ({"apply": {"tags": ["swarm"]}}, "swarm", ["host", "services"]), ({}, "services", ["services"])],
)
def test_a_tag_of_an_include_selects_the_work_or_is_refused(play, options, selected, expected):
    name = own(tasks=[{"include_role": {"name": SITE, **options}, "tags": ["swarm", "services"]}], vars={"swarm_services": entries("web")})
    done = play(name, HOSTS, "--tags", selected, plans={"*": {**RELEASE["*"], **KERNEL["*"]}})
    assert (done.returncode, sorted({module for _host, module in done.changes})) == (0 if expected else 2, expected), done.output
    assert ("`apply: {tags: [swarm]}`" in done.text) == (not expected)


@pytest.mark.parametrize(("hosts", "skipping"), [(["m1"], "w1"), (["w1"], "m1"), (["m1", "w1"], "")])
def test_the_reports_of_an_earlier_call_do_not_count(play, hosts, skipping):
    done = play(own(tasks=[INCLUDE, {**INCLUDE, "when": f"inventory_hostname in {hosts}"}]), HOSTS, plans=NOTHING)
    assert (done.returncode, f"its condition is false for {skipping}" in done.text) == ((2, True) if skipping else (0, False)), done.output


def test_only_the_approved_plan_is_applied(play):
    name = own()
    assert play(name, HOSTS, "--check", plans=KERNEL, site_plan_path="plan.json").returncode == 0
    stale = play(name, HOSTS, plans={"*": {**KERNEL["*"], "firewall": CHANGED}}, site_approved_plan="plan.json")
    assert (stale.returncode, stale.changes, "Stale plan" in stale.text) == (2, [], True), stale.output
    assert sorted(play(name, HOSTS, plans=KERNEL, site_approved_plan="plan.json").changes) == [("m1", "host"), ("w1", "host")]


@pytest.mark.parametrize(("plans", "expected"), [(RELEASE, 1), (NOTHING, 0)], ids=["release", "nothing"])
def test_a_change_notifies_a_handler(play, plans, expected):
    hosts = {**HOSTS, "m1": Node("manager", results={"services": {"changed": True}})}
    name = own(tasks=[{**IMPORT, "notify": "warm"}], handlers=[{"name": "warm", "debug": {"msg": "is warm"}}])
    done = play(name, hosts, plans=plans, swarm_services=entries("web"))
    assert (done.returncode, done.output.count("is warm")) == (0, expected), done.output


@pytest.mark.parametrize("failing", [["w1"], ["m1", "w1"]], ids=["one", "all"])
def test_a_rescued_failure_is_no_applied_plan(play, tmp_path, failing):
    hosts = {name: Node(node.role, refusing="host" if name in failing else "") for name, node in HOSTS.items()}
    rescue = [{"debug": {"msg": "rescued: {{ ansible_failed_result.msg }}"}}]
    done = play(own(tasks=[{"block": [IMPORT], "rescue": rescue}]), hosts, plans=KERNEL, site_plan_path="plan.json")
    assert done.output.count("rescued: The host has refused.") == len(failing), done.output
    assert done.output.count("Result: ") == done.output.count("Result: Not complete") == 1, done.output
    assert json.loads((tmp_path / "plan.json").read_text())["outcome"] == "incomplete"


@pytest.mark.parametrize("module", ["cluster_info", "_host_plan"])
def test_a_rescued_failure_before_the_plan_changes_nothing(play, module):
    done = play(own(tasks=[{"block": [IMPORT], "rescue": [LATER]}]), {**HOSTS, "w1": Node(refusing=module)}, plans=KERNEL)
    assert (done.changes, "w1: the run has failed there" in done.text, "later on m1" in done.output) == ([], True, True), done.output


def test_a_block_with_a_rescue_can_succeed(play, tmp_path):
    done = play(own(tasks=[{"block": [IMPORT], "rescue": [{"fail": {}}]}]), HOSTS, plans=KERNEL, site_plan_path="plan.json")
    assert (done.returncode, done.output.count("Result: "), "Not complete" in done.output) == (0, 1, False), done.output
    assert json.loads((tmp_path / "plan.json").read_text())["outcome"] == "applied"


@pytest.mark.parametrize(
    ("keywords", "message"),
    [
        ({"hosts": "w1"}, "the play lacks m1"),
        ({"hosts": "swarm,localhost"}, "in no group of the swarm: localhost"),
        ({"serial": 1}, "does not support `serial`"),
        ({"strategy": "free"}, "Set `strategy: linear`"),
        ({"roles": [{"role": SITE, "when": "inventory_hostname == 'm1'"}]}, "its condition is false for w1"),
        ({"roles": [{"role": SITE, "when": "inventory_hostname == 'w1'"}]}, "its condition is false for m1"),
        ({"tasks": [{**INCLUDE, "when": "inventory_hostname == 'm1'"}]}, "its condition is false for w1"),
        ({"vars": {"swarm_servces": []}}, "Did you mean swarm_services?"),
    ],
)
def test_a_play_that_cannot_have_one_plan_is_refused(play, keywords, message):
    done = play(own(**keywords), HOSTS)
    assert (done.returncode, done.changes, message in done.text) == (2, [], True), done.output


def test_a_mistyped_dry_run_changes_nothing(play):
    done = play(own(), HOSTS, check=True)
    assert (done.returncode, done.changes, "--check" in done.text) == (2, [], True), done.output


def test_a_limit_and_the_variables_of_the_user_stop_no_run(play):
    keywords = {"pre_tasks": [{**LATER, "register": "swarm_secret"}], "roles": [role("other", defaults={"swarm_config": {"a": 1}}), SITE]}
    done = play(own(**keywords), HOSTS, "--limit", "w1", plans=KERNEL)
    assert (done.returncode, done.changes) == (0, [("w1", "host")]), done.output


def test_all_hosts_can_skip_the_role(play):
    done = play(own(roles=[{"role": SITE, "when": False}], post_tasks=[LATER]), HOSTS)
    assert (done.returncode, done.runs, "later on m1" in done.output) == (0, [], True), done.output
