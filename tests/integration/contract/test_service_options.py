# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every option of a service in six runs: check mode, apply, again, again in check mode, change in check mode, change."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.model import SERVICE
from fakes import versions
from fakes.module import Runner
from fakes.written import nested

from .service_values import BEFORE, FULL, JOB, OPTION_NAMES, OTHER, equip, flat, newest, values_of
from .subjects import IMAGE, Fake, Real, Subject

Result = Mapping[str, Any]
NAME = "contract-options"
FIRST, SECOND = flat(FULL), flat(OTHER)
NEEDS: dict[str, dict[str, Any]] = {
    # other options that an option needs
    "publish": {"endpoint_mode": "dnsrr"},
    "endpoint_mode": {"networks": [{"name": "contract-back"}]},
    "limits.swap": {"limits.memory": "64M"},
    "seccomp.profile": {"seccomp.mode": "custom"},
}
SINCE = {row.option: row.since for row in SERVICE}
VALUES = {option: (FIRST[option], SECOND[option]) for option in SECOND} | JOB


@pytest.fixture(scope="module")
def equipped(swarm: Subject) -> Subject:
    equip(swarm)
    return swarm


@pytest.fixture
def service(equipped: Subject) -> Iterator[Subject]:
    """The swarm. The service is removed after the test."""
    yield equipped
    for each in equipped.get("/services") or ():
        if each["Spec"]["Name"] == NAME:
            equipped.delete(f"/services/{each['ID']}")


@dataclass
class Round:
    """The runs with one value of each option: their results, and the specs before and after them, by service."""

    dry: Result
    real: Result
    again: list[Result]
    before: Mapping[str, Any]
    checked: Mapping[str, Any]
    after: Mapping[str, Any]


class OptionRuns:
    """All options in the same runs, since the module takes a whole list."""

    def __init__(self, subject: Subject, runner: Runner) -> None:
        self.subject = subject
        self.runner = runner
        api = getattr(subject.engine, "services_api", subject.engine.services_api)
        self.options = sorted(option for option in VALUES if SINCE[option] <= api)
        created = self.run({option: self._base(option) for option in self.options}, False)
        assert (created["failed"], created["changed"]) == (False, True), created
        # an entry of a list can have an option that is newer than the list
        first = {option: flat(newest(nested({option: VALUES[option][0]}), api))[option] for option in self.options}
        values = {option: (first[option], VALUES[option][1]) for option in self.options}
        # a value that the new service already has comes second
        changing = steps(self.run_values(first, True))
        orders = {option: values[option] if service_of(option) in changing else values[option][::-1] for option in self.options}
        self.rounds = [self._round({option: orders[option][number] for option in self.options}) for number in (0, 1)]

    def _base(self, option: str) -> dict[str, Any]:
        mode = {"mode": "replicated-job", "max_concurrent": 0, "total_completions": 0} if option in JOB else {"replicas": 0}
        # a node has each port in host mode only once, so each service has its own
        return {"image": IMAGE, **mode, **NEEDS.get(option, {})}

    def run(self, entries: Mapping[str, Mapping[str, Any]], check: bool) -> Result:
        services = [nested({"name": service_of(option), **entry}) for option, entry in entries.items()]
        return self.runner("services", self.subject.engine, {"services": services, "wait": False, "supersede_updates": True}, check)

    def run_values(self, values: Mapping[str, Any], check: bool) -> Result:
        result = self.run({option: {option: value} for option, value in values.items()}, check)
        assert not result["failed"], result["msg"]
        return result

    def specs(self) -> dict[str, Any]:
        return {each["Spec"]["Name"]: each["Spec"] for each in self.subject.get("/services")}

    def _round(self, values: Mapping[str, Any]) -> Round:
        before = self.specs()
        dry, checked = self.run_values(values, True), self.specs()
        real, after = self.run_values(values, False), self.specs()
        return Round(dry, real, [self.run_values(values, check) for check in (False, True)], before, checked, after)


def service_of(option: str) -> str:
    """The service for an option."""
    return f"contract-{option.replace('.', '-').replace('_', '-')}"


def steps(result: Result) -> dict[str, str]:
    """The steps of a result, by service."""
    return {step["item"].removeprefix("service "): step["description"] for step in result["steps"]}


@pytest.fixture(scope="module")
def runs(equipped: Subject) -> Iterator[OptionRuns]:
    with pytest.MonkeyPatch.context() as monkeypatch:
        found = OptionRuns(equipped, Runner(monkeypatch, real_time=isinstance(equipped, Real)))
    yield found
    for each in equipped.get("/services") or ():
        equipped.delete(f"/services/{each['ID']}")


def assert_too_new(option: str, subject: Subject, run_module: Runner) -> None:
    entry = nested({"name": "contract-newer", "image": IMAGE, **NEEDS.get(option, {}), option: VALUES[option][0]})
    refused = run_module("services", subject.engine, {"services": [entry]})
    assert refused["failed"] and "this option needs API" in refused["msg"], refused


@pytest.mark.parametrize("option", sorted(option for option in VALUES if SINCE[option] > versions.NEWEST_APIS[20]))
def test_engine_20_10_gets_no_newer_option(option: str, monkeypatch: pytest.MonkeyPatch) -> None:
    swarm = Fake(versions.OLDEST)
    swarm.init()
    assert_too_new(option, swarm, Runner(monkeypatch))


@pytest.mark.parametrize("option", sorted(VALUES))
def test_each_option_of_a_service(option: str, runs: OptionRuns, run_module: Runner) -> None:
    name, engine = service_of(option), runs.subject.engine
    if SINCE[option] > engine.services_api:
        assert_too_new(option, runs.subject, run_module)
    if option not in runs.options:
        return
    for each in runs.rounds:
        assert each.checked[name] == each.before[name], "check mode changed it"
        assert steps(each.dry)[name] == steps(each.real)[name]
        # possible credentials are not shown
        renamed = rf"|{option[:-1]} \S+ -> " if option in ("secrets", "configs") else ""
        assert re.search(rf": ({re.escape(option)} (from|\(){renamed})", steps(each.real)[name])
        assert each.after[name] != each.before[name]
        assert [name in steps(again) for again in each.again] == [False, False]


def test_second_run_changes_nothing(runs: OptionRuns) -> None:
    for each in runs.rounds:
        assert [(again["changed"], again["steps"], again["diff"]) for again in each.again] == [(False, [], [])] * 2


def test_every_option_has_two_values() -> None:
    # `pinned` also changes the constraints; test_deploys.py has its story
    assert {*FIRST, *JOB, "pinned"} == {row.option for row in SERVICE}
    assert set(SECOND) == set(FIRST) - {"mode"}, "another test changes the mode"
    assert set(BEFORE) <= set(FIRST)
    assert newest(FULL, (1, 52)) == FULL


def test_every_option_inside_of_a_list_has_a_value() -> None:
    missing = [name for name in OPTION_NAMES if name not in SINCE and not values_of(FULL, name)]
    assert missing == [], "Add a value for each of these options to FULL in service_values.py."


def test_an_older_engine_gets_no_newer_option_inside_of_a_list() -> None:
    assert values_of(newest(FULL, (1, 45)), "mounts.volume_options.subpath") == ["www"]
    assert values_of(newest(FULL, (1, 45)), "mounts.tmpfs_options.options") == []


def test_mode_changes_only_with_recreate(service: Subject, run_module: Runner) -> None:
    def run(options: dict[str, Any]) -> Result:
        return run_module("services", service.engine, {"services": [{"name": NAME, **options}], "wait": False})

    labels = {"tier": "1"}
    assert run({"image": IMAGE, "replicas": 0, "labels": labels, "env": {"COLOR": "blue"}})["changed"]
    refused = run({"mode": "replicated-job"})
    assert refused["failed"] and "Set `recreate: true`" in refused["msg"]
    recreated = run({"mode": "replicated-job", "max_concurrent": 0, "recreate": True})
    assert (recreated["failed"], [step["action"] for step in recreated["steps"]]) == (False, ["remove", "create"]), recreated
    spec = service.service(NAME)["Spec"]
    assert spec["Mode"] == {"ReplicatedJob": {"MaxConcurrent": 0, "TotalCompletions": 0}}
    assert (spec["Labels"]["tier"], spec["TaskTemplate"]["ContainerSpec"]["Env"]) == ("1", ["COLOR=blue"])
    assert not run({"mode": "replicated-job", "recreate": True})["changed"]


@pytest.mark.parametrize(
    "options",
    [
        {"update_config": {"monitor": "0s"}},
        {"update_config": {"max_failure_ratio": 1 / 3}},
        {"rollback_config": {"monitor": "0s", "max_failure_ratio": 0.123456789}},
        {"init": False},
        {"stop_grace_period": "0s", "restart_policy": {"delay": "0s", "window": "0s", "max_attempts": 0}},
    ],
)
def test_value_that_the_engine_stores_in_another_form_is_no_change(options: dict[str, Any], service: Subject, run_module: Runner) -> None:
    def run(more: dict[str, Any]) -> Result:
        return run_module("services", service.engine, {"services": [{"name": NAME, "image": IMAGE, "replicas": 0, **more}], "wait": False})

    assert run({})["changed"]
    changed = run(options)
    assert not changed["failed"], changed
    assert not run(options)["changed"]


def test_port_that_the_swarm_has_chosen_is_returned_and_kept(service: Subject, run_module: Runner) -> None:
    def run(*ports: dict[str, Any]) -> Result:
        entry = {"name": NAME, "image": IMAGE, "replicas": 0, "publish": list(ports)}
        return run_module("services", service.engine, {"services": [entry], "wait": False})

    created = run({"target_port": "80"})
    assert not created["failed"], created
    (chosen,) = created["ports"][NAME]
    assert 30000 <= chosen["published_port"] <= 32767
    again = run({"target_port": "80"})
    assert (again["changed"], again["ports"][NAME]) == (False, [chosen])
    more = run({"target_port": "80"}, {"target_port": "443", "published_port": "8443"})
    assert more["changed"]
    assert {port["TargetPort"]: port["PublishedPort"] for port in service.service(NAME)["Endpoint"]["Ports"]} == {
        80: chosen["published_port"],
        443: 8443,
    }
    assert not run({"target_port": "80"}, {"target_port": "443", "published_port": "8443"})["changed"]


def test_module_waits_for_an_update_in_progress_unless_it_can_replace_it(service: Subject, run_module: Runner) -> None:
    def run(options: dict[str, Any], **more: Any) -> Result:
        return run_module("services", service.engine, {"services": [{"name": NAME, **options}], "wait": False, "wait_timeout": 180, **more})

    if not isinstance(service, Real):
        service.engine.delays.update = 24
    base = {"image": IMAGE, "replicas": 1, "stop_grace_period": "1s", "update_config": {"monitor": "5s"}}
    assert not run(base)["failed"]
    service.until(lambda: service.service(NAME)["ServiceStatus"], lambda status: status["RunningTasks"] == 1)
    assert run({"env": {"COLOR": "blue"}})["changed"]
    service.until(lambda: service.service(NAME).get("UpdateStatus"), lambda status: (status or {}).get("State") == "updating")
    second = run({"env": {"COLOR": "green"}})
    assert (second["failed"], [step["action"] for step in second["steps"]]) == (False, ["wait", "update"]), second
    third = run({"env": {"COLOR": "red"}}, supersede_updates=True)
    assert (third["failed"], [step["action"] for step in third["steps"]]) == (False, ["update"]), third
    assert service.service(NAME)["Spec"]["TaskTemplate"]["ContainerSpec"]["Env"] == ["COLOR=red"]
