# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The contract with CI, from the plans of the real modules on a simulated Engine."""

import copy
import hashlib
import importlib
import json
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine import client
from ansible_collections.meshwork.swarm.plugins.module_utils._site import read, read_digests, read_plans
from ansible_collections.meshwork.swarm.plugins.module_utils._site.apply_plans import with_unlisted
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.combined import Change, SitePlan, plan_site
from ansible_collections.meshwork.swarm.plugins.plugin_utils._review import gates as review
from ansible_collections.meshwork.swarm.plugins.plugin_utils._review.approval import parse_plan
from ansible_collections.meshwork.swarm.plugins.plugin_utils._review.gates import (
    Gate,
    Review,
    compared_kinds,
    judge,
    read_review,
    write_plan,
)
from ansible_collections.meshwork.swarm.plugins.plugin_utils._review.markdown import markdown
from ansible_collections.meshwork.swarm.plugins.plugin_utils._review.table import render
from fakes.engine import FakeEngine
from fakes.module import INTERFACES, Runner, simulate_host
from fakes.site import report, run_of

UTILITIES = "ansible_collections.meshwork.swarm.plugins.module_utils."
WEB = {"name": "web", "image": "registry.example/web:1", "env": {"PASSWORD": "hunter1"}}
OPTIONS: dict[str, Any] = {
    "networks": {"networks": [{"name": "back", "driver_opts": {"token": "hunter2"}}]},
    "secrets": {"secrets": [{"name": "key", "content": "hunter3"}]},
    "configs": {"configs": [{"name": "conf", "content": "hunter4"}]},
    "services": {
        "services": [
            {**WEB, "env": {"PASSWORD": "hunter5"}},
            {"name": "api", "image": "api:1", "env": {"TOKEN": "hunter6"}, "command": ["serve7"]},
        ],
    },
}
SCALE = {"services": {"services": [{**WEB, "replicas": 2}]}}
Planner = Callable[[dict[str, Any]], SitePlan]


def entries(options: dict[str, Any]) -> list[dict[str, Any]]:
    return [{"name": name, "module": name, "options": each} for name, each in options.items()]


@pytest.fixture
def engine(run_module: Runner, monkeypatch: pytest.MonkeyPatch) -> FakeEngine:
    """A manager with the service web."""
    manager = FakeEngine()
    run_module("cluster", manager, {})
    assert run_module("services", manager, {"services": [WEB]})["changed"]
    simulate_host(monkeypatch, importlib.import_module(UTILITIES + "_operations.network_replacement.apply"), INTERFACES)
    monkeypatch.setattr(client, "Engine", lambda _host, _timeout: manager)
    return manager


@pytest.fixture
def plan(engine: FakeEngine) -> Planner:
    def planned(options: dict[str, Any]) -> SitePlan:
        found = plan_site({"m1": read.plan_modules(entries(options))})
        assert not found.problems
        return found

    return planned


def verdict(approved: SitePlan | dict[str, Any], new: SitePlan) -> Gate:
    text = json.dumps(approved.shown() if isinstance(approved, SitePlan) else approved)
    return judge(Review(approved_path="plan.json", approved=parse_plan(text, "plan.json")), new)


def test_the_same_plan_is_approved_in_any_order_and_despite_new_salts(plan: Planner) -> None:
    first, second = plan(OPTIONS), plan(OPTIONS)
    assert len(first.changes) == 5
    assert verdict(first, replace(second, changes=second.changes[::-1])) == Gate(note="The plan equals plan.json.")


@pytest.mark.parametrize(
    ("value", "change"),
    [
        ("hunter2", "network back"),
        ("hunter3", "secret key"),
        ("hunter4", "config conf"),
        ("hunter5", "service web"),
        ("hunter6", "service api"),
        ("serve7", "service api"),
    ],
)
def test_a_value_that_the_plan_does_not_show_makes_it_stale(plan: Planner, value: str, change: str) -> None:
    approved, new = plan(OPTIONS), plan(json.loads(json.dumps(OPTIONS).replace(value, "other")))
    assert approved.changes == new.changes
    found = verdict(approved, new)
    _first, line = found.refusal.splitlines()
    assert (found.status, "with other values" in line, change in line) == ("stale", True, True)


def test_another_password_of_a_registry_keeps_the_plan_valid(plan: Planner) -> None:
    def planned(password: str) -> SitePlan:
        return plan(
            {"services": {**SCALE["services"], "registries": [{"server": "registry.example", "username": "ci", "password": password}]}}
        )

    approved = planned("one")
    assert [verdict(approved, planned(password)).status for password in ("one", "two")] == ["", ""]


def test_a_hidden_value_that_was_changed_by_hand_makes_the_plan_stale(plan: Planner, engine: FakeEngine, run_module: Runner) -> None:
    options = {"services": {"services": [{**WEB, "env": {"PASSWORD": "new"}}]}}
    approved = plan(options)
    run_module("services", engine, {"services": [{**WEB, "env": {"PASSWORD": "emergency"}}]})
    assert (
        "with other values, which can be hidden ones: update service web: env (PASSWORD changed)"
        in verdict(approved, plan(options)).refusal
    )


def test_the_inventory_is_not_enough_to_compute_a_digest(plan: Planner, monkeypatch: pytest.MonkeyPatch, engine: FakeEngine) -> None:
    first = plan(OPTIONS)
    token = engine.get("/swarm")["JoinTokens"]["Manager"]
    assert read_digests._read_key(engine) == token.encode()
    assert [word for word in ("hunter", token) if word in json.dumps(first.shown()) + markdown(first)] == []
    monkeypatch.setattr(read_digests, "_read_key", lambda _engine: b"another swarm")
    assert not {change.digest for change in first.changes} & {change.digest for change in plan(OPTIONS).changes}


@pytest.mark.parametrize(("content", "key"), [("a" * 32 + "\n", b"a" * 32), ("uninitialized\n", b""), (None, b"")])
def test_other_hosts_use_their_machine_id(content: str | None, key: bytes, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(read_digests, "MACHINE_ID", tmp_path / "machine-id")
    if content:
        (tmp_path / "machine-id").write_text(content)
    assert read_digests._read_key(read_plans.NoEngine()) == key


def test_hidden_values_are_not_approved_without_a_key(plan: Planner, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(read_digests, "_read_key", lambda _engine: b"")
    assert "a plan has no digest of them: create secret key" in verdict(plan(OPTIONS), plan(OPTIONS)).refusal


def released(plan: SitePlan, version: dict[str, int]) -> dict[str, Any]:
    """The plan as the releases up to 1.1.0 have written it."""
    changes = [{name: value for name, value in change.items() if name != "digest"} for change in plan.shown()["changes"]]
    return {**version, "changes": changes, "problems": [], "warnings": [], "roles": plan.roles}


@pytest.mark.parametrize("version", [{}, {"format_version": 1}])
def test_a_plan_without_digests_opens_and_needs_a_new_review(plan: Planner, version: dict[str, int]) -> None:
    found = verdict(released(plan(SCALE), version), plan(SCALE))
    assert (found.status, "update service web" in found.refusal) == ("stale", True)


def test_a_plan_without_its_rollback_is_stale(plan: Planner) -> None:
    approved = plan({"services": {"services": [{**WEB, "replicas": 2, "on_failure": "rollback"}]}})
    assert "options: on_failure=rollback" in markdown(approved)
    found = verdict(approved, plan(SCALE))
    assert (found.status, "approved with on_failure=rollback, but planned with the default options" in found.refusal) == ("stale", True)


def test_the_variables_of_a_role_are_part_of_its_changes(plan: Planner, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(review, "whole_plan", lambda _run: replace(plan(SCALE), changes=(*plan(SCALE).changes, RESTART)))

    def reviewed(**variables: Any) -> SitePlan:
        return review.reviewed_plan(run_of({"m1": {}, "w1": {}, "w2": {}}, common=variables))

    assert not verdict(reviewed(), reviewed(services_wait_timeout="300", networks_wait_timeout=5)).refusal
    assert "planned with services_wait_timeout=5: update service web" in verdict(reviewed(), reviewed(services_wait_timeout=5)).refusal
    assert "engine_allow_interruption=true: restart Docker" in verdict(reviewed(), reviewed(engine_allow_interruption=True)).refusal


def test_a_plan_of_1_2_1_opens_and_needs_a_new_review(plan: Planner) -> None:
    def labeled(value: str) -> SitePlan:
        return plan({"services": {"services": [{**WEB, "labels": {"x": value}, "on_failure": "rollback"}]}})

    (change,) = labeled("1").shown()["changes"]
    change = {name: change[name] for name in ("role", "where", "action", "call", "digest")}
    change["description"] = "update service web: labels from {} to {'x': '1'}"
    stored = {"format_version": 1, "status": "changes", "changes": [change], "problems": [], "unplanned": []}
    assert verdict(stored, labeled("1")).status == "stale"
    assert verdict(stored, labeled("2")).status == "stale"


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "utf-16-be", "utf-32"])
def test_a_plan_can_be_saved_by_any_editor(encoding: str, tmp_path: Path) -> None:
    text = json.dumps(site(RESTART).shown(), indent=2).replace("\n", "\r\n")
    (tmp_path / "saved.json").write_bytes(text.encode(encoding))
    assert not judge(read_review(run_of({"m1": {"site_approved_plan": str(tmp_path / "saved.json")}}), ""), site(RESTART)).refusal


def test_the_difference_names_the_changes_of_each_plan(plan: Planner) -> None:
    other = copy.deepcopy(SCALE)
    other["services"]["services"][0]["replicas"] = 3
    first, old, new = verdict(plan(SCALE), plan(other)).refusal.splitlines()
    assert first == "Stale plan: the new plan differs from plan.json. Nothing was changed. Review a new plan."
    assert old.startswith("  - only in the approved plan: update service web: replicas from 1 to 2")
    assert new.startswith("  - only in the new plan: update service web: replicas from 1 to 3")


def site(*changes: Change, **fields: Any) -> SitePlan:
    return replace(SitePlan(changes, (), (), 3), **fields)


RESTART = Change("engine", ("w1", "w2"), "restart", "restart Docker")


def test_the_hosts_of_a_change_count_but_not_their_order_or_a_wait() -> None:
    waiting = site(replace(RESTART, where=("w2", "w1")), Change("services", ("swarm",), "wait", "wait: web: 1 of 3 tasks running"))
    assert not verdict(site(RESTART), waiting).refusal
    assert verdict(site(RESTART), site(replace(RESTART, where=("w1",)))).status == "stale"
    assert "w3 is unreachable or has failed" in verdict(site(RESTART), site(RESTART, unplanned=("w3",))).refusal
    assert verdict(site(RESTART), site(RESTART, assumed=True)).status == "error"


def test_the_digest_of_a_change_covers_all_its_hosts() -> None:
    def planned(*digests: str) -> str:
        step = {"action": "write", "description": "write daemon.json"}
        empty = {"problems": [], "warnings": [], "pending": [], "results": {}}
        hosts = {each: {"engine": {**empty, "steps": [step], "_digests": [{"digest": each, "hidden": True}]}} for each in digests}
        return plan_site(hosts).changes[0].digest

    assert planned("a", "b") == planned("b", "a") == hashlib.sha256(b"a b").hexdigest()
    assert planned("a", "") == ""


@pytest.mark.parametrize(
    ("plan", "status", "refusal"),
    [
        (site(), "unchanged", ""),
        (site(RESTART), "changes", "Drift"),
        (site(RESTART, unplanned=("w3",)), "error", "w3"),
        (site(unplanned=("w3",)), "error", "w3"),
    ],
)
def test_drift_is_not_an_error(plan: SitePlan, status: str, refusal: str) -> None:
    assert (plan.shown()["status"], judge(Review(fail_on_changes=True), plan).refusal.partition(":")[0]) == (status, refusal)
    assert judge(Review(), plan) == Gate()


@pytest.mark.parametrize(
    ("variables", "content", "message"),
    [
        ({"site_aproved_plan": "a.json"}, "", "site_aproved_plan: unknown variable. Did you mean site_approved_plan?"),
        ({"site_fail_on_change": True}, "", "Did you mean site_fail_on_changes?"),
        ({"site_fail_on_changes": "ture"}, "", "site_fail_on_changes"),
        ({"site_approved_plan": ""}, "", "site_approved_plan is empty"),
        ({"site_approved_plan": None}, "", "site_approved_plan"),
        ({"site_approved_plan": "./new.json"}, "", "the new plan would overwrite ./new.json"),
        ({"site_approved_plan": "b.json"}, "", "cannot read b.json: No such file or directory"),
        *(({"site_approved_plan": "a.json"}, text, "not a plan of site") for text in ("", "### Plan", "[]", "{}", '{"changes": [{}]}')),
        ({"site_approved_plan": "a.json"}, '{"changes": [], "problems": ["x"]}', "this plan has problems"),
        ({"site_approved_plan": "a.json"}, '{"format_version": 2}', "Upgrade the collection"),
    ],
)
def test_a_guard_that_cannot_work_stops_the_run(
    variables: dict[str, Any], content: str, message: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    (tmp_path / "a.json").write_text(content)
    with pytest.raises(SwarmError) as refused:
        read_review(run_of({"m1": variables}), "new.json")
    assert message in str(refused.value)


def test_a_file_that_cannot_be_written_stops_the_run(tmp_path: Path) -> None:
    with pytest.raises(SwarmError, match=r"Cannot write the plan to .*missing/plan\.json: No such file or directory\."):
        write_plan(Review(str(tmp_path / "missing" / "plan.json")), site(), [])


def test_false_on_the_command_line_is_false() -> None:
    assert read_review(run_of({"m1": {"site_fail_on_changes": "false"}}), "") == Review()


def test_objects_without_an_entry_are_listed(engine: FakeEngine, run_module: Runner) -> None:
    run_module("networks", engine, {"networks": [{"name": "back"}, {"name": "old"}]})
    for content in ("one", "two"):
        run_module("secrets", engine, {"secrets": [{"name": "key", "content": content}]})

    def unlisted(**options: Any) -> list[str]:
        found = with_unlisted(read.plan_modules(entries(options)), entries(options), ["networks", "services", "secrets", "configs"])
        return sorted({f"{each['kind']} {each['name']}" for each in found["_unlisted"]})

    assert unlisted(networks={"networks": [{"name": "back"}]}) == ["network old", "secret key", "service web"]
    removing = {"networks": [{"name": "back"}], "exclusive": True}
    assert unlisted(networks=removing, secrets={"secrets": [{"name": "key"}]}, services={"services": [WEB]}) == []


def test_a_container_has_a_digest_and_is_listed_after_its_entry_is_deleted(plan: Planner, engine: FakeEngine, run_module: Runner) -> None:
    def options(password: str) -> dict[str, Any]:
        return {"containers": {"containers": [{"name": "db", "image": "db:1", "env": {"PASSWORD": password}}]}}

    assert not verdict(plan(options("one")), plan(options("one"))).refusal
    assert "hidden ones: create container db" in verdict(plan(options("one")), plan(options("two"))).refusal
    assert run_module("containers", engine, options("one")["containers"])["changed"]
    assert with_unlisted({}, entries(options("one")), ["containers"])["_unlisted"] == []
    assert with_unlisted({}, [], ["containers"])["_unlisted"] == [
        {"kind": "container", "name": "db", "object": "db", "stack": "", "team": "", "is_ours": True, "owners": []}
    ]


def test_a_stack_without_an_entry_stands_for_its_objects(monkeypatch: pytest.MonkeyPatch) -> None:
    def found(*objects: tuple[str, str, str]) -> dict[str, Any]:
        return {
            "site_host_plan": {
                "_unlisted": [{"kind": kind, "name": name, "stack": stack, "team": "", "is_ours": False} for kind, name, stack in objects]
            }
        }

    swarm = found(("service", "blog_db", "blog"), ("network", "blog_default", "blog"), ("service", "shop_old", "shop"))
    hosts = {"m1": {**swarm, "swarm_stacks": [{"name": "shop", "files": ["shop.yml"]}]}, "w1": found(("container", "db", ""))}
    monkeypatch.setattr(review, "whole_plan", lambda _run: site())
    line = "In the swarm, but not in the inventory: stack blog; service shop_old; container db on w1."
    assert render(review.reviewed_plan(run_of(hosts)))[0][0] == line


def test_tags_that_skip_entries_do_not_make_them_unlisted() -> None:
    hosts = {"m1": {"live_manager_info": report(1, "manager")}, "w1": {}}
    assert compared_kinds(run_of(hosts)) == ["networks", "services", "secrets", "configs", "containers"]
    assert compared_kinds(run_of(hosts, skipped_tags=["services", "containers"])) == ["networks", "services"]
    assert (compared_kinds(run_of(hosts, tags=["services"])), compared_kinds(run_of(hosts, "w1"))) == ([], ["containers"])


def test_the_objects_of_other_tools_are_one_line_and_no_drift() -> None:
    unlisted = [*({"kind": "service", "name": f"s{number}"} for number in range(12)), {"kind": "stack", "name": "shop"}]
    plan = site(unlisted=tuple(unlisted))
    names = "stack shop; services s0, s1, s2, s3, s4, s5, s6, s7, s8, s9 and 2 more"
    assert (render(plan)[0][0], plan.status) == (f"In the swarm, but not in the inventory: {names}.", "unchanged")


def test_markdown_has_the_text_of_hosts_only_in_code_blocks() -> None:
    label = Change("services", ("swarm",), "create", "create service a: ```\n/merge\n@all <b>", "restarts 2 tasks")
    diff = {"before": "A: (hidden)\n", "after": "A: (hidden, changed)\n", "after_header": "swarm: service web"}
    text = markdown(site(RESTART, label, warnings=("late",)), [diff])
    assert text.startswith(
        "### Plan for 3 hosts: 1 to create, 1 to change, 0 to remove.\n\n"
        "````diff\n# engine\n! w1, w2: restart Docker\n# services\n+ swarm: create service a: ``` /merge @all <b>\n"
        "    impact: restarts 2 tasks\n````\n\n**Warnings**\n\n```text\nlate\n```\n"
    )
    assert "```diff\n# swarm: service web\n-A: (hidden)\n+A: (hidden, changed)\n```" in text


def test_markdown_fits_into_a_comment_and_says_what_it_omits() -> None:
    text = markdown(site(*(replace(RESTART, description=f"update service {number:0200}") for number in range(1000))))
    assert len(text) < 65_536 and "more lines do not fit here" in text
