# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module services waits for real tasks and jobs, shows their errors, and loses no request."""

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from stories.machines import Machines
from stories.playing import Ansible, Run
from stories.watching import polled

PROGRAM = Path(__file__).parent / "stories" / "caller.py"
IMAGE = "meshwork-lab:1"
NOT_PULLED = re.compile('No such image: meshwork-lab:absent|failed to resolve reference "docker.io/library/meshwork-lab:absent"')
"""The error of a task before Engine 29, and since."""


@pytest.fixture
def removed(cluster: Machines) -> Iterator[None]:
    """Remove services named story-* after the test."""
    yield
    cluster.shell(cluster.manager, "docker service rm $(docker service ls --quiet --filter name=story-) || true")


@pytest.mark.usefixtures("removed")
def test_progress_is_shown_and_a_missing_image_ends_the_wait(cluster: Machines, ansible: Ansible) -> None:
    def run(image: str, terminal: bool) -> Run:
        requested = {"services": [{"name": "story-moves", "image": image, "replicas": 2}], "wait_timeout": 120}
        return ansible.module(cluster.manager, "services", requested, terminal=terminal)

    first = run(IMAGE, terminal=True).succeeded()
    lines = [line.strip() for line in first.output.splitlines() if line.startswith("story-moves ")]
    assert len(lines) >= 2 and lines[0].startswith("story-moves 0/2 running, ") and lines[-1] == "story-moves 2/2 running"
    assert any(f"({node}" in lines[0] for node in cluster.nodes), lines
    assert first.only.changed and first.only.description == ["create service story-moves: meshwork-lab:1, 2 replicas"]
    # The run ends before the timeout. Engine 29 does not pause the update, since the task neither starts nor fails
    message = run("meshwork-lab:absent", terminal=False).refused()
    assert message.startswith(("The update failed: service story-moves: ", "The tasks cannot run: ")) and NOT_PULLED.search(message)
    # Docker creates the tasks of a new service again and again. The run ends when each node has refused them
    cluster.shell(cluster.manager, "docker service rm story-moves")
    message = run("meshwork-lab:absent", terminal=False).refused()
    assert message.startswith("The tasks cannot run: service story-moves: ") and NOT_PULLED.search(message)
    assert "0 of 2 tasks running" in message and any(f"({node}: " in message for node in cluster.nodes)


@pytest.mark.usefixtures("removed")
def test_failed_update_is_rolled_back_with_on_failure(cluster: Machines, ansible: Ansible) -> None:
    def run(**options: Any) -> Run:
        requested = {"services": [{"name": "story-back", "replicas": 1, "on_failure": "rollback", **options}], "wait_timeout": 90}
        return ansible.module(cluster.manager, "services", requested)

    run(image=IMAGE).succeeded()
    failed = run(image="meshwork-lab:absent")
    assert failed.returncode != 0
    assert NOT_PULLED.search(failed.only.message) and "Timed out" not in failed.only.message, failed.only.message
    assert failed.only.message.endswith("The run then applied this step: roll back service story-back to its previous version.")
    found = cluster.inspect("service", "story-back")
    assert found["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"] == IMAGE
    assert found["UpdateStatus"]["State"] == "rollback_completed"
    assert len(cluster.tasks("story-back")) == 1
    assert not run(image=IMAGE).succeeded().only.changed


@pytest.mark.usefixtures("removed")
def test_module_waits_until_jobs_have_completed(cluster: Machines, ansible: Ansible) -> None:
    def run(command: str, **options: Any) -> Run:
        job = {"name": "story-job", "image": IMAGE, "mode": "replicated-job", "total_completions": 2, "max_concurrent": 2}
        restart = {"restart_policy": {"condition": "none"}}
        return ansible.module(cluster.manager, "services", {"services": [{**job, **restart, "command": ["sh", "-c", command], **options}]})

    def ended() -> list[str]:
        line = "docker service ps story-job --no-trunc --format '{{.ID}} {{.CurrentState}}'"
        return [each.split()[0] for each in cluster.shell(cluster.manager, line).splitlines() if " Complete " in each]

    assert run("true").succeeded().only.changed
    first = ended()
    assert len(first) == 2
    assert run("true", force=True).succeeded().only.description == ["force an update of service story-job"]
    # the swarm removes the tasks of the last iteration later
    assert len(set(ended()) - set(first)) == 2
    message = run("exit 4", total_completions=1, max_concurrent=1).refused()
    assert message.startswith("The job failed: service story-job: 0 of 1 tasks completed (")
    assert "non-zero exit (4)" in message and any(f"({node}: " in message for node in cluster.nodes)
    # Docker restarts both tasks without end
    message = run("exit 5").refused()
    assert message.startswith("The job failed: service story-job: 0 of 2 tasks completed (")


@pytest.mark.usefixtures("removed")
def test_old_task_on_a_paused_node_is_not_waited_for(cluster: Machines, ansible: Ansible) -> None:
    """Docker does not replace the task of a global service on a paused node."""

    def run(**options: Any) -> Run:
        return ansible.module(cluster.manager, "services", {"services": [{"name": "story-each", **options}], "wait_timeout": 120})

    options = {"image": IMAGE, "mode": "global", "update_config": {"monitor": "1s"}}
    run(**options).succeeded()
    before = cluster.tasks("story-each")
    paused = cluster.workers[0]
    cluster.shell(cluster.manager, f"docker node update --availability pause {paused}")
    try:
        run(**options, env={"COLOUR": "green"}).succeeded()
        after = cluster.tasks("story-each")
        assert {after[task] for task in set(before) & set(after)} == {paused}
    finally:
        cluster.shell(cluster.manager, f"docker node update --availability active {paused}")


@pytest.mark.usefixtures("removed")
def test_no_request_is_lost_when_a_service_is_scaled_forced_and_updated(cluster: Machines, ansible: Ansible, figures: list[str]) -> None:
    """Clients send requests to every node all the time. The service answers only after its start, and for a while after SIGTERM."""
    folder, port = "/srv/meshwork-loss", 8095
    for node in cluster.nodes:
        cluster.shell(node, f"mkdir -p {folder}/log; cat > {folder}/caller.py", stdin=PROGRAM.read_text())
    mounts = {"/usr": "/usr", "/usr/lib": "/lib", "/usr/lib64": "/lib64", folder: "/story"}
    service = {
        "name": "story-loss",
        "image": IMAGE,
        "command": ["/usr/bin/python3", "/story/caller.py"],
        "mounts": [
            *({"type": "bind", "source": source, "target": target, "read_only": True} for source, target in mounts.items()),
            {"type": "bind", "source": f"{folder}/log", "target": "/log"},
        ],
        "publish": [{"target_port": 8080, "published_port": port}],
        "healthcheck": {
            "test": ["CMD-SHELL", "wget -q -O /dev/null http://127.0.0.1:8080/"],
            "interval": "2s",
            "timeout": "30s",
            "retries": 10,
        },
        "labels": {"meshwork.swarm.disposable": "/log"},
        "stop_grace_period": "60s",
        "update_config": {"order": "start-first", "monitor": "2s"},
    }

    def changed(**options: Any) -> float:
        requested = {"services": [{**service, "env": {"ME": "loss"}, **options}], "wait_timeout": 400}
        run = ansible.module(cluster.manager, "services", requested, timeout=500).succeeded()
        assert run.only.changed
        return run.seconds

    changed(replicas=2)
    with polled(cluster, [port], timeout=15) as answers:
        spent = {
            "scaled up": changed(replicas=3),
            "updated": changed(replicas=3, env={"ME": "loss", "COLOUR": "green"}),
            "forced": changed(replicas=3, env={"ME": "loss", "COLOUR": "green"}, force=True),
            "scaled down": changed(replicas=1, env={"ME": "loss", "COLOUR": "green"}),
        }
    durations = ", ".join(f"{change} in {seconds:.0f} s" for change, seconds in spent.items())
    figures.append(f"{answers.total} requests from outside, {answers.failed} failed: {durations}")
    assert answers.total > 200 and answers.failed == 0, figures[-1]
