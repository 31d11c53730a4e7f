# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The drawn swarms: each entry works, or `validate` and the plan name it.

The test has a lab of its own, LAB_NAME-drawn. DRAWN_LAB names a running one instead, with 3 nodes and 2 NICs.
DRAWN_SEEDS has the seeds to draw, such as "7 8 9".
"""

import json
import os
import re
import time
from collections.abc import Iterator
from pathlib import Path

import pytest
from changes.draw import Draw, Entry, subject
from changes.drawn_inventory import docker_command, write_inventory
from changes.drawn_judge import DrawnJudge
from changes.judge import FOLDER, read
from stories.machines import CHECKOUT, LAB, LAB_NAME, Machines, eventually, run
from stories.playing import LOGS, Ansible, Run

FIXED_SEED = "28"
"""Of the first 39 seeds, it has the most pairs of networks and publishing modes."""
EXPECTED = ("F129 ", "F147 ", "F110 ", "F13 ")
"""Dead ports have their labels, and virtual IPs their warnings. Only the judge serves UDP, and the lab has no router for IPv6."""
ACCEPTING = re.compile(r"If no client needs it, add the label `(\S+): (\S+)`")
STARTING = ("new", "pending", "assigned", "accepted", "preparing", "ready", "starting")
OBJECTS = (
    "docker network ls --format '{{.Name}}'; docker ps --all --format '{{.Names}}'; docker service ls --format '{{.Name}}' 2>/dev/null;"
    "ls /sys/class/net | grep -v ^veth"
)


@pytest.fixture(scope="module")
def machines() -> Iterator[Machines]:
    name = os.environ.get("DRAWN_LAB") or f"{LAB_NAME}-drawn"
    lab = [str(LAB), "--name", name]
    is_own = "DRAWN_LAB" not in os.environ
    if is_own:
        run([*lab, "down"], timeout=300)
        run([*lab, "up", "--nodes", "3", "--nics", "2"], timeout=1200)
    started = Machines(name)
    for node in started.nodes:
        started.send(node, Path(__file__).with_name("changes"), FOLDER)
    yield started
    if is_own:
        run([*lab, "down"], timeout=300)


class Round:
    """The entries of one seed. Those that the collection refuses move from `accepted` to `refused`.

    If a label accepts a dead port or name, the entry gets this label and stays, and `excused` has the refusal.
    """

    def __init__(self, machines: Machines, seed: str, folder: Path) -> None:
        self._machines = machines
        self._folder = folder
        draw = Draw(int(seed))
        self.accepted = draw.swarm(machines.nodes)
        self._settings = draw.settings()
        self.refused: dict[Entry, str] = {}
        self.excused: list[str] = []
        (folder / "nodes.py").symlink_to(CHECKOUT / "inventories/lab/nodes.py")
        self._ansible = Ansible(machines.name, LOGS / f"drawn-{seed}", str(folder / "nodes.py"))

    def play(self, playbook: str, entries: list[Entry], *arguments: str, state: str = "present") -> Run:
        write_inventory(self._folder, entries, self._machines.nodes, self._settings, state)
        played = self._ansible.playbook(playbook, *arguments)
        print(f"{playbook} with {len(entries)} entries {state}: {played.seconds:.0f} s", flush=True)
        return played

    def ensure_swarm(self) -> None:
        """The pools are fixed when a swarm is created, so the first seed on a lab draws them for all."""
        if set(self._machines.membership().values()) != {"active"}:
            self.play("site.yml", []).succeeded()
        swarm = read(self._machines, "swarm")
        self._settings = {"default_addr_pool": swarm["DefaultAddrPool"], "subnet_size": swarm["SubnetSize"]}

    def validate(self) -> list[str]:
        """Leave out what `validate` refuses, and return its warnings."""
        for _attempt in self.accepted.copy():
            validated = self.play("validate.yml", self.accepted)
            if not validated.returncode:
                break
            self._refuse(re.findall(r"^\S+\.yml:\d+: (.*)", validated.output, re.MULTILINE) or [validated.output])
        return [" ".join(warning.split()) for warning in validated.output.split("[WARNING]:")[1:]]

    def build(self) -> Run:
        """Leave out what the plan refuses, and build the others."""
        for _attempt in self.accepted.copy():
            built = self.play("site.yml", self.accepted)
            if not built.plan.get("problems"):
                break
            self._refuse(built.plan["problems"])
        return built

    def _refuse(self, problems: list[str]) -> None:
        entries = {entry.token: entry for entry in self.accepted}
        assert set(map(subject, problems)) <= entries.keys(), problems
        reasons = {subject(problem): problem for problem in problems if not ACCEPTING.search(problem)}
        for problem in (problem for problem in problems if subject(problem) not in reasons):
            assert problem not in self.excused, f"the label has no effect: {problem}"
            self.excused.append(problem)
            ((label, value),) = ACCEPTING.findall(problem)
            entries[subject(problem)].add_to_label(label, value.replace("ALIAS", f"alias-{subject(problem)}"))
        self.refused |= {entry: reasons[entry.token] for entry in self.accepted if entry.token in reasons}
        self.accepted = [entry for entry in self.accepted if entry not in self.refused]
        self.excused = [problem for problem in self.excused if subject(problem) not in reasons]

    def build_refused(self) -> list[Entry]:
        """Return the refused entries that the docker CLI creates, once their tasks have started or failed."""
        created = [entry for entry in self.refused if self._succeeds(entry, docker_command(entry))]

        def starting() -> list[Entry]:
            return [task["ID"] for task in read(self._machines, "tasks") if task["Status"]["State"] in STARTING]

        eventually(starting, lambda tasks: not tasks, 300, "the tasks of the refused services")
        return created

    def remove_refused(self) -> None:
        for entry in self.refused:
            command = {"network": "network rm", "container": "rm --force"}.get(entry.kind, "service rm")
            self._succeeds(entry, f"docker {command} '{entry.name}'")

    def _succeeds(self, entry: Entry, command: str) -> bool:
        return bool(self._machines.shell(entry.node or self._machines.manager, f"{command} >/dev/null && echo yes", check=False))


def objects(machines: Machines) -> dict[str, list[str]]:
    return {node: sorted(text.splitlines()) for node, text in machines.everywhere(OBJECTS).items()}


def named(warnings: list[str], words: str = "never answer") -> set[str]:
    return {subject(warning) for warning in warnings if words in warning}


@pytest.mark.parametrize("seed", os.environ.get("DRAWN_SEEDS", FIXED_SEED).split())
def test_accepted_means_it_works(machines: Machines, seed: str, tmp_path: Path, figures: list[str]) -> None:
    began = time.monotonic()
    drawn = Round(machines, seed, tmp_path)
    drawn.ensure_swarm()
    before = objects(machines)
    validated = [*drawn.validate(), *drawn.excused]
    built = drawn.build()
    warnings = [*built.plan["warnings"], *drawn.excused]
    faults = [f"the run failed: {built.output[-3000:]}"] if built.returncode else []
    for words in ("never answer", "never resolve", "several subnets"):
        if named(validated, words) != named(warnings, words):
            faults.append(f"validate says {words!r} of {named(validated, words)}, and the plan of {named(warnings, words)}")
    if seed == FIXED_SEED:
        diagnosis = drawn.play("doctor.yml", drawn.accepted).output
        faults += [f"doctor finds {line}" for line in re.findall(r"^F\d+ .*", diagnosis, re.MULTILINE) if not line.startswith(EXPECTED)]
        found = {subject(line) for line in re.findall("^F129 .*", diagnosis, re.MULTILINE)}
        if found != named(warnings):
            faults.append(f"doctor names dead ports of {found}, and the plan of {named(warnings)}")

    by_cli = drawn.build_refused()
    judge = DrawnJudge(machines, [*drawn.accepted, *by_cli], warnings)
    wrong = judge.faults_by_entry(tmp_path)
    faults += [f"{json.dumps(entry.options)}: {wrong[entry.token]}" for entry in drawn.accepted if entry.token in wrong]
    faults += [f"it works with the docker CLI: {drawn.refused[entry]}" for entry in by_cli if entry.token not in wrong]
    silent = named(built.output.partition("\nPorts: ")[2].splitlines(), "does not answer")
    faults += [f"the last lines name a port of {token}, which answers" for token in silent - judge.dead_tcp - wrong.keys()]
    print(*drawn.refused.values(), *warnings, "faults:", *faults, sep="\n", flush=True)

    drawn.remove_refused()
    drawn.play("site.yml", drawn.accepted, state="absent").succeeded()
    eventually(lambda: objects(machines), before.__eq__, 120, f"only {before} are left")
    faults += judge.open_ports()
    counts = f"{len(drawn.accepted)} entries built, {len(named(warnings))} of them with dead ports, {len(drawn.refused)} refused"
    figures.append(f"seed {seed}: {counts}, asked {dict(judge.asked)}, {len(faults)} faults, {time.monotonic() - began:.0f} s")
    print(figures[-1], flush=True)
    assert faults == []
    assert {"tcp", "dns"} <= judge.asked.keys()
