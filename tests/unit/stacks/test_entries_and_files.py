# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An entry of `swarm_services` and a stack in one inventory: what they may say about one service, and the state after both."""

from dataclasses import replace

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.module_utils._site.read import site_module
from ansible_collections.meshwork.swarm.plugins.module_utils._site.read_plans import plan_entries
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.source import short_path
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.services_role.contradictions import (
    entries_against_stacks,
    stacks_against_entries,
)
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.stacks_role.selection import Selected
from fakes.scheduling import SchedulingEngine
from fakes.site import inventory_with, report, run_of

API = {"image": "api:1", "environment": {"MODE": "live"}, "ports": ["8080:80"], "deploy": {"labels": {"tier": "web"}}}


class Project:
    """The stack mini, whose service api is in a Compose file, on a simulated swarm."""

    def __init__(self, run_module, folder):
        self.run_module = run_module
        self.file = folder / "compose.yml"
        self.engine = SchedulingEngine()
        run_module("cluster", self.engine, {})
        run_module("networks", self.engine, {"networks": [{"name": name} for name in ("mini_default", "one", "two")]})
        self.write(API)

    def write(self, service):
        networks = {name: {"external": True} for name in service.get("networks", ())}
        self.file.write_text(yaml.safe_dump({"services": {"api": service}, "networks": networks}))

    def variables(self, *entries):
        return {"swarm_stacks": [{"name": "mini", "files": [str(self.file)], "prune_settings": True}], "swarm_services": list(entries)}

    def run(self, *entries, **options):
        return run_of({"m1": {"live_manager_info": report(1, "manager"), **self.variables(*entries)}}, **options)

    def phases(self, *entries):
        own = self.run(*entries).own
        return [{"services": [{**entry, "check_image": False} for entry in each]} for each in (own.services_list, own.stack_services)]

    def site(self, *entries):
        """Return whether one of the two phases has changed something."""
        results = [self.run_module("services", self.engine, options) for options in self.phases(*entries)]
        assert not any(result["failed"] for result in results), [result.get("msg") for result in results]
        return any(result["changed"] for result in results)

    def faults(self, *entries):
        plans = [{"name": str(index), "module": "services", "options": options} for index, options in enumerate(self.phases(*entries))]
        planned = plan_entries(plans, site_module, self.engine).values()
        assert [problem for plan in planned for problem in plan["problems"]] == []
        return [fault for plan in planned for fault in plan["faults"]]

    def scale(self, replicas):
        self.run_module("services", self.engine, {"services": [{"name": "mini_api", "replicas": replicas}], "wait": False})

    def replicas(self):
        (service,) = (each["Spec"] for each in self.engine.get("/services") if each["Spec"]["Name"] == "mini_api")
        return service["Mode"]["Replicated"]["Replicas"]


@pytest.fixture
def project(run_module, tmp_path):
    return Project(run_module, tmp_path)


@pytest.mark.parametrize(
    ("options", "reason"),
    [
        ({"networks": ["mini_default", "one"]}, "changes its networks"),
        ({"env": {"MODE": "secret-value"}}, "changes its env"),
        ({"limits": {"memory": "64M"}}, "changes its limits.memory"),
        ({"labels": {"tier": "api"}}, "changes its labels"),
        ({"image": "api:2", "stack": "mini"}, "changes its image"),
        ({"pinned": True}, "changes its pinned"),
        ({"image": "api:1"}, "defines it again"),
        ({"state": "absent", "stack": "mini"}, "removes it"),
    ],
)
def test_an_entry_that_the_stack_would_undo_is_refused(project, options, reason):
    run = project.run({"name": "mini_api", **options})
    (problem,) = entries_against_stacks(run)
    assert (
        f"belongs to stack mini ({short_path(str(project.file))}:" in problem
        and f"this entry {reason}." in problem
        and "secret-value" not in problem
    )
    assert stacks_against_entries(run) == [problem]


@pytest.mark.parametrize(
    "options",
    [
        {"replicas": 3},
        {"env": {"MODE": "live"}},
        {"publish": ["8080:80"]},
        {"networks": ["mini_default"]},
        {"labels": {"tier": "web"}},
        {"image": "api:1", "stack": "mini"},
        {"mode": "replicated", "on_failure": "rollback"},
    ],
    ids=lambda options: next(iter(options)),
)
def test_an_entry_is_refused_exactly_if_a_second_run_would_change_something(project, options):
    entry = {"name": "mini_api", **options}
    project.site()
    project.site(entry)
    assert bool(entries_against_stacks(project.run(entry))) == project.site(entry)


def test_an_entry_can_set_the_replicas_only_if_the_file_omits_them(project):
    entry = {"name": "mini_api", "replicas": 3}
    project.site()
    assert (project.site(entry), project.site(entry), project.replicas()) == (True, False, 3)
    project.write({**API, "deploy": {"replicas": 2}})
    assert "changes its replicas" in entries_against_stacks(project.run(entry))[0]


@pytest.mark.parametrize(
    ("selection", "is_in_inventory", "is_refused"),
    [
        ({"service": ["mini_api"]}, True, True),
        ({"stack": ["mini"]}, True, True),
        ({"service": ["mini_api"]}, False, False),
        ({"service": ["other"]}, True, False),
    ],
)
def test_a_deploy_is_refused_only_for_its_own_services_in_the_inventory(project, selection, is_in_inventory, is_refused):
    entries = ({"name": "mini_api", "image": "api:2", "stack": "mini"}, {"name": "other", "image": "other:1"})
    run = project.run(*entries, inventory=inventory_with(**project.variables(*entries[not is_in_inventory :])))
    run = replace(run, selection=selection, site=run.site.changed(lambda whole: Selected(whole, selection)))
    assert len([*entries_against_stacks(run), *stacks_against_entries(run)]) == is_refused


def test_omitted_replicas_stay_in_a_compose_file(project):
    project.site()
    project.scale(3)
    assert not project.site()
    project.write({**API, "image": "api:2"})
    assert (project.site(), project.replicas()) == (True, 3)
    project.write({**API, "deploy": {"replicas": 1}})
    assert (project.site(), project.replicas()) == (True, 1)


@pytest.mark.parametrize(("enabled", "replicas"), [("true", 1), ("false", 0)])
def test_a_job_that_swarm_cronjob_has_started_is_no_drift(project, enabled, replicas):
    deploy = {"replicas": 0, "labels": {"swarm.cronjob.enable": enabled}, "restart_policy": {"condition": "none"}}
    project.write({"image": "job:1", "deploy": deploy})
    project.site()
    project.scale(1)
    assert (project.site(), project.replicas()) == (not replicas, replicas)
    # Docker would run the job with the new image at once
    project.write({"image": "job:2", "deploy": deploy})
    assert (project.site(), project.replicas()) == (True, 0)


ROUTED = {"traefik.enable": "true", "traefik.swarm.lbswarm": "true"}


def test_traefik_in_a_stack_is_judged_after_both_phases(project):
    blog = {"name": "blog", "image": "web:1", "networks": ["two"], "labels": ROUTED}
    project.write({"image": "traefik:v3", "networks": ["one"]})
    project.site()
    assert ["shares no network with mini_api" in fault for fault in project.faults(blog)] == [True]
    project.write({"image": "traefik:v3", "networks": ["one", "two"]})
    assert project.faults(blog) == []


def test_a_stack_that_takes_a_network_from_traefik_has_a_fault(project):
    blog = {"name": "blog", "image": "web:1", "networks": ["two"], "labels": ROUTED}
    project.write({"image": "traefik:v3", "networks": ["one", "two"]})
    project.site(blog)
    project.write({"image": "traefik:v3", "networks": ["one"]})
    assert ["service blog" in fault for fault in project.faults(blog)] == [True]


def test_an_application_in_a_stack_is_judged_with_the_new_networks_of_traefik(project):
    proxy = {"name": "proxy", "image": "traefik:v3", "networks": ["one"]}
    project.site(proxy)
    project.write({"image": "web:1", "networks": ["two"], "deploy": {"labels": ROUTED}})
    assert len(project.faults(proxy)) == 1
    assert project.faults({**proxy, "networks": ["one", "two"]}) == []
