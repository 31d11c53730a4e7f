# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs steps on a lab, and checks the swarm after each one."""

import json
import shutil
from collections.abc import Sequence

import yaml
from stories.machines import CHECKOUT, LAB, Machines, eventually, run
from stories.outside import RESTIC
from stories.playing import Ansible
from stories.registry import MIRROR

from . import application, checks, operations
from .application import MANAGERS, Definition
from .client import Client
from .database import Database
from .operations import WITNESSES, Command
from .sequence import Step

TIMEOUT = 1800
_LEADER = "docker node ls --format '{{.ManagerStatus}} {{.Hostname}}' | grep ^Leader"
# Without configs, since the lock of the swarm is one.
_EVENTS = "docker events --filter scope=swarm --filter type=service --filter type=node --filter type=network --filter type=secret"
# The docker CLI hangs while the swarm has no leader.
_STATE = (
    "journalctl --unit docker --unit 'meshwork-*' --since=-20min; "
    "timeout 20 sh -c 'docker ps --all; docker service ps --no-trunc files shop_db shop_web'"
)


class Soak:
    """A sequence on a lab. The folder of the lab has its inventory and its progress, so that another run can continue it."""

    def __init__(self, machines: Machines) -> None:
        self.machines = machines
        self.logs = CHECKOUT / ".build" / "soak" / machines.name
        self._folder = machines.folder / "soak"
        self._folder.mkdir(exist_ok=True)
        listed = yaml.safe_load(run([str(LAB), "--name", machines.name, "inventory"]).stdout)["swarm"]
        self._hosts = {node: {"ansible_host": address, **listed["vars"]} for node, address in machines.addresses.items()}
        self.client = Client(machines, self._folder / "rows", Definition())
        self._database = Database(machines, self.client, self._folder)

    def reached(self, number: int) -> bool:
        """Whether all steps before this one have passed."""
        return (self._folder / f"after-{number - 1}.json").exists()

    def create(self) -> str:
        """Create the swarm with the application. This is step 0."""
        shutil.rmtree(self.logs, ignore_errors=True)
        self._write(Definition())
        done = self._ansible(0, "run").playbook("site.yml", timeout=TIMEOUT).succeeded()
        (self._folder / "first").write_text(checks.first_file(self.machines))
        self._database.dump()
        self._check(0, Definition(), last=True)
        return f"ran {done.seconds:.0f} s"

    def run(self, number: int, step: Step) -> str:
        """Run a step, and describe what happened. Raises AssertionError with the problems."""
        before = Definition(**json.loads((self._folder / f"after-{number - 1}.json").read_text()))
        node = self._node(number, step)
        backups = self._folder / f"backups-{number}"
        commands = operations.commands(step, before, node, str(backups))
        ansible, witness = self._ansible(number, "run"), WITNESSES.get(step.operation)
        witnessed = self._kept(f"witness-{number}", self.machines.shell(node, witness)) if witness else ""
        remarks = [node] if node else []
        database_task = self.machines.tasks("shop_db")
        if step.operation == "dump":
            if step.kill:
                remarks.append(self._database.kill_dump())
            self._database.dump()
            self._check(number, before, last=True)
        to_kill = next((command for command in commands if step.kill and not command.refusal), None)
        for command in commands:
            self._write(command.definition)
            if command.refusal:
                refused = ansible.playbook(*command.words, timeout=TIMEOUT)
                assert refused.returncode and refused.shows(command.refusal), refused.output[-3000:]
                assert self.machines.tasks("shop_db") == database_task, "the refused run has replaced the database"
                continue
            if command is to_kill:
                remarks.append(self._kill(ansible, command, step.kill, node))
            remarks.append(f"ran {ansible.playbook(*command.words, timeout=TIMEOUT).succeeded().seconds:.0f} s")
            self._database.check(step.operation, node, database_task)
            assert not witness or self.machines.shell(node, witness) != witnessed, f"{node}: `{witness}` still shows {witnessed}"
            assert step.operation != "backup" or any(backups.glob("*.tar.gz")), f"{backups} has no archive"
            self._check(number, command.result or command.definition, last=command is commands[-1])
        return ", ".join(remarks)

    def save_state(self) -> None:
        """Write the tasks and the journal of each node to the logs."""
        for node, text in self.machines.everywhere(_STATE, check=False).items():
            (self.logs / f"{node}.txt").write_text(text)

    def _kept(self, name: str, value: str) -> str:
        """The value at the first attempt of a step."""
        if not (self._folder / name).exists():
            (self._folder / name).write_text(value)
        return (self._folder / name).read_text()

    def _node(self, number: int, step: Step) -> str:
        if (self._folder / f"node-{number}").exists():
            return self._kept(f"node-{number}", "")
        tasks = {service: list(self.machines.tasks(service).values()) for service in ("shop_db", "shop_web", "files")}
        leader = self.machines.shell(self.machines.manager, _LEADER).split()[1]
        return self._kept(f"node-{number}", operations.node_of(step.variant, tasks, leader))

    def _ansible(self, number: int, purpose: str) -> Ansible:
        return Ansible(self.machines.name, self.logs / f"{number:02}-{purpose}", str(self._folder / "inventory.yml"))

    def _write(self, definition: Definition) -> None:
        compose = self._folder / "shop.yml"
        inventory = application.inventory(definition, str(compose), MIRROR, f"rest:{RESTIC}/db", self._hosts)
        compose.write_text(yaml.safe_dump(application.compose(definition)))
        (self._folder / "inventory.yml").write_text(yaml.safe_dump(inventory))
        (self._folder / "token").write_text(definition.token_text)
        (self._folder / "db_password").write_text("only for the lab")
        self.client.definition = definition

    def _kill(self, ansible: Ansible, command: Command, event: int, node: str) -> str:
        events, manager = self.logs / "events.txt", next(each for each in MANAGERS if each != node)
        with self.machines.following(manager, _EVENTS, events):
            done = ansible.playbook(*command.words, timeout=TIMEOUT, kill_when=lambda: len(events.read_text().splitlines()) >= event)
        if done.returncode != -9:
            return f"ended before event {event} after {done.succeeded().seconds:.0f} s"
        # as an operator would, if a host is rebooting
        eventually(lambda: self.machines.everywhere("echo up", check=False), lambda up: all(up.values()), 300, "all hosts answer")
        return f"killed after {done.seconds:.0f} s"

    def _check(self, number: int, definition: Definition, last: bool) -> None:
        """Check the swarm. After the `last` command of a step, also with the playbooks."""
        machines, first = self.machines, (self._folder / "first").read_text()
        self.client.definition = definition
        every: Sequence[checks.Check] = (
            lambda: checks.ports(machines, definition),
            lambda: checks.rows(machines, self.client),
            lambda: checks.database_version(machines, definition),
            lambda: checks.files(machines, first),
            lambda: checks.swarm(machines, definition),
        )
        playbooks = (lambda: checks.site(self._ansible(number, "check")), lambda: checks.doctor(self._ansible(number, "doctor")))
        problems = checks.side_by_side((*every, *playbooks) if last else every)
        assert not problems, "\n".join(problems)
        if last:
            (self._folder / f"after-{number}.json").write_text(json.dumps(vars(definition)))
