# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs of the module services: failed updates and rollbacks, jobs, forced updates, published ports and the progress."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core import reconcile
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import EngineError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine import client
from ansible_collections.meshwork.swarm.plugins.module_utils._services.rollout import work as rollout
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.results import merge_results
from fakes import documents, versions
from fakes.engine import Delays, FakeEngine
from fakes.module import Runner
from fakes.refusal import NO_LEADER

WEB = {"name": "web", "image": "nginx:1.27", "replicas": 2}
JOB = {"name": "import", "image": "import:1", "mode": "replicated-job", "total_completions": 3, "max_concurrent": 2}
NEWER, BROKEN = "nginx:1.28", "nginx:broken"
ROLLBACK = {"services": [{"name": "web", "image": BROKEN, "on_failure": "rollback"}], "wait_timeout": 5}


def new_swarm(delays: Delays | None = None) -> FakeEngine:
    """An Engine that is the only manager of a new swarm. Tasks with a broken image end with exit code 3 or 4."""
    engine = FakeEngine(delays=delays or Delays())
    engine.do(Call("POST", "/swarm/init", body={"Spec": {"Name": "default"}, "SubnetSize": 24}))
    engine.managed().failing.update({BROKEN: 3, "import:broken": 4})
    return engine


def running(run_module: Runner, *services: dict[str, Any]) -> FakeEngine:
    """The same with running services."""
    engine = new_swarm()
    result = run_module("services", engine, {"services": list(services)})
    assert not result["failed"], result["msg"]
    engine.done.clear()
    return engine


def image(engine: FakeEngine, name: str = "web") -> str:
    spec = next(each["Spec"] for each in engine.managed().services.values() if each["Spec"]["Name"] == name)
    return str(spec["TaskTemplate"]["ContainerSpec"]["Image"])


def test_failed_service_is_not_changed_by_default(run_module: Runner) -> None:
    engine = running(run_module, WEB)
    result = run_module("services", engine, {"services": [{"name": "web", "image": BROKEN}], "wait_timeout": 5})
    assert (
        result["msg"]
        == "Timed out after 5 s: service web: 0 of 2 tasks running (node1: task: non-zero exit (3)). wait_timeout sets this time."
    )
    assert image(engine) == BROKEN


@pytest.mark.parametrize("stopped_as", ["", "paused"])
def test_update_is_rolled_back_if_its_tasks_fail(run_module: Runner, stopped_as: str) -> None:
    engine = running(run_module, WEB)
    engine.managed().update_outcome = stopped_as
    result = run_module("services", engine, ROLLBACK)
    assert result["failed"] and image(engine) == "nginx:1.27"
    assert "(node1: task: non-zero exit (3))" in result["msg"]
    assert result["msg"].endswith("The run then applied this step: roll back service web to its previous version.")
    assert [step["action"] for step in result["steps"]] == ["update", "rollback"]
    updates = [call for call in engine.done if call.path.startswith("/services/")]
    assert (updates[-1].query["rollback"], result["services"][0]["image"]) == ("previous", "nginx:1.27")
    assert (run_module.clock.now < 5) == bool(stopped_as), "the module does not wait for a stopped update"


@pytest.mark.parametrize("applied", [False, True], ids=["not applied", "applied"])
def test_rollback_is_repeated_if_the_leader_is_lost(run_module: Runner, applied: bool) -> None:
    """The rollback can have been applied although its call failed. A second rollback would then restore the broken version."""
    engine = running(run_module, WEB)
    lost: list[Call] = []

    def lose_leader(call: Call) -> None:
        if call.query.get("rollback") and not lost:
            lost.append(call)
            if applied:
                engine._answer(lambda: engine._change(call, call.body), call)
            engine.managed().electing = 10
            raise client._refused(str(call), 500, NO_LEADER)

    engine.interfere = lose_leader
    result = run_module("services", engine, ROLLBACK)
    assert result["msg"].endswith(
        "(node1: task: non-zero exit (3)). wait_timeout sets this time. "
        "The run then applied this step: roll back service web to its previous version."
    )
    assert lost and image(engine) == "nginx:1.27"
    assert [step["action"] for step in result["steps"]] == ["update", "rollback"]
    assert result["services"][0]["image"] == "nginx:1.27"


def test_only_failed_services_are_rolled_back(run_module: Runner) -> None:
    engine = running(run_module, WEB, {**WEB, "name": "api"})
    services = [{"name": name, "image": tag, "on_failure": "rollback"} for name, tag in (("web", BROKEN), ("api", NEWER))]
    assert run_module("services", engine, {"services": services, "wait_timeout": 5})["failed"]
    assert (image(engine), image(engine, "api")) == ("nginx:1.27", NEWER)


def test_rollback_by_docker_is_not_repeated(run_module: Runner) -> None:
    engine = running(run_module, WEB)
    engine.managed().update_outcome = "rollback_completed"
    assert "update rollback_completed" in run_module("services", engine, ROLLBACK)["msg"]
    assert [call.query.get("rollback") for call in engine.done if call.path.startswith("/services")] == [None]


def test_check_mode_reports_a_paused_update_as_a_real_run_does(run_module: Runner) -> None:
    engine = running(run_module, WEB)
    engine.managed().update_outcome = "paused"
    requested = {"services": [{"name": "web", "image": BROKEN}]}
    run_module("services", engine, requested)
    again, planned = run_module("services", engine, requested), run_module("services", engine, requested, check=True)
    assert again["msg"].startswith("The update failed: service web: 0 of 2 tasks running, update paused")
    assert planned == again


def test_old_rollback_is_no_failure(run_module: Runner) -> None:
    engine = running(run_module, WEB)
    next(iter(engine.managed().services.values()))["UpdateStatus"] = {"State": "rollback_completed"}
    result = run_module("services", engine, {"services": [WEB]})
    assert (result["failed"], result["changed"]) == (False, False)


def test_rollback_that_does_not_end_is_reported_with_the_failure(run_module: Runner) -> None:
    engine = running(run_module, WEB)
    engine.managed().delays.update = 10**6
    first, second = run_module("services", engine, ROLLBACK)["msg"].split(". Timed out after 5 s: ")
    assert "non-zero exit (3)" in first and second.startswith("the rollback of service web: ")


def test_new_service_has_no_previous_version_for_a_rollback(run_module: Runner) -> None:
    message = run_module("services", new_swarm(), ROLLBACK)["msg"]
    assert message.endswith(
        "non-zero exit (3)). wait_timeout sets this time. Service web is new, so there is no previous version for a rollback."
    )


def test_on_failure_pause_sets_the_failure_action(run_module: Runner) -> None:
    engine = running(run_module, {**WEB, "update_config": {"failure_action": "continue"}})
    result = run_module("services", engine, {"services": [{"name": "web", "on_failure": "pause"}]})
    assert [step["description"] for step in result["steps"]] == [
        "update service web: update_config.failure_action from 'continue' to 'pause'"
    ]
    requested = {"services": [{"name": "web", "image": BROKEN, "on_failure": "pause"}], "wait_timeout": 5}
    assert "Docker pauses the update of service web only when a task fails." in run_module("services", engine, requested)["msg"]
    refused = run_module(
        "services", engine, {"services": [{"name": "web", "on_failure": "pause", "update_config": {"failure_action": "continue"}}]}
    )
    assert refused["msg"] == (
        "services[0] (web).on_failure: 'pause' is not valid. Use fail or rollback with `update_config.failure_action: continue`."
    )


def test_module_waits_until_a_job_has_completed(run_module: Runner) -> None:
    engine = new_swarm()
    result = run_module("services", engine, {"services": [JOB]})
    assert (result["failed"], result["changed"]) == (False, True), result.get("msg")
    assert [task["Status"]["State"] for task in engine.managed().tasks] == ["complete"] * 3
    again = run_module("services", engine, {"services": [JOB]})
    assert (again["failed"], again["changed"]) == (False, False)
    assert run_module("services", engine, {"services": [{**JOB, "on_failure": "rollback"}]})["failed"]


@pytest.mark.parametrize(
    "mode", [{"mode": "replicated-job"}, {"mode": "replicated-job", "total_completions": 3, "max_concurrent": 1}, {"mode": "global-job"}]
)
def test_failed_job_is_reported_immediately_and_in_each_run(run_module: Runner, mode: dict[str, Any]) -> None:
    engine = new_swarm()
    for _attempt in range(2):
        result = run_module("services", engine, {"services": [{"name": "import", "image": "import:broken", **mode}], "wait_timeout": 500})
        text = f"service import: 0 of {mode.get('total_completions', 1)} tasks completed"
        assert result["msg"] == f"The job failed: {text} (node1: task: non-zero exit (4))."
    assert run_module.clock.now < 10


def test_force_replaces_all_tasks_once_and_runs_a_job_again(run_module: Runner) -> None:
    engine = running(run_module, JOB, WEB)
    tasks = {task["ID"] for task in engine.managed().tasks}
    requested = {"services": [{"name": name, "force": True} for name in ("import", "web")]}
    dry = run_module("services", engine, requested, check=True)
    result = run_module("services", engine, requested)
    assert not result["failed"], result["msg"]
    assert [(step["description"], step["impact"]) for step in result["steps"]] == [
        ("force an update of service import", "runs the job again"),
        ("force an update of service web", "replaces 2 tasks"),
    ]
    assert dry["steps"] == result["steps"]
    alive = [task for task in engine.managed().tasks if task["Status"]["State"] in ("running", "complete")]
    assert len(alive) == 5 and not tasks & {task["ID"] for task in alive}
    labelled = run_module("services", engine, {"services": [{"name": "import", "labels": {"team": "blue"}}]})
    assert labelled["steps"][0]["impact"] == "runs the job again"


def test_port_is_released_before_another_service_gets_it(run_module: Runner) -> None:
    port = [{"target_port": 80, "published_port": 8080}]
    engine = running(run_module, {**WEB, "name": "one"}, {**WEB, "name": "two", "publish": port})
    result = run_module("services", engine, {"services": [{"name": "one", "publish": port}, {"name": "two", "publish": []}]})
    assert not result["failed"], result["msg"]
    assert [step["item"] for step in result["steps"]] == ["service two", "service one"]


def test_failure_of_one_creation_reports_the_other_created_services(run_module: Runner) -> None:
    engine = new_swarm()
    names = [f"many-{number:02}" for number in range(40)]

    def refuse(call: Call) -> None:
        if call.body["Name"] == "many-03":
            raise EngineError(str(call), 500, "no space left on device")

    engine.interfere = refuse
    result = run_module("services", engine, {"services": [{**WEB, "name": name, "replicas": 0} for name in names]})
    assert result["msg"].startswith('Docker refused "create service many-03') and "no space left on device" in result["msg"]
    created = {each["Spec"]["Name"] for each in engine.managed().services.values()}
    assert {step["item"].partition(" ")[2] for step in result["steps"]} == created
    assert "many-03" not in created


def with_progress(run_module: Runner, engine: FakeEngine, requested: dict[str, Any]) -> tuple[list[dict[str, str]], dict[str, Any], int]:
    """The progress lines of each run of the module, their result as the action plugin merges it, and the number of runs."""
    lines, progress, result = [], {}, {}
    for runs in range(1, 50):
        last = run_module("services", engine, {**requested, "_progress": progress})
        result, progress = merge_results(result, last), last["progress"]
        lines.append(progress["lines"])
        if "until" not in progress:
            return lines, result, runs
    raise AssertionError("the module never finishes")


def test_progress_is_shown_and_an_unchanged_service_needs_one_run(run_module: Runner) -> None:
    engine = new_swarm(Delays(task_start=30))
    lines, result, runs = with_progress(run_module, engine, {"services": [WEB]})
    assert (result["failed"], runs) == (False, 2), result
    assert lines == [{"web": "web 0/2 running, 2 preparing (node1)"}, {"web": "web 2/2 running"}]
    lines, result, runs = with_progress(run_module, engine, {"services": [WEB]})
    assert (result["failed"], result["changed"], runs, lines) == (False, False, 1, [{}])


def test_runs_with_progress_share_one_timeout_and_roll_back_the_first_update(run_module: Runner) -> None:
    engine = running(run_module, WEB)
    requested = {"services": [{"name": "web", "image": BROKEN, "on_failure": "rollback", "force": True}], "wait_timeout": 9}
    lines, result, runs = with_progress(run_module, engine, requested)
    assert runs > 1 and 9 <= run_module.clock.now <= 9 + reconcile.POLL_SECONDS + 9
    assert result["msg"].startswith("Timed out after 9 s: ") and image(engine) == "nginx:1.27"
    assert "2 failed (node1: task: non-zero exit (3))" in lines[-1]["web"] or "rollback" in lines[-1]["web"]
    assert [call.query.get("rollback") for call in engine.done if call.path.startswith("/services")] == [None, "previous"], (
        "a run that continues the wait changes nothing"
    )


def test_forced_update_is_not_repeated_by_the_next_run(run_module: Runner) -> None:
    """A run that continues the wait knows which updates the first run has forced."""
    engine = running(run_module, WEB)
    engine.managed().delays.task_start = 30
    _lines, result, runs = with_progress(run_module, engine, {"services": [{"name": "web", "force": True}]})
    assert (result["failed"], runs > 1) == (False, True), result
    assert [call.path.rpartition("/")[2] for call in engine.done] == ["update"]


def without_progress(run_module: Runner, engine: FakeEngine, requested: dict[str, Any]) -> tuple[list[dict[str, str]], dict[str, Any], int]:
    """The same with `swarm_progress: false`."""
    return [], run_module("services", engine, requested), 1


@pytest.mark.parametrize("run", [without_progress, with_progress])
def test_update_of_an_earlier_run_is_repeated_after_a_rollback_by_docker(
    run_module: Runner, monkeypatch: pytest.MonkeyPatch, run: Any
) -> None:
    """At first nothing differs, and the module waits for the update in progress. After the rollback, the service differs."""
    engine = running(run_module, WEB)
    swarm = engine.managed()
    swarm.delays.update, swarm.delays.task_start = 10**6, 10
    (service,) = swarm.services.values()
    assert not run_module("services", engine, {"services": [{"name": "web", "image": NEWER}], "wait": False})["failed"]
    engine.done.clear()
    pass_time, until = FakeEngine._pass_time, swarm.now + 30

    def rolled_back(fake: FakeEngine) -> None:
        pass_time(fake)
        if swarm.now >= until and swarm.delays.update:
            swarm.delays.update = 0
            documents.update_service(service, service["Spec"], True)
            service["UpdateStatus"] = {"State": "rollback_completed"}
            fake.updater(fake, service)

    monkeypatch.setattr(FakeEngine, "_pass_time", rolled_back)
    _lines, result, runs = run(run_module, engine, {"services": [{"name": "web", "image": NEWER}], "wait_timeout": 60})
    assert (result["failed"], result["changed"], image(engine)) == (False, True, NEWER), result
    assert [call.path.rpartition("/")[2] for call in engine.done if call.path.startswith("/services/")] == ["update"]
    assert (runs > 1) == (run is with_progress)


def test_tasks_of_a_removed_service_on_a_lost_node_are_not_waited_for(run_module: Runner) -> None:
    engine = new_swarm()
    other = FakeEngine(address="10.0.0.12", hostname="node2", hosts=engine.hosts)
    token = engine.managed().cluster["JoinTokens"]["Worker"]
    other.do(Call("POST", "/swarm/join", body={"RemoteAddrs": ["10.0.0.11:2377"], "JoinToken": token}))
    agent = {"name": "agent", "image": "agent:1", "mode": "global"}
    assert not run_module("services", engine, {"services": [agent]})["failed"]
    engine.managed().nodes[other.node_id]["Status"]["State"] = "down"
    result = run_module("services", engine, {"services": [{"name": "agent", "state": "absent"}]})
    assert (result["failed"], result["changed"]) == (False, True), result["msg"]
    assert [task["NodeID"] for task in engine.managed().tasks] == [other.node_id], "the swarm keeps them in its list"


def published(*ports: int) -> list[dict[str, Any]]:
    return [{"target_port": 80, "published_port": port} for port in ports]


def test_chain_of_moved_ports_is_applied_in_order(run_module: Runner) -> None:
    """Each service gets the port that the next one releases. The swarm refuses any other order."""
    names = ["one", "two", "three"]
    engine = running(run_module, *({**WEB, "name": name, "publish": published(8080 + place)} for place, name in enumerate(names)))
    requested = [{"name": name, "publish": published(8081 + place)} for place, name in enumerate(names)]
    result = run_module("services", engine, {"services": requested})
    assert not result["failed"], result["msg"]
    assert [step["item"] for step in result["steps"]] == ["service three", "service two", "service one"]


def test_circular_exchange_of_ports_is_refused(run_module: Runner) -> None:
    engine = running(run_module, *({**WEB, "name": name, "publish": published(port)} for name, port in (("one", 8080), ("two", 8081))))
    requested = [{"name": "one", "publish": published(8081)}, {"name": "two", "publish": published(8080)}]
    result = run_module("services", engine, {"services": requested})
    assert result["failed"] and engine.done == []
    assert result["msg"] == (
        "services one, two: they exchange published ports, and Docker refuses a port that another service still publishes. "
        "First remove the port from one of these services, and run again. Then set its new port."
    )


@pytest.mark.parametrize(("update", "seconds"), [(0, 5), (10, 1)])
def test_module_waits_for_a_change_of_the_placement(run_module: Runner, monkeypatch: pytest.MonkeyPatch, update: int, seconds: int) -> None:
    """The old tasks look like new ones. Before the update starts, it is not in progress either."""
    engine = running(run_module, {**WEB, "publish": published(8080)})
    engine.managed().delays.update, engine.managed().delays.task_stop = update, 10**6
    info = documents.info
    began = run_module.clock.now

    def info_with_time(fake: FakeEngine) -> dict[str, Any]:
        return {**info(fake), "SystemTime": f"2026-11-28T19:01:{int(run_module.clock.now - began):02}Z"}

    monkeypatch.setattr(documents, "info", info_with_time)
    monkeypatch.setattr(documents, "fits", lambda _task, _document: True)
    result = run_module("services", engine, {"services": [{"name": "web", "placement": {"constraints": ["node.role == manager"]}}]})
    assert not result["failed"], result["msg"]
    assert seconds <= run_module.clock.now - began < seconds + 1


@pytest.mark.parametrize(("refusals", "failed"), [(2, False), (100, True)])
def test_recently_released_port_is_requested_again(run_module: Runner, refusals: int, failed: bool) -> None:
    """The swarm also checks the ports of its allocator (swarmkit: checkPortConflicts), which releases a port after the update."""
    engine = running(run_module, {**WEB, "name": "one"}, {**WEB, "name": "two", "publish": published(8080)})
    refused: list[Call] = []

    def refuse(call: Call) -> None:
        if call.body and call.body["Name"] == "one" and len(refused) < refusals:
            refused.append(call)
            raise client._refused(str(call), 400, "port '8080' is already in use by service 'two' (xyz) as an ingress port")

    engine.interfere = refuse
    result = run_module("services", engine, {"services": [{"name": "one", "publish": published(8080)}, {"name": "two", "publish": []}]})
    assert (result["failed"], "port '8080' is already in use by service 'two'" in result.get("msg", "")) == (failed, failed)
    assert run_module.clock.now < 20


def test_service_with_platforms_is_compared_with_the_nodes(run_module: Runner) -> None:
    service = {"name": "web", "image": "x", "placement": {"platforms": [{"os": "linux", "architecture": "amd64"}]}}
    result = run_module("services", new_swarm(), {"services": [service]}, check=True)
    assert (result["failed"], len(result["steps"])) == (False, 1)


@pytest.mark.parametrize("mode", [{}, {"mode": "global", "recreate": True}], ids=["updated", "recreated"])
def test_new_image_does_not_get_the_platforms_of_the_old_one(run_module: Runner, mode: dict[str, Any]) -> None:
    """`docker service create` resolves the digest of an image, and adds its platforms. A new image can be for other ones."""
    engine = new_swarm()
    old = {"Image": f"nginx:1.27@sha256:{'a' * 64}"}
    placement = {"Constraints": ["node.role==manager"], "Platforms": [{"Architecture": "arm64", "OS": "linux"}]}
    spec = {"Name": "web", "Mode": {"Replicated": {}}, "TaskTemplate": {"ContainerSpec": old, "Placement": placement}}
    engine.do(Call("POST", "/services/create", body=spec))
    assert run_module("services", engine, {"services": [{"name": "web", "image": "nginx:1.27"}]})["changed"] is False
    result = run_module("services", engine, {"services": [{"name": "web", "image": NEWER, **mode}]})
    assert not result["failed"], result["msg"]
    (service,) = engine.managed().services.values()
    assert service["Spec"]["TaskTemplate"]["Placement"] == {"Constraints": ["node.role==manager"]}


def test_recreated_service_keeps_its_options_if_the_leader_is_lost(run_module: Runner) -> None:
    """The old service is gone when the run plans again, and the inventory does not have its environment."""
    engine = running(run_module, {**WEB, "env": {"TZ": "UTC"}})
    lost: list[Call] = []

    def lose_leader(call: Call) -> None:
        if call.path == "/services/create" and not lost:
            lost.append(call)
            engine.managed().electing = 10
            raise client._refused(str(call), 500, NO_LEADER)

    engine.interfere = lose_leader
    result = run_module("services", engine, {"services": [{"name": "web", "mode": "global", "recreate": True}]})
    assert lost and not result["failed"], result
    (service,) = engine.managed().services.values()
    assert service["Spec"]["TaskTemplate"]["ContainerSpec"]["Env"] == ["TZ=UTC"]
    assert [step["action"] for step in result["steps"]] == ["remove", "create"]


def test_old_service_is_restored_if_docker_refuses_the_new_one(run_module: Runner) -> None:
    """The next run could not know the environment."""
    engine = running(run_module, {**WEB, "env": {"TZ": "UTC"}})
    (old,) = engine.managed().services.values()

    def refuse(call: Call) -> None:
        if call.path == "/services/create" and "Global" in call.body["Mode"]:
            raise client._refused(str(call), 400, "invalid template")

    engine.interfere = refuse
    result = run_module("services", engine, {"services": [{"name": "web", "mode": "global", "hostname": "{{.No}}", "recreate": True}]})
    assert result["msg"].endswith("(POST /services/create): invalid template (HTTP 400). The previous service web is restored."), result
    (new,) = engine.managed().services.values()
    assert (new["ID"] != old["ID"], new["Spec"]) == (True, old["Spec"])


def test_service_is_not_rolled_back_because_another_one_has_failed(run_module: Runner) -> None:
    engine = running(run_module, WEB, {**WEB, "name": "api"})
    engine.managed().update_outcome = "paused"
    run_module("services", engine, {"services": [{"name": "api", "image": BROKEN}]})
    engine.managed().update_outcome, engine.managed().delays.update = "", 10
    result = run_module("services", engine, {"services": [{"name": "web", "image": NEWER, "on_failure": "rollback"}, {"name": "api"}]})
    assert result["msg"].startswith("The update failed: service api: 0 of 2 tasks running, update paused")
    assert (image(engine), [step["action"] for step in result["steps"]]) == (NEWER, ["update"])


def test_recreated_service_with_an_exact_entry_has_only_its_options(run_module: Runner) -> None:
    engine = running(run_module, {**WEB, "env": {"TZ": "UTC"}})
    entry = {"name": "web", "image": NEWER, "mode": "global", "exact": True, "recreate": True}
    result = run_module("services", engine, {"services": [entry]})
    assert not result["failed"], result
    (service,) = engine.managed().services.values()
    assert (list(service["Spec"]["Mode"]), service["Spec"]["TaskTemplate"]["ContainerSpec"].get("Env")) == (["Global"], None)


def test_log_of_an_exited_task_is_returned_on_request(run_module: Runner) -> None:
    engine = new_swarm()
    engine.log = [b"start\n", b"\x1b[2Jcannot log in with hunter22\n"]
    options = {"services": [{"name": "web", "image": BROKEN, "env": {"PASSWORD": "hunter22", "DEBUG": "t"}}], "wait_timeout": 5}
    assert "logs" not in run_module("services", engine, options)
    assert run_module("services", engine, {**options, "logs": True})["logs"] == {"web": ["start", " [2Jcannot log in with (hidden)"]}


def tmpfs(**options: Any) -> dict[str, Any]:
    return {"services": [{**WEB, "mounts": [{"type": "tmpfs", "target": "/run", "tmpfs_options": options}]}]}


@pytest.mark.parametrize("word", ["uid=1000", "nosuid", "size=1m"])
def test_tmpfs_option_with_which_no_task_starts_is_refused(run_module: Runner, word: str) -> None:
    message = run_module("services", new_swarm(), tmpfs(options=["noexec", word]))["msg"]
    assert message.startswith(f"services[0] (web).mounts[0].tmpfs_options.options: [{word}] is not valid. Use exec or noexec")


def test_noexec_is_the_default_of_every_engine(run_module: Runner) -> None:
    engine = running(run_module, *tmpfs()["services"])
    engine.version = versions.OLDEST
    result = run_module("services", engine, tmpfs(options=["noexec"]))
    assert (result["failed"], result["changed"]) == (False, False)
    assert "needs API 1.46" in run_module("services", engine, tmpfs(options=["exec"]))["msg"]


@pytest.mark.parametrize("number", [400, 440, 444, 500, 550, 555, 600, 640, 644, 660, 700, 750, 755, 777, 1777, 2775])
def test_mode_without_its_leading_zero_is_refused(run_module: Runner, number: int) -> None:
    for options in (tmpfs(mode=number), {"services": [{**WEB, "secrets": [{"source": "key", "mode": number}]}]}):
        assert f"mode: {number} is not valid. Use '{number:04d}' in quotes." in run_module("services", new_swarm(), options)["msg"]
    octal = int(str(number), 8)
    (shown,) = run_module("services", new_swarm(), tmpfs(mode=octal), check=True)["services"]
    assert shown["mounts"][0]["tmpfs_options"]["mode"] == f"{number:04d}", "YAML reads 0644 as the number 420"


def test_swap_needs_engine_29_and_a_memory_limit(run_module: Runner) -> None:
    engine = new_swarm()
    engine.version = versions.OLDEST
    limits = {"memory": "64M", "swap": "0", "memory_swappiness": 0}
    options = {"services": [{**WEB, "limits": limits}]}
    assert "limits.swap: this option needs API 1.52 (Docker 29.0)" in run_module("services", engine, options)["msg"]
    engine.version = versions.NEWEST
    assert "only together with limits.memory" in run_module("services", engine, {"services": [{**WEB, "limits": {"swap": "1G"}}]})["msg"]
    assert run_module("services", engine, options)["changed"]
    assert engine.done[-1].body["TaskTemplate"]["Resources"] == {"Limits": {"MemoryBytes": 64 << 20}, "SwapBytes": 0, "MemorySwappiness": 0}
    assert not run_module("services", engine, options)["changed"]
    exact = run_module("services", engine, {"services": [{**WEB, "limits": {"memory": "64M"}, "exact": True}]})
    assert not exact["failed"] and "SwapBytes" not in engine.done[-1].body["TaskTemplate"]["Resources"]


def test_both_spellings_of_no_process_limit_are_the_same(run_module: Runner) -> None:
    engine = running(run_module, WEB)
    (service,) = engine.managed().services.values()
    service["Spec"]["TaskTemplate"]["Resources"] = {"Limits": {"Pids": -1}}
    for pids in (0, -1):
        assert run_module("services", engine, {"services": [{**WEB, "limits": {"pids": pids}}]}, check=True)["steps"] == []


def test_only_tasks_are_read_during_the_monitor_time(run_module: Runner, monkeypatch: pytest.MonkeyPatch) -> None:
    engine = running(run_module, WEB)
    began, paths, get = run_module.clock.now, [], engine.get
    for task in engine.managed().tasks:
        task["UpdatedAt"] = "2026-01-01T00:00:00Z"

    def read(path: str, query: Any = None) -> Any:
        paths.append(path)
        now = {"SystemTime": f"2026-01-01T00:00:{run_module.clock.now - began:04.1f}Z"}
        return {**get(path, query), **now} if path == "/info" else get(path, query)

    monkeypatch.setattr(engine, "get", read)
    monkeypatch.setattr(rollout, "monotonic", run_module.clock)
    assert not run_module("services", engine, {"services": [WEB]})["failed"]
    assert run_module.clock.now - began == 5
    assert paths.count("/services") <= 4 < paths.count("/tasks")


def without_placement(engine: FakeEngine, spec: str = "Spec") -> dict[str, Any]:
    """The service as version 1.2.1 has created it."""
    (service,) = engine.managed().services.values()
    del service[spec]["TaskTemplate"]["Placement"]
    return service


@pytest.mark.parametrize(
    "option", [{"pinned": True}, {"placement": {"constraints": ["node.role == manager"]}}, {"exact": True, "user": "1"}]
)
def test_neither_an_update_nor_its_rollback_removes_the_placement(run_module: Runner, option: dict[str, Any]) -> None:
    """dockerd panics on each leader if a task differs from its service only by having this section."""
    engine = running(run_module, WEB)
    service = without_placement(engine)
    assert not run_module("services", engine, {"services": [WEB]}, check=True)["changed"]
    for entry in ({**WEB, **option}, {**WEB, "pinned": False, "placement": {"constraints": []}}):
        assert not run_module("services", engine, {"services": [entry]})["failed"]
        assert all(service[spec]["TaskTemplate"]["Placement"] is not None for spec in ("Spec", "PreviousSpec"))


def test_rollback_to_a_spec_without_placement_keeps_an_empty_one(run_module: Runner) -> None:
    engine = running(run_module, WEB)
    engine.managed().update_outcome = "paused"
    run_module("services", engine, {"services": [{"name": "web", "image": BROKEN}]})
    service, engine.managed().update_outcome = without_placement(engine, "PreviousSpec"), ""
    assert "is rolled back" in run_module("services", engine, ROLLBACK)["msg"]
    assert (image(engine), service["Spec"]["TaskTemplate"]["Placement"]) == ("nginx:1.27", {})
