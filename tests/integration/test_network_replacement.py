# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Networks are recreated while services use them: no request is lost, and the next run completes a killed one.

The services run stories/caller.py in containers with the Python of the node, and write their counts to a folder of the node. The only
accepted loss is a bug of the Engine: see `failures`.
"""

import json
import shlex
import time
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path

import pytest
from stories.machines import Machines, eventually
from stories.missed_stops import MissedStops
from stories.playing import Ansible

PROGRAM = Path(__file__).parent / "stories" / "caller.py"
FOLDER = "/srv/meshwork-migration"
NETWORK, PARALLEL = "moving", "0-parallel-to-moving"
SUBNET = "10.20.77.0/24"
CREATE = shlex.split("docker service create --quiet --detach --no-resolve-image --label story=migration --container-label story=migration")
MODULE = "^/usr/bin/python3$"
"""The command line of an Ansible module with pipelining, which reads the program from its standard input."""
LEAST = 10
"""The minimum number of requests per second from each client."""
STEP = 600
"""The timeout of each step in seconds, on a busy machine."""


@pytest.fixture(scope="module")
def swarm(cluster: Machines) -> Iterator[Machines]:
    """The cluster, with the program of the services on each node."""
    for node in cluster.nodes:
        cluster.shell(node, f"mkdir -p {FOLDER}/log; cat > {FOLDER}/caller.py", stdin=PROGRAM.read_text())
    yield cluster
    cluster.everywhere(f"rm -r {FOLDER}")


@contextmanager
def with_network(swarm: Machines, options: str = "") -> Iterator[None]:
    clean(swarm)
    swarm.everywhere(f"rm -f {FOLDER}/log/*")
    swarm.shell(swarm.manager, f"docker network create --driver overlay --label team=blue {options} {NETWORK}")
    yield
    clean(swarm)


@pytest.fixture
def plain(swarm: Machines) -> Iterator[Machines]:
    """The same with an unencrypted network, which is removed afterwards."""
    with with_network(swarm):
        yield swarm


@pytest.fixture
def encrypted(swarm: Machines) -> Iterator[Machines]:
    with with_network(swarm, "--opt encrypted"):
        yield swarm


def clean(swarm: Machines) -> None:
    """Remove the services and networks of these tests, and wait until the tasks have ended."""
    names = swarm.shell(swarm.manager, "docker service ls --filter label=story=migration --format '{{.Name}}'").split()
    if names:
        swarm.shell(swarm.manager, f"docker service rm {' '.join(names)}")
    containers = "docker ps -q --filter label=story=migration"
    eventually(lambda: swarm.everywhere(containers), lambda found: not any(found.values()), 240, "tasks have ended")
    removal = f"docker network rm {NETWORK} {PARALLEL}; docker network ls --format '{{{{.Name}}}}'"
    names_to_remove = {NETWORK, PARALLEL}
    eventually(
        lambda: swarm.shell(swarm.manager, removal, check=False),
        lambda text: not names_to_remove & set(text.split()),
        120,
        "networks are gone",
    )


def service(swarm: Machines, name: str, *options: str, peers: Sequence[str] = (), replicas: int = 1) -> None:
    """A service that answers requests, and sends requests to its peers."""
    mounts = {"/usr": "/usr,ro", "/usr/lib": "/lib,ro", "/usr/lib64": "/lib64,ro", FOLDER: "/story,ro", f"{FOLDER}/log": "/log"}
    words = [
        *CREATE,
        *("--name", name, "--hostname", "{{.Service.Name}}-{{.Task.ID}}", "--replicas", str(replicas)),
        *("--network", f"name={NETWORK},alias={name}-alias"),
        *("--env", f"ME={name}", "--env", f"PEERS={' '.join(peers)}", "--env", f"RATE={12 / replicas:g}", "--stop-grace-period", "60s"),
        *("--health-cmd", "wget -q -O /dev/null http://127.0.0.1:8080/", "--health-interval", "5s", "--health-timeout", "60s"),
        *("--health-retries", "20", "--update-failure-action", "continue", "--label", "meshwork.swarm.disposable=/log"),
        *(word for source, target in mounts.items() for word in ("--mount", f"type=bind,src={source},dst={target}")),
        *options,
        *("meshwork-lab:1", "/usr/bin/python3", "/story/caller.py"),
    ]
    swarm.shell(swarm.manager, shlex.join(words))


def quick(swarm: Machines, name: str) -> None:
    """A service that starts and stops fast."""
    words = ("--name", name, "--network", f"name={NETWORK},alias={name}-alias", "--env", "DRAIN=0", "meshwork-lab:1", "/serve")
    swarm.shell(swarm.manager, shlex.join([*CREATE, *words]))


def converged(swarm: Machines) -> None:
    def replicas() -> list[str]:
        return swarm.shell(swarm.manager, "docker service ls --filter label=story=migration --format '{{.Replicas}}'").split()

    eventually(replicas, lambda found: all(each.split("/")[0] == each.split("/")[1] for each in found), 600, "all tasks run")


def counted(swarm: Machines) -> dict[str, tuple[int, int]]:
    """The requests and failures of each client so far, including those of earlier tasks."""
    totals: dict[str, tuple[int, int]] = {}
    for text in swarm.everywhere(f"cat {FOLDER}/log/*.counts 2>/dev/null | sed 's/}}}}/}}}}\\n/g; s/}}{{/}}\\n{{/g'", check=False).values():
        for line in text.splitlines():
            counts = json.loads(line)
            for requests, failed in counts["counts"].values():
                before = totals.get(counts["me"], (0, 0))
                totals[counts["me"]] = (before[0] + requests, before[1] + failed)
    return totals


def await_steady_traffic(swarm: Machines, clients: Sequence[str]) -> None:
    """Wait until each client has sent 150 requests in a row without a failure.

    A client can start before its peer. These failures reach its counts seconds later, and are not caused by the replacement.
    """
    history: list[dict[str, tuple[int, int]]] = []

    def since_last_failure() -> list[int]:
        now = counted(swarm)
        history.append(now)
        return [
            max((now[client][0] - then[client][0] for then in history if client in then and then[client][1] == now[client][1]), default=0)
            for client in clients
            if client in now
        ]

    eventually(since_last_failure, lambda sent: len(sent) == len(clients) and min(sent) >= 150, 120, "clients call without a failure")


def failures(swarm: Machines) -> tuple[list[str], list[str]]:
    """The failed requests in two lists: those after a stop that the Engine of the client has missed, and all others."""
    missed = MissedStops(swarm)
    after_missed_stop: list[str] = []
    others: list[str] = []
    for node, text in swarm.everywhere(f"cat {FOLDER}/log/*.failures 2>/dev/null", check=False).items():
        for line in text.splitlines():
            explained = missed.explain(node, float(line.split()[0]))
            (after_missed_stop if explained else others).append(f"{node}: {line}")
    return after_missed_stop, others


def recreate(ansible: Ansible, swarm: Machines, *services: str, **options: object) -> None:
    """Recreate the network with these options."""
    requested = {"networks": [{"name": NETWORK, "replace": "rolling", **options}], "wait_timeout": STEP}
    done = ansible.module(swarm.manager, "networks", requested, timeout=12 * STEP).succeeded().only
    assert done.changed
    assert done.values["steps"][0]["impact"].startswith(f"{4 * len(services)} rolling updates follow"), done.values["steps"][0]


def spec(swarm: Machines, name: str) -> dict[str, object]:
    """The spec of a service with the names of its networks instead of their IDs."""
    text = swarm.shell(swarm.manager, f"docker service inspect {name} --format '{{{{json .Spec}}}}'")
    for line in swarm.shell(swarm.manager, "docker network ls --no-trunc --format '{{.ID}} {{.Name}}'").splitlines():
        identity, network = line.split()
        text = text.replace(identity, network)
    found: dict[str, object] = json.loads(text)
    return found


def recreate_without_lost_requests(
    swarm: Machines, ansible: Ansible, services: Sequence[str], clients: Sequence[str], figures: list[str], **options: object
) -> None:
    """Recreate the network with these options while the services send requests. Their settings must stay the same."""
    converged(swarm)
    await_steady_traffic(swarm, clients)
    swarm.everywhere(f"rm -f {FOLDER}/log/*.failures")
    before, specs, began = counted(swarm), {name: spec(swarm, name) for name in services}, time.monotonic()
    recreate(ansible, swarm, *services, **options)
    seconds = time.monotonic() - began
    assert {name: spec(swarm, name) for name in services} == specs
    after = counted(swarm)
    requests = sum(after[client][0] - before[client][0] for client in clients)
    failed = sum(after[client][1] - before[client][1] for client in clients)
    each = ", ".join(f"{client} {(after[client][0] - before[client][0]) / seconds:.1f}/s" for client in clients)
    figures.append(f"{' and '.join(services)}: {requests} requests, {failed} failed, in {seconds:.0f} s ({each})")
    after_missed_stop, others = failures(swarm)
    figures.extend(f"lost because the Engine missed the stop of a task: {line}" for line in after_missed_stop)
    assert not others and failed <= len(after_missed_stop), "\n".join(others)
    assert all((after[client][0] - before[client][0]) / seconds >= LEAST for client in clients), figures[-1]


def test_a_client_and_its_server_lose_requests_only_to_the_engines_race(plain: Machines, ansible: Ansible, figures: list[str]) -> None:
    service(plain, "server", replicas=2)
    service(plain, "client", peers=["server"])
    recreate_without_lost_requests(plain, ansible, ["client", "server"], ["client"], figures, encrypted=True)
    recreated = plain.inspect("network", NETWORK)
    assert "encrypted" in recreated["Options"] and recreated["Labels"]["team"] == "blue"


def test_two_services_that_call_each_other_lose_requests_only_to_the_engines_race(
    encrypted: Machines, ansible: Ansible, figures: list[str]
) -> None:
    """One service resolves the alias for each request. The other one resolves the name only when it starts."""
    service(encrypted, "one", peers=["other-alias"])
    service(encrypted, "other", "--env", "RESOLVE=once", peers=["one"])
    recreate_without_lost_requests(encrypted, ansible, ["one", "other"], ["one", "other"], figures, subnets=[{"subnet": SUBNET}])
    recreated = encrypted.inspect("network", NETWORK)
    assert ("encrypted" in recreated["Options"], recreated["IPAM"]["Config"][0]["Subnet"]) == (True, SUBNET)


def objects(swarm: Machines) -> str:
    """The networks, and the services with their networks."""
    line = (
        "docker network ls --filter driver=overlay --no-trunc --format '{{.ID}} {{.Name}}' | sort; docker service inspect --format "
        "'{{.Spec.Name}} {{json .Spec.TaskTemplate.Networks}} {{json .Spec.Labels}}' $(docker service ls -q --filter label=story=migration)"
    )
    return swarm.shell(swarm.manager, line)


def test_the_next_run_continues_after_a_kill_at_any_step(plain: Machines, ansible: Ansible, figures: list[str]) -> None:
    """Each run is killed on the manager as soon as it has changed something."""
    for name in ("left", "right"):
        quick(plain, name)
    converged(plain)
    specs = {name: spec(plain, name) for name in ("left", "right")}
    requested = {"networks": [{"name": NETWORK, "encrypted": True, "replace": "rolling"}], "wait_timeout": STEP}
    killed: list[str] = []
    with ThreadPoolExecutor(1) as pool:
        while True:
            assert len(killed) < 30, killed
            before = objects(plain)
            run = pool.submit(ansible.module, plain.manager, "networks", requested, timeout=4 * STEP)
            while not run.done() and objects(plain) == before:
                time.sleep(0.2)
            if not run.done():
                plain.shell(plain.manager, f"pkill -9 -f '{MODULE}'", check=False)
            last = run.result()
            if last.returncode == 0:
                break
            assert "steps" not in last.only.values, last.only.message
            killed.append(objects(plain))
    assert len(set(killed)) >= 8, "the runs must be killed in every stage"
    figures.append(f"killed {len(killed)} times, in {len(set(killed))} stages")
    assert "encrypted" in plain.inspect("network", NETWORK)["Options"]
    assert PARALLEL not in plain.shell(plain.manager, "docker network ls --format '{{.Name}}'").split()
    assert {name: spec(plain, name) for name in ("left", "right")} == specs
    assert not ansible.module(plain.manager, "networks", requested).succeeded().only.changed


def test_after_a_rollback_the_service_stays_on_its_network(plain: Machines, ansible: Ansible) -> None:
    """The tasks fail on two networks, so Docker rolls the update back. After a fix, the next run completes the replacement."""
    frail = 'test "$(ls /sys/class/net | grep -c eth)" -lt 3 && exec /serve'
    words = ("--name", "frail", "--network", NETWORK, "--update-failure-action", "rollback", "--update-monitor", "5s")
    plain.shell(plain.manager, shlex.join([*CREATE, *words, "meshwork-lab:1", "sh", "-c", frail]))
    converged(plain)
    before = spec(plain, "frail")
    requested = {"networks": [{"name": NETWORK, "encrypted": True, "replace": "rolling"}], "wait_timeout": STEP}
    for _run in range(2):
        failed = ansible.module(plain.manager, "networks", requested, timeout=4 * STEP)
        assert failed.returncode != 0 and "frail" in failed.only.message, failed.output
        assert spec(plain, "frail")["TaskTemplate"] == before["TaskTemplate"]
        assert plain.inspect("service", "frail")["UpdateStatus"]["State"] == "rollback_completed"
        # Docker can report the rollback as completed before its task runs
        eventually(lambda: plain.tasks("frail"), lambda tasks: len(tasks) == 1, 60, "the task of the rollback runs")
    plain.shell(plain.manager, "docker service update --quiet --args /serve frail", timeout=STEP)
    ansible.module(plain.manager, "networks", requested, timeout=4 * STEP).succeeded()
    assert "encrypted" in plain.inspect("network", NETWORK)["Options"]
    assert PARALLEL not in plain.shell(plain.manager, "docker network ls --format '{{.Name}}'").split()
    assert len(plain.tasks("frail")) == 1


def test_a_refusal_lists_the_services_on_the_network(plain: Machines, ansible: Ansible) -> None:
    quick(plain, "left")
    before = objects(plain)
    for policy, fix in (
        ("never", "`replace: rolling` to recreate it with rolling updates of service left"),
        ("unused", "Set `replace: rolling`"),
    ):
        message = ansible.module(
            plain.manager, "networks", {"networks": [{"name": NETWORK, "encrypted": True, "replace": policy}]}
        ).refused()
        assert "left" in message and fix in message
    assert objects(plain) == before
