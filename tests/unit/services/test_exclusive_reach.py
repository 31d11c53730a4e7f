# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`exclusive` for one team, and beside the other roles of a run."""

from typing import Any

import pytest
from fakes.module import Runner
from fakes.scheduling import SchedulingEngine

TEAMS = {"shop": "shop", "cart": "shop", "blog": "blog", "proxy": "", "logs": ""}


@pytest.fixture
def engine(run_module: Runner) -> SchedulingEngine:
    engine = SchedulingEngine.with_three_nodes()
    services = [{"name": name, "image": "web:1", "team": team} for name, team in TEAMS.items()]
    assert not run_module("services", engine, {"services": services})["failed"]
    return engine


def removed(engine: SchedulingEngine) -> set[str]:
    return set(TEAMS).difference(service["Spec"]["Name"] for service in engine.get("/services"))


@pytest.mark.parametrize(
    ("listed", "options", "gone"),
    [
        ("shop", {}, {"cart", "blog", "proxy", "logs"}),
        ("shop", {"exclusive_team": "shop"}, {"cart"}),
        ("proxy", {"exclusive_team": ""}, {"logs"}),
        ("shop", {"exclusive_team": "shop", "exclusive": False}, set()),
    ],
)
def test_what_is_removed(run_module: Runner, engine: SchedulingEngine, listed: str, options: Any, gone: set[str]) -> None:
    result = run_module("services", engine, {"services": [{"name": listed}], "exclusive": True, **options})
    assert (result["failed"], removed(engine), run_module.warnings) == (False, gone, [])


@pytest.mark.parametrize(("services", "reason"), [([], "the list is empty"), ([{"name": "blog"}], "which no entry has")])
def test_a_list_without_the_team_removes_nothing(run_module: Runner, engine: SchedulingEngine, services: Any, reason: str) -> None:
    result = run_module("services", engine, {"services": services, "exclusive": True, "exclusive_team": "shop"})
    assert reason in result["msg"]
    assert removed(engine) == set()


def test_an_entry_without_the_team_is_created(run_module: Runner, engine: SchedulingEngine) -> None:
    services = [{"name": "blog"}, {"name": "feed", "image": "web:1"}]
    result = run_module("services", engine, {"services": services, "exclusive": True, "exclusive_team": "blog"})
    assert [(step["action"], step["item"]) for step in result["steps"]] == [("create", "service feed")] and not run_module.warnings


@pytest.mark.parametrize("entry", [{"team": "shop", "image": "web:2"}, {"image": "web:2"}, {"state": "absent"}])
def test_a_team_leaves_the_service_of_another_alone(run_module: Runner, engine: SchedulingEngine, entry: Any) -> None:
    engine.done.clear()
    services = [{"name": "shop"}, {"name": "blog", **entry}]
    result = run_module("services", engine, {"services": services, "exclusive": True, "exclusive_team": "shop"})
    assert "(blog): the service with this name belongs to the team blog" in result["msg"]
    assert engine.done == []


def test_a_task_changes_the_team_without_the_limit(run_module: Runner, engine: SchedulingEngine) -> None:
    result = run_module("services", engine, {"services": [{"name": name, "team": "shop"} for name in ("blog", "proxy")]})
    assert "team from 'blog' to 'shop'" in result["steps"][0]["description"] and not run_module.warnings


def test_the_networks_of_an_earlier_task_stay(run_module: Runner, engine: SchedulingEngine) -> None:
    run_module("networks", engine, {"networks": [{"name": name} for name in ("shop", "blog", "old")]})
    result = run_module("networks", engine, {"networks": [{"name": "shop"}], "exclusive": True, "_declared": ["blog"]})
    assert [(step["action"], step["item"]) for step in result["steps"]] == [("remove", "network old")]


def test_a_refusal_in_check_mode_has_released_nothing(run_module: Runner, engine: SchedulingEngine) -> None:
    services = [{"name": "feed", "image": "web:1", "networks": [{"name": "missing"}]}]
    result = run_module("services", engine, {"services": services, "exclusive": True}, check=True)
    assert result["failed"]
    assert "_release" not in result
