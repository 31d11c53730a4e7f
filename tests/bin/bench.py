# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the playbook ``site`` with community.docker and with the docker CLI: ``make bench``.

For each number of networks and services in ``BENCH_SIZES`` (1,10,20,50), each tool creates the same swarm on new nodes of the lab
``LAB_NAME`` (bench), and then runs again without anything to do. Prints tables, and writes the results to .build/bench/results.json.
"""

from __future__ import annotations

import json
import os
import shlex
import sys
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from demo import require_no_change, table
from phases import CHECKOUT, Phase, PhaseFailed, Track, run

Json = dict[str, Any]
FOLDER = CHECKOUT / ".build" / "bench"
RESULTS = FOLDER / "results.json"
LOGS = FOLDER / "logs"
INVENTORY = FOLDER / "inventory"
PEER = FOLDER / "peer"
LAB_NAME = os.environ.get("LAB_NAME") or "bench"
LAB = f"tests/lab/lab --name {LAB_NAME}"
MANAGER = [*shlex.split(LAB), "exec", "node1", "--"]
SIZES = sorted(int(size) for size in (os.environ.get("BENCH_SIZES") or "1,10,20,50").split(","))

SITE, COMMUNITY, CLI = "site.yml", "community.docker", "docker CLI"
SITE_COMMAND = ["ansible-playbook", "-i", str(INVENTORY), "playbooks/site.yml"]
IMAGE = "meshwork-lab:1"
POOL, POOL_SIZE = "10.30.0.0/16", 24
REPLICAS = "docker service ls --format '{{.Replicas}}'"

RUNS, RUN_SECONDS = 3, 60.0
"""A converged run is repeated up to three times, within a minute. The fastest run counts."""
SAMPLE_SECONDS = 30
SLOW = {"name": "slow", "image": IMAGE, "healthcheck": {"test": ["CMD", "true"], "interval": "60s"}}
"""A service that starts for a minute: its task runs after the first health check."""
CPU_TIME = "cd /sys/fs/cgroup/system.slice && awk '/^usage_usec/ {print $2}' docker.service/cpu.stat ssh.service/cpu.stat"
"""Prints the microseconds of dockerd, and of all SSH sessions with their modules."""
SIMULATED = ((500, 500, 2500), (1000, 1000, 5000))
"""The numbers of hosts, networks and services of the simulated sites."""


@dataclass(frozen=True)
class Tool:
    """The command that creates the swarm, the networks and the services, and the command that finds them unchanged."""

    name: str
    create: Sequence[str]
    again: Sequence[str]


def objects(size: int) -> Json:
    """The variables of the inventory: this number of networks, and one service on each."""
    names = [f"bench{number}" for number in range(size)]
    subnets = [{"subnet": f"10.20.{number}.0/24", "gateway": f"10.20.{number}.1"} for number in range(size)]
    return {
        "swarm_settings": {"default_addr_pool": [POOL], "subnet_size": POOL_SIZE},
        "swarm_networks": [{"name": name, "subnets": [subnet]} for name, subnet in zip(names, subnets, strict=True)],
        "swarm_services": [{"name": name, "image": IMAGE, "replicas": 1, "networks": [{"name": name}]} for name in names],
    }


def docker_cli(variables: Mapping[str, Any]) -> Tool:
    """The docker CLI by hand. The second command only reads the objects and compares nothing, so it is the least that a run can take."""
    address = "$(hostname -I | cut -d' ' -f1)"
    init = f"docker swarm init --advertise-addr {address} --default-addr-pool {POOL} --default-addr-pool-mask-length {POOL_SIZE}"
    commands = ["set -e"]
    for network in variables["swarm_networks"]:
        (own,) = network["subnets"]
        commands.append(f"docker network create -d overlay --subnet {own['subnet']} --gateway {own['gateway']} {network['name']}")
    for service in variables["swarm_services"]:
        options = f"--detach --no-resolve-image --name {service['name']} --network {service['networks'][0]['name']}"
        commands.append(f"docker service create {options} {service['image']}")
    create = f"""
        join=$({LAB} exec node1 -- {shlex.quote(init)} | grep -e --token)
        for node in node2 node3; do echo "$join" | {LAB} exec $node -- sh; done
        {LAB} exec node1 -- {shlex.quote("; ".join(commands))}
    """
    names = " ".join(network["name"] for network in variables["swarm_networks"])
    read = f"docker network inspect {names} && docker service inspect {names}"
    return Tool(CLI, ["bash", "-euo", "pipefail", "-c", create], [*MANAGER, read])


def tools(variables: Mapping[str, Any]) -> list[Tool]:
    """All tools. The playbook `site` is the last one, so that its swarm remains."""
    peer = ["env", f"ANSIBLE_COLLECTIONS_PATH={PEER}", f"{PEER}/bin/ansible-playbook", "-i", str(INVENTORY)]
    community = [*peer, "tests/bench/community_docker.yml"]
    return [docker_cli(variables), Tool(COMMUNITY, community, [*community, "--tags", "objects"]), Tool(SITE, SITE_COMMAND, SITE_COMMAND)]


def environment() -> dict[str, str]:
    return os.environ | {
        "ANSIBLE_CONFIG": str(CHECKOUT / "ansible.cfg"),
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


def measure(size: int) -> Json:
    """The seconds of the first run and of a converged run of each tool, and the module runs on each host."""
    variables = objects(size)
    write_variables(variables)
    new_lab = f"{LAB} down && {LAB} up --nodes 3 && {LAB} inventory --managers 1 > {INVENTORY}/hosts.yml"
    # real hosts compile the modules on each run
    new_lab += "".join(f" && {LAB} exec node{number} -- rm /usr/lib/python3/dist-packages/meshlab_bytecode.pth" for number in (1, 2, 3))
    all_running = f"""until [ "$({REPLICAS} | grep -cx 1/1)" = {size} ]; do sleep 0.5; done"""
    results = {}
    for tool in tools(variables):
        name = f"{size}-{tool.name.replace(' ', '-')}"
        perform(Phase("new nodes", ["sh", "-c", new_lab], LOGS / "lab.log"))
        create = Phase(f"{tool.name}: create {size} networks and services", tool.create, LOGS / f"{name}-first.log")
        wait = Phase("wait until all tasks run", [*MANAGER, f"timeout 600 sh -c {shlex.quote(all_running)}"], LOGS / f"{name}-wait.log")
        perform(create)
        perform(wait)
        again = Phase(f"{tool.name}: run again", tool.again, LOGS / f"{name}-converged.log")
        results[tool.name] = {"first": create.seconds + wait.seconds, **converged(again, tool.name != CLI)}
    return results


def converged(again: Phase, check_recap: bool) -> Json:
    """The seconds of the fastest run, and its module runs on each host. With `check_recap`, a change raises PhaseFailed."""
    module_runs = LOGS / "module-runs.txt"
    seconds: list[float] = []
    while len(seconds) < RUNS and sum(seconds) < RUN_SECONDS:
        module_runs.write_text("")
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
        "networks and services": size,
        "doctor.yml": f"{result['converged']:.1f} s",
        "module runs per host": module_runs(result),
        "findings": len(json.loads(report.read_text())),
    }


def measure_wait(size: int) -> Json:
    """The busy cores of the manager: before a run, and while the playbook waits for a service."""
    idle = Phase("idle manager", [*MANAGER, f"{CPU_TIME}; sleep {SAMPLE_SECONDS}; {CPU_TIME}"], LOGS / "idle.log")
    perform(idle)
    variables = objects(size)
    write_variables({**variables, "swarm_services": [*variables["swarm_services"], SLOW]})
    # From the start of the container on, the swarm only waits for its health check.
    starting = f"docker service ps {SLOW['name']} --format '{{{{.CurrentState}}}}' 2>/dev/null | grep -q Starting"
    script = f"until {starting}; do sleep 1; done; {CPU_TIME}; sleep {SAMPLE_SECONDS}; {CPU_TIME}; {starting}"
    waiting = Phase("manager while the playbook waits", [*MANAGER, script], LOGS / "waiting.log")
    perform(Phase(f"{SITE}: create a service that starts for a minute", SITE_COMMAND, LOGS / "slow.log"), waiting)
    return {"idle": busy_cores(idle.log.read_text()), "waiting": busy_cores(waiting.log.read_text())}


def busy_cores(output: str) -> dict[str, float]:
    """The busy cores between the first and the second output of CPU_TIME."""
    docker, modules, docker_after, modules_after = map(int, output.split())
    microseconds = SAMPLE_SECONDS * 1e6
    return {"dockerd": (docker_after - docker) / microseconds, "modules": (modules_after - modules) / microseconds}


def measure_planning() -> list[Json]:
    """The CPU time and the peak memory of the planners for simulated sites."""
    results = []
    for hosts, networks, services in SIMULATED:
        title = f"plan {hosts} hosts, {networks} networks and {services} services"
        command = [sys.executable, "tests/bench/planning.py", str(hosts), str(networks), str(services)]
        phase = Phase(title, command, LOGS / f"planning-{hosts}.log")
        perform(phase)
        results.append({"hosts": hosts, "networks": networks, "services": services, **json.loads(phase.log.read_text())})
    return results


def comparison(sizes: Mapping[int, Json], kind: str) -> list[Json]:
    """The table of the first or of the converged runs, in seconds and as ratios."""
    rows = []
    for size, results in sizes.items():
        seconds = {name: result[kind] for name, result in results.items()}
        row: Json = {"networks and services": size, **{name: f"{each:.1f} s" for name, each in seconds.items()}}
        row[f"{COMMUNITY} / {SITE}"] = f"{seconds[COMMUNITY] / seconds[SITE]:.1f}"
        row[f"{SITE} / {CLI}"] = f"{seconds[SITE] / seconds[CLI]:.1f}"
        if kind == "converged":
            row["module runs per host"] = f"{module_runs(results[SITE])} ({COMMUNITY}: {module_runs(results[COMMUNITY])})"
        rows.append(row)
    return rows


def module_runs(result: Mapping[str, Any]) -> int:
    """The module runs on the host with the most of them."""
    return max(result["module_runs"].values(), default=0)


def goals(results: Mapping[str, Any]) -> list[Json]:
    """Each figure with its upper limit, as far as it was measured."""
    sizes: Mapping[int, Json] = results["sizes"]
    found: list[tuple[str, float, float]] = []
    for size, limit in ((20, 1 / 10), (50, 1 / 20)):
        if size in sizes:
            share = sizes[size][SITE]["converged"] / sizes[size][COMMUNITY]["converged"]
            found.append((f"converged run with {size} networks and services, as a share of {COMMUNITY}", share, limit))
    if {1, 50} <= set(sizes):
        growth = sizes[50][SITE]["converged"] - sizes[1][SITE]["converged"]
        found.append(("seconds that a converged run takes longer with 50 than with 1", growth, 1))
    found.append(("module runs per host in a converged run", max(module_runs(each[SITE]) for each in sizes.values()), 1))
    for size, each in sizes.items():
        found.append(
            (f"first run with {size} networks and services, compared with the {CLI}", each[SITE]["first"] / each[CLI]["first"], 1.3)
        )
    idle, waiting = (sum(results["waiting"][state].values()) for state in ("idle", "waiting"))
    found.append(("cores of the manager that a wait uses", waiting - idle, 0.1))
    half, whole = results["planning"]
    found.append((f"seconds to plan {whole['hosts']} hosts", whole["seconds"], 10))
    found.append((f"MiB to plan {whole['hosts']} hosts", whole["peak_mib"], 1024))
    found.append(("growth of this time with twice the size", whole["seconds"] / half["seconds"], 2.2))
    return [
        {"figure": figure, "measured": f"{measured:.2f}", "limit": f"{limit:g}", "reached": measured <= limit}
        for figure, measured, limit in found
    ]


def print_report(results: Mapping[str, Any]) -> None:
    """Print all tables."""
    cores = [{"manager": state, **{name: f"{each:.3f}" for name, each in used.items()}} for state, used in results["waiting"].items()]
    for heading, rows in (
        ("Converged run", comparison(results["sizes"], "converged")),
        ("First run on new nodes, until all tasks run", comparison(results["sizes"], "first")),
        ("Diagnosis of the healthy swarm", results["diagnoses"]),
        ("Busy cores of the manager", cores),
        ("Plan of a simulated site, in CPU seconds", results["planning"]),
        ("Goals", goals(results)),
    ):
        print(f"\n{heading}")
        for line in table(rows):
            print(f"  {line}")
    print(
        f"\n{COMMUNITY} {results['community_docker']}. Load of this machine at the start: {results['load']:.1f} on {os.cpu_count()} cores."
    )
    print(f"The results are in {RESULTS.relative_to(CHECKOUT)}.")


def main() -> int:
    LOGS.mkdir(parents=True, exist_ok=True)
    (manifest,) = PEER.glob("lib/*/site-packages/ansible_collections/community/docker/MANIFEST.json")
    version = json.loads(manifest.read_text())["collection_info"]["version"]
    results: Json = {"community_docker": version, "load": os.getloadavg()[0], "sizes": {}, "diagnoses": []}
    try:
        for size in SIZES:
            results["sizes"][size] = measure(size)
            results["diagnoses"].append(measure_diagnosis(size))
            RESULTS.write_text(json.dumps(results, indent=1))
        results["waiting"] = measure_wait(SIZES[-1])
        perform(Phase("remove the lab", [*shlex.split(LAB), "down"], LOGS / "lab.log"))
        results["planning"] = measure_planning()
    except (PhaseFailed, KeyboardInterrupt) as error:
        print(f"\n{error or 'Interrupted.'}\nTo remove the lab, run `make lab-down LAB_NAME={LAB_NAME}`.", file=sys.stderr)
        return 1
    results["goals"] = goals(results)
    RESULTS.write_text(json.dumps(results, indent=1))
    print_report(results)
    return 0


if __name__ == "__main__":
    sys.exit(main())
