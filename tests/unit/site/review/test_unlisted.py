# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An object of ours without an entry is drift, unless another owner or the play of its team has defined it."""

from dataclasses import replace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._site.apply_plans import with_unlisted
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.run import Run
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.combined import Change, SitePlan
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.kept import left_keys_of_site
from ansible_collections.meshwork.swarm.plugins.plugin_utils._review.gates import Review, judge
from ansible_collections.meshwork.swarm.plugins.plugin_utils._review.table import summary
from ansible_collections.meshwork.swarm.plugins.plugin_utils._review.unlisted import unlisted_objects
from fakes.site import inventory_with, report, run_of, site, written_in

from .test_review import engine  # noqa: F401

IN_STACK = {"com.docker.stack.namespace": "blog"}


@pytest.fixture
def plan_of(engine, run_module):  # noqa: F811
    def plan(services, inventory=None, **variables):
        run_module("networks", engine, {"networks": [{"name": "back"}]})
        run_module("secrets", engine, {"secrets": [{"name": "key", "content": "long-enough"}]})
        entries = [{"image": "web:1", "networks": [{"name": "back"}], "secrets": [{"source": "key"}], **entry} for entry in services]
        assert not run_module("services", engine, {"services": entries}).get("failed")
        engine.do(Call("POST", "/networks/create", body={"Name": "by_hand", "Driver": "overlay"}))
        found = with_unlisted({}, [], ["networks", "services", "secrets"])["_unlisted"]
        reported = {"_unlisted": [entry for entry in found if entry["name"] != "web"]}
        return SitePlan(
            (), (), (), 1, unlisted=tuple(unlisted_objects(run_of({"m1": {"site_host_plan": reported, **variables}}, inventory=inventory)))
        )

    return plan


@pytest.mark.parametrize(
    ("service", "listed", "drift"),
    [
        ({}, [], "service shop; network back; secret key"),
        ({"team": "shop"}, [{"name": "api", "image": "api:1", "team": "shop"}], "service shop; network back; secret key"),
        ({"labels": IN_STACK, "team": "shop"}, [{"name": "api", "image": "api:1", "team": "shop"}], "stack blog; network back; secret key"),
    ],
)
def test_an_object_of_ours_is_drift(plan_of, service, listed, drift):
    plan = plan_of([{"name": "shop", **service}], swarm_services=listed)
    assert (plan.status, summary(plan)) == ("changes", f"Nothing to do on 1 host, but the inventory lacks {drift}.")
    assert judge(Review(fail_on_changes=True), plan).refusal.startswith(f"Drift: the inventory lacks {drift},")
    assert not judge(Review(), plan).refusal


@pytest.mark.parametrize("labels", [{}, IN_STACK])
def test_the_objects_of_a_team_with_its_own_play_are_no_drift(plan_of, labels):
    plan = plan_of([{"name": "shop", "team": "shop", "labels": labels}])
    assert len(plan.unlisted) == 4
    assert (plan.status, judge(Review(fail_on_changes=True), plan).refusal) == ("unchanged", "")


@pytest.mark.parametrize(("definer", "labels"), [("entry:role blog", {}), ("stack:role blog", IN_STACK)])
def test_the_service_of_another_owner_is_not_named_and_neither_is_what_it_uses(plan_of, definer, labels):
    plan = plan_of([{"name": "blog", "labels": labels, "_defined_by": definer}])
    assert [entry["name"] for entry in plan.unlisted] == ["by_hand"]
    assert (plan.status, "lacks" in summary(plan)) == ("unchanged", False)


@pytest.mark.parametrize("left", [[], [{"name": "api", "image": "api:1"}]])
def test_a_deleted_entry_of_the_play_that_calls_site_is_drift(plan_of, left):
    services = [{"name": "admin", "_defined_by": "entry:file site.yml"}, {"name": "blog", "_defined_by": "entry:role blog"}]
    plan = plan_of(services, inventory_with(), swarm_services=written_in("site.yml", left))
    assert summary(plan) == "Nothing to do on 1 host, but the inventory lacks service admin."


def test_the_last_entry_of_a_team_is_drift(plan_of):
    assert plan_of([{"name": "shop", "team": "shop", "_defined_by": "inventory"}]).status == "changes"


@pytest.mark.parametrize("drift", [{}, {"drift": True}], ids=["of another play", "renamed"])
@pytest.mark.parametrize(
    "fields",
    [{}, {"scope": "Compared only services."}, {"faults": ("a",)}, {"changes": (Change("services", ("swarm",), "add", ""),)}],
)
def test_the_last_line_names_a_service_without_an_entry(drift, fields):
    plan = SitePlan((), (), (), 1, unlisted=({"kind": "service", "name": "mailer", **drift},))
    assert "inventory lacks service mailer." in summary(replace(plan, **fields))


def test_our_keys_and_labels_without_a_variable_are_drift():
    labels = {"disk": "ssd", "by": "hand", "io.meshwork.swarm.labels": '["disk"]'}
    info = {**report(1, "manager"), "nodes": [{"id": "n1", "labels": labels}]}
    plans = {"plans": {"engine": {"results": {"_left_keys": ["debug"]}}}}
    run = Run(site({"m1": {"site_host_plan": plans, "live_manager_info": info, "live_manager_host": "m1"}}), "m1", ["m1"], ["m1"])
    assert list(left_keys_of_site(run)) == [("daemon.json key", "debug", "m1"), ("label", "disk", "m1")]


def test_the_tag_stacks_finds_only_a_stack_without_its_entry():
    found = {"kind": "service", "team": "", "is_ours": True}
    reported = {"_unlisted": [{**found, "name": "blog_web", "stack": "blog"}, {**found, "name": "web", "stack": ""}]}
    run = run_of({"m1": {"site_host_plan": reported}}, tags=["stacks"])
    assert list(unlisted_objects(run)) == [{"kind": "stack", "name": "blog", "drift": True}]
