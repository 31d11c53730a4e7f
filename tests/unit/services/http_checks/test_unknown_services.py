# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A check or a backup of a service that does not exist."""

from dataclasses import replace

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.checks_role import unknown_services
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.checks_role.unknown_services import check_problems, site_messages
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.prune_role.calls import Call
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.stacks_role.selection import Running, Selected
from fakes.site import report, run_of


@pytest.fixture
def calls(monkeypatch):
    """The calls of roles earlier in the run."""
    recorded = []
    monkeypatch.setattr(unknown_services, "recorded_calls", lambda: recorded)
    left = []
    monkeypatch.setattr(unknown_services, "remember", lambda _kind, texts: left.extend(texts))
    monkeypatch.setattr(unknown_services, "recall", lambda _kind: left)
    return recorded


@pytest.fixture
def problems(tmp_path, calls):
    (tmp_path / "stack.yml").write_text("services: {admin: {image: 'admin:1'}}")

    def find(check, selection=None, knows_swarm=True):
        info = {**report(1, "manager"), "services": [{"name": "foreign", "stack": "team"}]}
        if not knows_swarm:
            del info["services"]
        stacks = [{"name": name, "files": [str(tmp_path / "stack.yml")]} for name in ("shop", "blog")]
        known = {"swarm_stacks": stacks, "swarm_services": [{"name": "web", "image": "web:1"}], "swarm_checks": [check]}
        run = run_of({"m1": {"live_manager_info": info, **known}})
        if selection:
            view = Running if "action" in selection else Selected
            run = replace(run, selection=selection, site=run.site.changed(lambda whole: view(whole, selection)))
        return " ".join(site_messages(run, [])["faults"] if knows_swarm and not selection else check_problems(run))

    return find


@pytest.mark.parametrize(
    ("name", "in_site", "in_deploy", "without_swarm"),
    [
        ("admin", True, True, True),
        ("shop_admn", True, True, False),
        ("shop_x", True, True, False),
        ("mail", True, False, False),
        ("blog_x", True, False, False),
        ("blog_admin", False, False, False),
        ("web", False, False, False),
        ("foreign", False, False, False),
    ],
)
def test_which_run_fails_for_a_check(problems, name, in_site, in_deploy, without_swarm):
    check = {"service": name, "port": 80}
    found = (problems(check), problems(check, {"stack": ["shop"]}), problems(check, knows_swarm=False))
    assert [f"there is no service {name}," in text for text in found] == [in_site, in_deploy, without_swarm]
    assert problems(check, {"stack": ["shop"], "action": "rollback"}) == ""


def test_the_refusal_has_the_line_to_write(problems):
    assert "Write `service: shop_admin`" in problems({"service": "admin", "port": 80}, {"stack": ["shop"]})
    assert "Write `stack: shop`" in problems({"url": "http://shop.example.org/", "stack": "shp"})
    assert problems({"url": "http://shop.example.org/", "stack": "team"}) == ""


BACKUP = {"name": "blog", "service": "blog_web", "volumes": ["pages"], "repository": "sftp:host:/b", "password": "{{ unknown_here }}"}
naming = pytest.mark.parametrize("entries", [{"swarm_checks": [{"service": "blog_web", "port": 80}]}, {"swarm_backups": [BACKUP]}])


def messages(variables, running=(), steps=()):
    info = {**report(1, "manager"), "services": [{"name": name, "stack": ""} for name in running]}
    return site_messages(run_of({"m1": {"live_manager_info": info, **variables}}), [{"steps": steps}])


@naming
@pytest.mark.usefixtures("calls")
def test_site_fails_at_its_end_unless_the_role_prune_follows(entries):
    (fault,) = messages(entries)["faults"]
    assert "no service blog_web" in fault and "swarm_prune_follows: true" in fault
    assert list(messages({**entries, "swarm_prune_follows": True})) == ["warnings"]


@naming
@pytest.mark.usefixtures("calls")
def test_the_role_prune_only_tests_that_the_services_exist_which_site_has_left(entries):
    variables = {**entries, "swarm_prune_follows": True}

    def prune(*names):
        listed = {"services": [{"name": name} for name in names]}
        return run_of({"m1": {"live_manager_info": report(1, "manager"), "__checks_services": listed, **variables}})

    assert unknown_services.read_named_services(prune()) is None
    messages(variables)

    assert unknown_services.read_named_services(prune()) == {"gather": ["services"]}
    assert unknown_services.judge_named_services(prune("blog_web")) == {"faults": []}
    (fault,) = unknown_services.judge_named_services(prune("other"))["faults"]
    assert "no service blog_web" in fault


@naming
@pytest.mark.usefixtures("calls")
def test_a_service_that_the_plan_removes_is_unknown(entries):
    assert messages(entries, ["blog_web"])["faults"] == []
    assert len(messages(entries, ["blog_web"], [{"action": "remove", "item": "service blog_web"}])["faults"]) == 1


@naming
@pytest.mark.parametrize("call", [Call("services", present=["blog_web"]), Call("stacks", present=["blog"])])
def test_what_an_earlier_play_would_deploy_is_known_in_check_mode(entries, calls, call):
    calls.append(call)
    assert messages(entries)["faults"] == []
