# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which modules deploy several stacks, and in which order."""

from typing import Any

from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.convert import Stack
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.plan import module_runs, plan_entries

SHOP = Stack(
    "shop",
    networks=({"name": "shop_default"},),
    secrets=({"name": "shop_key", "content": "x"},),
    services=({"name": "shop_db"}, {"name": "shop_web"}),
    waves=(("shop_db",), ("shop_web",)),
    keep_previous=False,
)
BLOG = Stack("blog", services=({"name": "blog_web"},), waves=(("blog_web",),))
ABSENT = {"name": "shop_old", "state": "absent", "stack": "shop"}


def runs(*changed: str, pruned: tuple[str, ...] = (), **plans: dict[str, Any]) -> list[tuple[str, list[str]]]:
    """The modules that run, each with the names of its objects, if the plans `changed` have steps."""
    entries = plan_entries([SHOP, BLOG], pruned)
    found = {
        entry["name"]: {"steps": ["step"] if entry["name"] in changed else [], "pending": [], "results": {}, **plans.get(entry["name"], {})}
        for entry in entries
    }
    return [(module, [each["name"] for each in options[module]]) for module, options in module_runs([SHOP, BLOG], entries, found)]


def test_only_modules_with_something_to_do_run() -> None:
    assert runs() == []
    assert runs("stack_networks") == [("networks", ["shop_default"])]


def test_the_services_of_all_stacks_start_in_waves() -> None:
    assert runs("stack_services") == [("services", ["shop_db", "blog_web"]), ("services", ["shop_web"])]


def test_services_that_still_start_are_awaited() -> None:
    assert len(runs(stack_services={"pending": ["service shop_db: 0 of 1 tasks running"]})) == 2


def test_old_objects_of_a_secret_are_removed_after_the_services_use_the_new_one() -> None:
    results = {"secrets": [{"name": "shop_key", "object": "shop_key-2", "old_objects": ["shop_key"]}]}
    found = runs("stack_secrets", "stack_services", stack_secrets={"results": results})
    assert [module for module, _names in found] == ["secrets", "services", "services", "secrets"]


def test_pruned_services_are_removed_first_and_their_networks_last() -> None:
    plans = {"stack_services": {"pruned": [ABSENT]}, "stack_absent_networks": {"pruned": [{"name": "shop_back", "state": "absent"}]}}
    found = runs("stack_services", "stack_absent_networks", pruned=("shop",), **plans)
    assert found == [("services", ["shop_old", "shop_db", "blog_web"]), ("services", ["shop_web"]), ("networks", ["shop_back"])]


def test_stacks_can_use_objects_that_an_earlier_plan_creates() -> None:
    services = next(entry for entry in plan_entries([SHOP], (), planned={"networks": ["front"]}) if entry["module"] == "services")
    assert services["options"]["planned"] == {
        "networks": ["front", "shop_default"],
        "secrets": ["shop_key"],
        "configs": [],
        "_traits": {"shop_default": {}},
    }
