# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_phases` does the jobs of a deploy in one run, on a simulated Engine with a real HTTP server."""

from dataclasses import asdict

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core import apply_lock
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import NoLeader
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine import plain
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.lock import NAME as LOCK
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.swarm import read_info
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.check_results import CheckRequest
from ansible_collections.meshwork.swarm.plugins.module_utils._site import apply_inner, apply_queue
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.stacks_role.one_manager import Needs
from fakes.module import run_in_phases
from fakes.releases import CheckedStack, http_server

RUN = {"id": "ci/1", "user": "job@ci", "command": "stack shop", "playbook": True, "deploy": {"claims": ["stack shop"], "seconds": 300}}
BASELINE = {"request": asdict(CheckRequest(ports=False, deployed=["shop_web"])), "without_steps": True}


@pytest.fixture
def shop(run_module, tmp_path, monkeypatch):
    monkeypatch.setattr(apply_lock, "FILE", str(tmp_path / "lock"))
    monkeypatch.setattr(plain, "_listens", lambda *_arguments: False)
    monkeypatch.setattr(read_info, "read_listeners", lambda: {"programs": {}, "ssh": [], "loopback": []})
    with http_server() as server:
        stack = CheckedStack(run_module, server, tmp_path)
        assert not stack.deploy("1")["failed"]
        yield stack


def web(tag, **options):
    entry = {"name": "shop_web", "stack": "shop", "image": f"web:{tag}", "check_image": False, "on_failure": "rollback"}
    return {"services": [entry], "wait_timeout": 30, **options}


def read(shop):
    return run_in_phases(shop.run_module, shop.engine, "cluster_info", {"gather": ["networks", "nodes", "services", "_ports"]})


def plan(shop, options):
    plans = [{"name": "services", "module": "services", "options": options}]
    return run_in_phases(shop.run_module, shop.engine, "_host_plan", {"plans": plans, "baseline": BASELINE, "_run": RUN})


def release(shop, *modules):
    """Plan the release of the tag 2, and run these modules before the comparison."""
    baseline = plan(shop, web(2))["baseline"]["check_results"]
    comparison = ("_answers", {"request": {"ports": False, "before": baseline, "seconds": 1, "verifies": ["shop_web"]}})
    runs = [(name, {**options, "_run": RUN}) for name, options in modules]
    listed = [{"name": name, "options": options} for name, options in (*runs, comparison, ("_unlock", {"_run": RUN}))]
    return shop.run_module("_phases", shop.engine, {"modules": listed})


def test_one_run_plans_locks_and_takes_the_baseline(shop):
    planned = plan(shop, web(2))
    assert [step["item"] for step in planned["plans"]["services"]["steps"]] == ["service shop_web"]
    assert [answer["state"] for answer in planned["baseline"]["check_results"]["answers"]] == ["passed"]
    assert shop.configs() == (LOCK,)
    assert shop.running() == {"web": "1"}


@pytest.mark.parametrize("needs", [Needs(networks=["new"]), Needs(nodes=2), Needs(ports={"1/tcp": "ingress"})], ids=str)
def test_the_report_of_the_manager_shows_that_other_hosts_are_needed_and_takes_no_lock(shop, needs):
    report = read(shop)
    assert needs.unmet(report)
    assert not Needs(networks=["shop_default"], nodes=1).unmet(report)
    assert shop.configs() == ()


def test_one_run_updates_verifies_and_unlocks(shop):
    result = release(shop, ("services", web(2, _noted=[])))
    assert result["outcomes"][0]["_release"]["unverified"] == ["shop_web"]
    assert result["outcomes"][-1]["unlocked"]
    assert shop.running() == {"web": "2"}
    assert shop.configs() == ()


def test_no_module_runs_after_a_failure_and_the_lock_stays_for_the_rescue(shop):
    result = release(shop, ("services", web("crash")), ("services", web(2)))
    assert [outcome["failed"] for outcome in result["outcomes"]] == [True]
    assert LOCK in shop.configs()


def test_a_check_that_fails_keeps_the_record_and_the_lock(shop):
    result = release(shop, ("services", web("bad", _noted=[], _skip_checks=True)))
    assert not result["outcomes"][-1]["check_results"]["verified"]
    assert len(shop.configs()) == 2


def test_the_run_ends_for_progress_before_the_next_module(shop):
    result = release(shop, ("services", web("stuck", _progress={"pause": 1})), ("services", web(2)))
    (outcome,) = result["outcomes"]
    assert "until" in outcome["progress"]
    assert LOCK in shop.configs()


def test_an_election_at_the_release_of_the_locks_repeats_no_step(shop, monkeypatch):
    def without_leader(_engine, _run):
        raise NoLeader("unlock", 503, "The swarm does not have a leader")

    monkeypatch.setattr(apply_queue, "unlock", without_leader)
    result = release(shop, ("services", {"services": [{"name": "shop_web", "stack": "shop", "force": True}]}))
    assert not result["outcomes"][-1]["unlocked"]
    assert shop.document()["Spec"]["TaskTemplate"]["ForceUpdate"] == 1


def test_a_password_in_the_name_of_a_service_leaves_its_release_whole(shop, monkeypatch):
    masked_by_ansible = set()
    monkeypatch.setattr(apply_inner, "register_secrets", masked_by_ansible.update)
    registries = [{"server": "registry.example.org", "username": "ci", "password": "shop_web"}]
    result = release(shop, ("services", web(2, registries=registries, _noted=[])))
    assert result["outcomes"][0]["_release"]["updated"] == ["shop_web"]
    assert "shop_web" in masked_by_ansible
    assert shop.configs() == ()
