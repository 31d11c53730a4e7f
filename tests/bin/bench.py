# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the playbook ``site`` with community.docker, and its controller with two pings: ``make bench``.

For each number of networks and services in ``BENCH_SIZES`` (1,5,20), each tool creates the same swarm on new nodes of the lab ``LAB_NAME``
(bench), and then runs again without anything to do: the whole job, and only the networks and services. The playbook ``stack`` is compared
with ``docker stack deploy``. ``BENCH_PARTS`` selects some of large (15 nodes and 200 services), sizes, deploys, roles, waits, output,
pairs, inputs and controller. With ``BENCH_EXISTING_LAB=1``, the part roles uses a running lab of three nodes, of which only node1 can
be a manager.
Prints tables, and updates the measured parts in .build/bench/results.json.
"""

import json
import os
import shlex
import shutil
import sys
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from importlib import metadata
from pathlib import Path
from typing import Any

from demo import require_no_change, table
from phases import CHECKOUT, Phase, PhaseFailed, Track, run

Json = dict[str, Any]
FOLDER = CHECKOUT / ".build" / "bench"
RESULTS = FOLDER / "results.json"
LOGS = FOLDER / "logs"
INVENTORY = FOLDER / "inventory"
PEER = FOLDER / "peer"
"""The collections of the newest package `ansible`."""
HOME = FOLDER / "home"
CACHES = HOME / "meshwork.swarm"
"""What the controller keeps between runs. A cold run begins without it, as a CI job does."""
LAB_NAME = os.environ.get("LAB_NAME") or "bench"
LAB = f"tests/lab/lab --name {LAB_NAME}"
MANAGER = [*shlex.split(LAB), "exec", "node1", "--"]
SIZES = sorted(int(size) for size in (os.environ.get("BENCH_SIZES") or "1,5,20").split(","))
ALL_PARTS = ("large", "sizes", "deploys", "roles", "waits", "output", "pairs", "inputs", "controller")
PARTS = (os.environ.get("BENCH_PARTS") or ",".join(ALL_PARTS)).split(",")
EXISTING_LAB = os.environ.get("BENCH_EXISTING_LAB") == "1"
BYTECODE = "/usr/lib/python3/dist-packages/meshlab_bytecode.pth"
"""Turns on the cache of the lab. Real hosts compile the modules on each run."""

SITE, ROLES, COMMUNITY = "site.yml", "roles", "community.docker"
SAME_RESULT = "same result"
"""The second peer: a playbook with community.docker that also limits the logs, closes the ports and waits for its tasks."""
SITE_COMMAND = ["ansible-playbook", "-i", str(INVENTORY), "playbooks/site.yml"]
IMAGE = "meshwork-lab:1"
POOL, POOL_SIZE = "10.30.0.0/16", 24
REPLICAS = "docker service ls --format '{{.Replicas}}'"

RUNS, RUN_SECONDS = 3, 25.0
"""A converged run is repeated up to three times, until 25 s have passed. The fastest run counts."""
REPLAYED = (5, 50, 500)
"""The numbers of hosts whose answers are replayed."""
LIMITS = (
    ("whole job, first run", 1, "first", "first", 1.6),
    ("whole job, converged", 1, "converged", "converged", 0.35),
    ("only networks and services, converged", 1, "objects", "objects", 1.5),
    ("only networks and services, converged", 5, "objects", "objects", 1.0),
    ("first run", 20, "first", "first", 1.0),
    ("whole job against the networks and services of the peer, converged", 20, "converged", "objects", 0.16),
    ("first run on 15 nodes", 200, "first", "first", 0.57),
    ("whole job on 15 nodes, converged", 200, "converged", "converged", 0.1),
)
"""The goals: a name, the number of services, the run of `site`, that of community.docker, and the highest ratio of their seconds."""
SAME_RESULT_RATIO = 0.9
"""The goal for the first run with one service, against the second peer."""
ROLE_RATIO, ROLE_TASKS = 0.5, 51
"""The goals for a converged run of six roles: its time against that of community.docker, and the tasks in its log."""
DEPLOY_SECONDS = 5.0
"""How much longer than the docker CLI the playbook `stack` can take."""
COMPOSE = "services: {app: {image: 'meshwork-lab:${TAG}'}}"
PREVIOUS_RELEASE = "44b82f7f"
INPUT_SECONDS = dict.fromkeys(("port range", "port range in Compose", "aliases", "nesting"), 5.0)
"""The CPU seconds of `validate` for these large inputs."""
INPUT_GROWTH = 1.5
"""How much more an entry can cost in the larger size of an input."""
OUTPUT_LIMITS = {"tasks": 35, "lines": 150, "skipping lines": 10}


@dataclass(frozen=True)
class Tool:
    """The command for the whole job, and the tags that select only the networks and the services. Without them, it runs once."""

    name: str
    command: Sequence[str]
    tags: str = ""


@dataclass(frozen=True)
class Job:
    """The size of a swarm. The first `running` services have one task, and the others none."""

    services: int
    networks: int
    running: int
    nodes: int = 3
    lab_options: str = ""
    with_tags: bool = True
    """Whether the tools also run for the objects alone. With many of them, this takes the peer as long as the whole job."""


SMALL = [Job(services=size, networks=size, running=size) for size in SIZES]
LARGE = Job(services=200, networks=20, running=30, nodes=15, lab_options="--memory 900 --timeout 900", with_tags=False)


def objects(job: Job) -> Json:
    """The variables of the inventory. The services take the networks in turn."""
    names = [f"bench{number}" for number in range(job.networks)]
    subnets = [{"subnet": f"10.20.{number}.0/24", "gateway": f"10.20.{number}.1"} for number in range(job.networks)]
    services = []
    for number in range(job.services):
        network = {"name": names[number % job.networks]}
        services.append({"name": f"bench{number}", "image": IMAGE, "replicas": int(number < job.running), "networks": [network]})
    return {
        "swarm_settings": {"default_addr_pool": [POOL], "subnet_size": POOL_SIZE},
        "swarm_networks": [{"name": name, "subnets": [subnet]} for name, subnet in zip(names, subnets, strict=True)],
        "swarm_services": services,
    }


def tools() -> list[Tool]:
    """All tools. The playbook `site` is the last one, so that its swarm remains."""
    peer = ["env", f"ANSIBLE_COLLECTIONS_PATH={PEER}", "ansible-playbook", "-i", str(INVENTORY)]
    community = [*peer, "tests/bench/community_docker.yml"]
    same_result = [*peer, "tests/bench/same_result.yml"]
    return [Tool(COMMUNITY, community, "objects"), Tool(SAME_RESULT, same_result), Tool(SITE, SITE_COMMAND, "networks,services")]


def environment() -> dict[str, str]:
    return os.environ | {
        "PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}",
        "ANSIBLE_CONFIG": str(CHECKOUT / "ansible.cfg"),
        # both tools keep their bytecode, as they do by default
        "PYTHONDONTWRITEBYTECODE": "",
        "ANSIBLE_HOME": str(HOME),
        "ANSIBLE_NOCOLOR": "1",
        "ANSIBLE_SSH_EXECUTABLE": str(CHECKOUT / "tests" / "bench" / "ssh"),
        "BENCH_MODULE_RUNS": str(LOGS / "module-runs.txt"),
    }


def perform(*phases: Phase) -> None:
    """Run phases in parallel. Raises PhaseFailed."""
    list(run(sys.stdout, *(Track([phase], environment()) for phase in phases)))


def write_variables(variables: Mapping[str, Any]) -> None:
    path = INVENTORY / "group_vars" / "swarm.json"
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(json.dumps(variables, indent=1))


def in_lab(title: str, *commands: str) -> None:
    perform(Phase(title, ["sh", "-c", " && ".join(f"{LAB} {command}" for command in commands)], LOGS / "lab.log"))


def on_each_node(job: Job, command: str) -> list[str]:
    return [f"exec node{number} -- {command}" for number in range(1, job.nodes + 1)]


def prepare_nodes(job: Job) -> None:
    in_lab("prepare the nodes", f"inventory --managers 1 > {INVENTORY}/hosts.yml", *on_each_node(job, f"mv {BYTECODE} {BYTECODE}.off"))


def new_nodes(job: Job) -> None:
    in_lab("new nodes", "down", f"up --nodes {job.nodes} {job.lab_options}")
    prepare_nodes(job)


@contextmanager
def lab_for(job: Job) -> Iterator[None]:
    """New nodes, or those of the existing lab, which gets its cache back."""
    if not EXISTING_LAB:
        new_nodes(job)
        yield
        return
    prepare_nodes(job)
    try:
        yield
    finally:
        in_lab("restore the cache of the lab", *on_each_node(job, f"mv {BYTECODE}.off {BYTECODE}"))


def measure(job: Job) -> Json:
    """The seconds of the first run, which is cold, and of a converged run of each tool, and the module runs on each host."""
    write_variables(objects(job))
    all_running = f"""until [ "$({REPLICAS} | grep -cx 1/1)" = {job.running} ]; do sleep 0.5; done"""
    results = {}
    for tool in tools():
        name = f"{job.services}-{tool.name.replace(' ', '-')}"
        new_nodes(job)
        create = Phase(f"{tool.name}: create {job.services} services on {job.nodes} nodes", tool.command, LOGS / f"{name}-first.log")
        wait = Phase("wait until all tasks run", [*MANAGER, f"timeout 600 sh -c {shlex.quote(all_running)}"], LOGS / f"{name}-wait.log")
        shutil.rmtree(CACHES, ignore_errors=True)
        perform(create)
        perform(wait)
        results[tool.name] = {"first": create.seconds + wait.seconds}
        if not tool.tags:
            continue
        again = Phase(f"{tool.name}: run again", tool.command, LOGS / f"{name}-converged.log")
        part = Phase(f"{tool.name}: only networks and services", [*tool.command, "--tags", tool.tags], LOGS / f"{name}-objects.log")
        results[tool.name] |= converged(again, check_recap=True)
        if job.with_tags:
            results[tool.name]["objects"] = converged(part, check_recap=True)["converged"]
        if tool.name == SITE:
            repeated = {"converged": again, "objects": part} if job.with_tags else {"converged": again}
            results[SITE]["cold"] = {kind: cold_seconds(phase) for kind, phase in repeated.items()}
    return results


def measure_roles() -> Json:
    """The seconds and the tasks of a converged run with one service, for the roles and for community.docker."""
    job = Job(services=1, networks=1, running=1)
    variables = objects(job)
    if EXISTING_LAB:
        # the address pool of a swarm cannot change
        del variables["swarm_settings"]
    write_variables(variables)
    community = tools()[0]
    commands = {COMMUNITY: community.command, ROLES: ["ansible-playbook", "-i", str(INVENTORY), "tests/bench/roles.yml"]}
    results = {}
    for name, command in commands.items():
        with lab_for(job):
            perform(Phase(f"{name}: create one service", command, LOGS / f"roles-{name}-first.log"))
            again = Phase(f"{name}: run again", command, LOGS / f"roles-{name}-converged.log")
            results[name] = converged(again, check_recap=True)
        results[name]["tasks"] = count_output(again.log.read_text())["tasks"]
    return results


def measure_deploys() -> Json:
    """The seconds until a stack runs another image, with the docker CLI and with the playbook, and a run without a change."""
    compose = FOLDER / "compose.yml"
    compose.write_text(COMPOSE)
    tag = f"for tag in $(seq 0 {RUNS}); do docker tag {IMAGE} meshwork-lab:bench$tag; done; echo {shlex.quote(COMPOSE)} >/root/compose.yml"
    perform(*(Phase("tag the image", [*shlex.split(LAB), "exec", f"node{n}", "--", tag], LOGS / f"tag-{n}.log") for n in (1, 2, 3)))

    def cli(number: int) -> list[str]:
        return [*MANAGER, f"TAG=bench{number} docker stack deploy --detach=false --resolve-image never -c /root/compose.yml by-cli"]

    def playbook(number: int) -> list[str]:
        variables = {"stack": "by-playbook", "file": str(compose), "stack_options": {"env": {"TAG": f"bench{number}"}}}
        return ["ansible-playbook", "-i", str(INVENTORY), "playbooks/stack.yml", "-e", json.dumps(variables)]

    results = {}
    for name, command in (("docker", cli), ("stack.yml", playbook)):
        phases = [Phase(f"{name}: deploy {number}", command(number), LOGS / f"deploy-{name}-{number}.log") for number in range(RUNS + 1)]
        for phase in phases:
            perform(phase)
        results[name] = min(phase.seconds for phase in phases[1:])
    results["stack.yml, converged"] = converged(phases[-1], check_recap=True)["converged"]
    seconds = []
    for number in range(RUNS):
        words = [*playbook(number), "-e", "swarm_compare=false"]
        phase = Phase(f"stack.yml without the comparison: deploy {number}", words, LOGS / f"deploy-uncompared-{number}.log")
        perform(phase)
        seconds.append(phase.seconds)
    results["stack.yml, without the comparison"] = min(seconds)
    shutil.rmtree(CACHES, ignore_errors=True)
    cold = Phase("stack.yml: deploy with a cold controller", playbook(RUNS), LOGS / "deploy-cold.log")
    perform(cold)
    results["stack.yml, cold"] = cold.seconds
    results["stack.yml, converged and cold"] = cold_seconds(cold)
    return results


def measure_waits() -> list[Json]:
    """The seconds until `site` fails for a cause that it knows."""
    new_nodes(SMALL[0])
    on_node3 = {"name": "web", "image": IMAGE, "placement": {"constraints": ["node.hostname == node3"]}}
    write_variables({"swarm_services": [on_node3]})
    perform(Phase("create the swarm", SITE_COMMAND, LOGS / "waits-swarm.log"))
    rows = []

    def fail(cause: str, service: Json, words: str, *options: str) -> None:
        write_variables({"swarm_services": [service]})
        command = ["sh", "-c", f"! {shlex.join([*SITE_COMMAND, *options])}"]
        phase = Phase(f"site.yml fails: {cause}", command, LOGS / f"waits-{len(rows)}.log")
        perform(phase)
        if words not in " ".join(phase.log.read_text().split()):
            raise PhaseFailed(phase.failure(f"the run does not say {words!r}"))
        rows.append({"cause": cause, "time": f"{phase.seconds:.1f} s"})

    for number, mode in enumerate(("host", "ingress")):
        port = {"published_port": 9000 + number, "target_port": 8081, "mode": mode}
        fail(f"a wrong target port in the mode {mode}", {"name": mode, "image": IMAGE, "publish": [port]}, "8081")
    is_down = 'until docker node inspect node3 --format "{{.Status.State}}" | grep -q down; do sleep 1; done'
    in_lab("kill node3", "fault kill node3", f"exec node1 -- {shlex.quote(f'timeout 120 sh -c {shlex.quote(is_down)}')}")
    fail("a pin to a dead node", {**on_node3, "env": {"RELEASE": "2"}}, "node3", "--tags", "services", "--limit", "node1")
    return rows


def measure_pairs() -> list[Json]:
    """The medians of alternating runs of the previous release and of HEAD."""
    command = [sys.executable, "tests/bench/pairs.py", LAB_NAME, PREVIOUS_RELEASE]
    phase = Phase(f"pairs with {PREVIOUS_RELEASE}", command, LOGS / "pairs.log")
    perform(phase)
    rows: list[Json] = json.loads(phase.log.read_text())
    return rows


def cold_seconds(again: Phase) -> float:
    """The seconds of a run without a change, for which only the hosts have their caches."""
    return float(converged(again, check_recap=True, cold=True)["converged"])


def converged(again: Phase, check_recap: bool, cold: bool = False) -> Json:
    """The seconds of the fastest run, and its module runs on each host. With `check_recap`, a change raises PhaseFailed."""
    module_runs = LOGS / "module-runs.txt"
    seconds: list[float] = []
    while len(seconds) < RUNS and sum(seconds) < RUN_SECONDS:
        module_runs.write_text("")
        if cold:
            shutil.rmtree(CACHES, ignore_errors=True)
        phase = Phase(again.title, again.command, again.log)
        perform(phase)
        if check_recap:
            require_no_change(phase)
        seconds.append(phase.seconds)
    return {"converged": min(seconds), "module_runs": Counter(module_runs.read_text().split())}


def measure_diagnosis(size: int) -> Json:
    """The seconds of the playbook `doctor` on the swarm of the lab, its module runs and its findings."""
    report = LOGS / f"{size}-findings.json"
    variables = json.dumps({"doctor_fail": False, "doctor_report_path": str(report)})
    command = ["ansible-playbook", "-i", str(INVENTORY), "playbooks/doctor.yml", "-e", variables]
    result = converged(Phase("doctor.yml", command, LOGS / f"{size}-doctor.log"), check_recap=False)
    return {
        "services": size,
        "doctor.yml": f"{result['converged']:.1f} s",
        "module runs per host": module_runs(result),
        "findings": len(json.loads(report.read_text())),
    }


def measure_output() -> dict[str, int]:
    """How much the first run of the demo prints."""
    new_nodes(SMALL[0])
    command = ["env", f"LAB_NAME={LAB_NAME}", "LAB_MANAGERS=1", "ansible-playbook", "-i", "inventories/lab", "playbooks/site.yml"]
    phase = Phase("first run of the demo", command, LOGS / "demo.log")
    perform(phase)
    return count_output(phase.log.read_text())


def count_output(output: str) -> dict[str, int]:
    lines = output.splitlines()
    tasks, skipping = (sum(line.startswith(begin) for line in lines) for begin in ("TASK [", "skipping:"))
    return {"tasks": tasks, "lines": len(lines), "skipping lines": skipping}


def measure_inputs() -> list[Json]:
    """The CPU seconds of `validate` and of the plan for large inventories. The program needs the packages of the tests."""
    phase = Phase("large inputs", [sys.executable, "tests/bench/large_inputs.py"], LOGS / "inputs.log")
    perform(phase)
    rows: list[Json] = json.loads(phase.log.read_text())
    return rows


def input_goals(rows: Sequence[Json]) -> Iterator[tuple[str, float, float]]:
    """The goals of the part inputs. The second row of an input has its larger size."""
    first: dict[str, Json] = {}
    for row in rows:
        name, small = row["input"], first.setdefault(row["input"], row)
        if name in INPUT_SECONDS:
            yield f"CPU seconds of validate: {name}, {row['size']}", row["validate"], INPUT_SECONDS[name]
        for kind in ("validate", "first plan", "converged plan"):
            if row is not small and row[kind]:
                growth = (row[kind] / row["size"]) / (small[kind] / small["size"])
                yield f"{name}, {kind}: cost of an entry with {row['size']} against {small['size']}", growth, INPUT_GROWTH


def measure_controller(hosts: int) -> Json:
    """The CPU seconds and the memory of the controller, with replayed hosts."""
    command = [sys.executable, "tests/bench/controller.py", str(hosts)]
    phase = Phase(f"controller with {hosts} replayed hosts", command, LOGS / f"controller-{hosts}.log")
    perform(phase)
    result: Json = json.loads(phase.log.read_text())
    return result


def comparison(sizes: Mapping[int, Json], kind: str) -> list[Json]:
    """The table of one kind of run, in seconds and as ratios."""
    rows = []
    for size, results in sorted(sizes.items()):
        if kind not in results[SITE]:
            continue
        seconds = {name: result[kind] for name, result in results.items() if kind in result}
        row: Json = {"services": size, **{name: f"{each:.1f} s" for name, each in seconds.items()}}
        row |= {f"{SITE} / {peer}": f"{seconds[SITE] / each:.2f}" for peer, each in seconds.items() if peer != SITE}
        if cold := results[SITE].get("cold", {}).get(kind):
            row[f"{SITE}, cold"] = f"{cold:.1f} s"
        if kind == "converged":
            row["module runs per host"] = f"{module_runs(results[SITE])} ({COMMUNITY}: {module_runs(results[COMMUNITY])})"
        rows.append(row)
    return rows


def roles_comparison(roles: Json) -> list[Json]:
    """The table of the part roles."""
    return [
        {"tool": name, "time": f"{result['converged']:.1f} s", "tasks": result["tasks"], "module runs per host": module_runs(result)}
        for name, result in roles.items()
    ]


def module_runs(result: Mapping[str, Any]) -> int:
    """The module runs on the host with the most of them."""
    return max(result["module_runs"].values(), default=0)


def goals(results: Mapping[str, Any]) -> list[Json]:
    """Each figure with its upper limit, as far as it was measured."""
    sizes: Mapping[int, Json] = results["sizes"]
    found: list[tuple[str, float, float]] = []
    for each in results["controller"]:
        found.append((f"CPU time of the controller with {each['hosts']} hosts, against two pings", each["site"] / each["two pings"], 3))
    if results["controller"]:
        found.append(("MiB of the controller", max(each["MiB"] for each in results["controller"]), 1000))
    for name, size, own, other, limit in LIMITS:
        if size in sizes:
            found.append((f"size {size}: {name}", sizes[size][SITE][own] / sizes[size][COMMUNITY][other], limit))
    if SAME_RESULT in sizes.get(1, {}):
        ratio = sizes[1][SITE]["first"] / sizes[1][SAME_RESULT]["first"]
        found.append(("size 1: first run against the peer with the same result", ratio, SAME_RESULT_RATIO))
    if roles := results.get("roles"):
        found.append(("size 1: six roles, converged", roles[ROLES]["converged"] / roles[COMMUNITY]["converged"], ROLE_RATIO))
        found.append(("tasks of six roles, converged", roles[ROLES]["tasks"], ROLE_TASKS))
    if results["deploys"]:
        longer = results["deploys"]["stack.yml"] - results["deploys"]["docker"]
        found.append(("seconds that a new image takes more than with the docker CLI", longer, DEPLOY_SECONDS))
    found += input_goals(results.get("inputs", []))
    found += [(f"{name} in the first run of the demo", count, OUTPUT_LIMITS[name]) for name, count in results["output"].items()]
    return [
        {"figure": figure, "measured": f"{measured:.2f}", "limit": f"{limit:g}", "reached": measured <= limit}
        for figure, measured, limit in found
    ]


def print_report(results: Mapping[str, Any]) -> None:
    """Print all tables."""
    for heading, rows in (
        ("Converged run", comparison(results["sizes"], "converged")),
        ("Only networks and services, converged", comparison(results["sizes"], "objects")),
        ("Six roles with one service, converged", roles_comparison(results.get("roles", {}))),
        ("Seconds of a deploy", [{name: f"{seconds:.1f}" for name, seconds in results["deploys"].items()}]),
        ("First run on new nodes, until all tasks run", comparison(results["sizes"], "first")),
        ("Runs that fail for a known cause", results.get("waits", [])),
        ("Against the previous release, in pairs", results.get("pairs", [])),
        ("Diagnosis of the healthy swarm", list(results["diagnoses"].values())),
        ("CPU seconds of the controller in a converged run, with replayed hosts", results["controller"]),
        ("CPU seconds for large inputs", results.get("inputs", [])),
        ("Goals", goals(results)),
    ):
        if not any(rows):
            continue
        print(f"\n{heading}")
        for line in table(rows):
            print(f"  {line}")
    print(f"\n{COMMUNITY} {results['community_docker']}, ansible-core {results['ansible_core']}.")
    print(f"Load of this machine at the start: {results['load']:.1f} on {os.cpu_count()} cores.")
    print(f"The results are in {RESULTS.relative_to(CHECKOUT)}.")


def earlier_results() -> Json:
    """Return the stored results, so that the benchmark can run in parts."""
    stored = json.loads(RESULTS.read_text()) if RESULTS.exists() else {}
    if not isinstance(stored.get("diagnoses"), dict):
        return {"sizes": {}, "diagnoses": {}, "deploys": {}, "output": {}, "controller": []}
    return {**stored, "sizes": {int(size): seconds for size, seconds in stored["sizes"].items()}}


def measure_parts(results: Json) -> None:
    """Measure the selected parts into `results`. Raises PhaseFailed."""
    jobs = [LARGE] if "large" in PARTS else []
    if "sizes" in PARTS:
        # the smallest swarm remains for the deploys
        jobs += reversed(SMALL)
    for job in jobs:
        results["sizes"][job.services] = measure(job)
        results["diagnoses"][str(job.services)] = measure_diagnosis(job.services)
    if "deploys" in PARTS and "sizes" not in PARTS:
        write_variables(objects(SMALL[0]))
        new_nodes(SMALL[0])
        perform(Phase("create the swarm", SITE_COMMAND, LOGS / "deploy-swarm.log"))
    if "deploys" in PARTS:
        results["deploys"] = measure_deploys()
    if "roles" in PARTS:
        results["roles"] = measure_roles()
    if "waits" in PARTS:
        results["waits"] = measure_waits()
    if "output" in PARTS:
        results["output"] = measure_output()
    if not EXISTING_LAB:
        perform(Phase("remove the lab", [*shlex.split(LAB), "down"], LOGS / "lab.log"))
    if "pairs" in PARTS:
        results["pairs"] = measure_pairs()
    if "inputs" in PARTS:
        results["inputs"] = measure_inputs()
    if "controller" in PARTS:
        results["controller"] = [measure_controller(hosts) for hosts in REPLAYED]


def main() -> int:
    if not set(PARTS) <= set(ALL_PARTS):
        print(f"BENCH_PARTS is {','.join(PARTS)}. Choose from {','.join(ALL_PARTS)}.", file=sys.stderr)
        return 2
    if EXISTING_LAB and PARTS != ["roles"]:
        print("BENCH_EXISTING_LAB: the other parts need new nodes. Set BENCH_PARTS=roles.", file=sys.stderr)
        return 2
    INVENTORY.mkdir(parents=True, exist_ok=True)
    LOGS.mkdir(parents=True, exist_ok=True)
    manifest = json.loads((PEER / "ansible_collections/community/docker/MANIFEST.json").read_text())
    versions = {"community_docker": manifest["collection_info"]["version"], "ansible_core": metadata.version("ansible-core")}
    results = {**earlier_results(), **versions, "load": os.getloadavg()[0]}
    try:
        measure_parts(results)
    except (PhaseFailed, KeyboardInterrupt) as error:
        print(f"\n{error or 'Interrupted.'}\nTo remove the lab, run `make lab-down LAB_NAME={LAB_NAME}`.", file=sys.stderr)
        return 1
    finally:
        results["goals"] = goals(results)
        RESULTS.write_text(json.dumps(results, indent=1))
    print_report(results)
    return 0


if __name__ == "__main__":
    sys.exit(main())
