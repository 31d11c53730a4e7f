# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs Ansible as a user does, and returns the result of each task."""

import functools
import json
import os
import shlex
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from .machines import CHECKOUT, LAB_NAME, eventually

LOGS = CHECKOUT / ".build" / "stories" / LAB_NAME
CALLBACKS = CHECKOUT / "tests" / "integration" / "callback"
CONTROLLER_SIDE = (
    "set_fact",
    "assert",
    "include_role",
    "import_role",
    "include_tasks",
    "import_tasks",
    "validate_argument_spec",
    "meta",
    "debug",
    "_site_plan",
    "_decide",
    "_edge_routes",
    "_show",
)


@dataclass(frozen=True)
class Result:
    """The result of a task on one host. `host` is the host on which it ran, also with delegation.

    `action` is the full name of the module, `status` ok, failed, skipped or unreachable.
    """

    host: str
    task: str
    action: str
    status: str
    seconds: float
    values: Mapping[str, Any]

    @property
    def message(self) -> str:
        return str(self.values.get("msg") or "")

    @property
    def changed(self) -> bool:
        return bool(self.values.get("changed"))

    @property
    def description(self) -> list[str]:
        """The descriptions of the steps."""
        return [str(step["description"]) for step in self.values.get("steps") or ()]


@dataclass(frozen=True)
class Run:
    """One run of ansible or ansible-playbook. `seconds` is its duration. `plan` is the plan of site.yml as JSON, {} without one."""

    returncode: int
    output: str
    seconds: float
    results: list[Result] = field(repr=False)
    plan: Mapping[str, Any] = field(default_factory=dict, repr=False)

    @property
    def failures(self) -> list[Result]:
        return [result for result in self.results if result.status in ("failed", "unreachable")]

    @property
    def on_hosts(self) -> list[Result]:
        """The results of modules that ran on a host, and not on the controller."""
        return [result for result in self.results if result.status == "ok" and result.action.rpartition(".")[2] not in CONTROLLER_SIDE]

    @property
    def only(self) -> Result:
        """The result of a run of one module on one host."""
        assert len(self.results) == 1, self.output
        return self.results[0]

    def of(self, module: str) -> list[Result]:
        """The results of a module of this collection, on all hosts."""
        return [result for result in self.results if result.action == f"meshwork.swarm.{module}" and result.status != "skipped"]

    def doing(self, *actions: str) -> list[Result]:
        """The results that have applied a step with one of these actions, such as "join". In site, a task can have several modules."""
        return [result for result in self.results if any(step["action"] in actions for step in result.values.get("steps") or ())]

    def planned(self, role: str) -> list[str]:
        """The changes of a role in the plan of site.yml."""
        return [str(change["description"]) for change in self.plan["changes"] if change["role"] == role]

    def shows(self, text: str) -> bool:
        """Whether the output contains the text. The plan of site.yml is wrapped, also after hyphens."""
        return "".join(text.split()) in "".join(self.output.split())

    def refused(self) -> str:
        """The message of a run that failed with exactly one error. If the plan of site.yml has problems, one line for each of them."""
        assert self.returncode != 0, self.output
        assert len(self.failures) == 1 and "Traceback" not in self.output, self.output
        problems: list[str] = self.plan.get("problems") or []
        assert all(self.shows(problem) for problem in problems), self.output
        return "\n".join(problems) or self.failures[0].message

    def succeeded(self) -> Run:
        """This run. Raises AssertionError if it failed."""
        errors = [f"{failure.host}: {failure.task}: {failure.message}" for failure in self.failures]
        assert self.returncode == 0, "\n".join([self.output[-3000:], *errors])
        return self


class Ansible:
    """Runs Ansible in the checkout, with the inventory of the lab or another one. The output is in `logs`."""

    def __init__(self, lab: str, logs: Path = LOGS, inventory: str = "inventories/lab") -> None:
        self._inventory = inventory
        self._count = 0
        self.environment = {
            **os.environ,
            "LAB_NAME": lab,
            "ANSIBLE_CONFIG": str(CHECKOUT / "ansible.cfg"),
            "ANSIBLE_NOCOLOR": "1",
            "ANSIBLE_CALLBACK_PLUGINS": str(CALLBACKS),
            "ANSIBLE_CALLBACKS_ENABLED": "story_results",
            "ANSIBLE_LOAD_CALLBACK_PLUGINS": "1",
        }
        self._logs = logs
        logs.mkdir(parents=True, exist_ok=True)
        for earlier in logs.glob("*.*"):
            earlier.unlink()

    def playbook(
        self,
        name: str,
        *arguments: str,
        managers: int | str = 1,
        interrupt_at: str = "",
        kill_when: Callable[[], bool] | None = None,
        timeout: float = 1200,
    ) -> Run:
        """Run a playbook of the collection. `managers` is the number of managers in the inventory, or their names ("node2,node3").

        With `interrupt_at`, the run gets SIGINT when its output contains this text. A task with this heading does not start.
        With `kill_when`, ansible-playbook gets SIGKILL when the function returns true, but its child processes do not.
        """
        command = ["ansible-playbook", "-i", self._inventory, f"playbooks/{name}", *self._with_entries_in_inventory(arguments)]
        return self._run(command, {"LAB_MANAGERS": str(managers)}, interrupt_at, timeout, kill_when=kill_when)

    def _with_entries_in_inventory(self, arguments: Sequence[str]) -> list[str]:
        """Stories change the entries of the lab with `-e`. Such entries have no owner, so they move to a second inventory."""
        if self._inventory != "inventories/lab":
            return list(arguments)
        folder = self._logs / "inventories" / str(self._count)
        (folder / "group_vars").mkdir(parents=True, exist_ok=True)
        words = list(arguments)
        entries: dict[str, Any] = {}
        for position, word in enumerate(arguments):
            text = Path(word[1:]).read_text() if word.startswith("@") and word.endswith(".json") else word
            given = json.loads(text) if text.startswith('{"') else {}
            moved = {name: given.pop(name) for name in ("swarm_services", "swarm_containers", "swarm_stacks") if name in given}
            if not moved:
                continue
            entries |= moved
            rest = folder / f"extra-{position}.json"
            rest.write_text(json.dumps(given))
            words[position] = f"@{rest}"
        if not entries:
            return words
        (folder / "hosts.json").write_text('{"swarm": {"hosts": {}}}')
        (folder / "group_vars" / "swarm.json").write_text(json.dumps(entries))
        return ["-i", str(folder / "hosts.json"), *words]

    def module(
        self,
        host: str,
        name: str,
        options: Mapping[str, Any] | None = None,
        *arguments: str,
        check: bool = False,
        timeout: float = 600,
        terminal: bool = False,
    ) -> Run:
        """Run a module of the collection on one host. With `terminal`, Ansible runs in a terminal, as for a user."""
        command = [
            "ansible",
            host,
            "-i",
            self._inventory,
            "-m",
            f"meshwork.swarm.{name}",
            *(["-a", json.dumps(options)] if options else []),
        ]
        return self._run([*command, *(["--check", "--diff"] if check else []), *arguments], {}, "", timeout, terminal)

    def _run(
        self,
        command: Sequence[str],
        environment: Mapping[str, str],
        interrupt_at: str,
        timeout: float,
        terminal: bool = False,
        kill_when: Callable[[], bool] | None = None,
    ) -> Run:
        self._count += 1
        log, results_file, plan = (self._logs / f"{self._count:03}.{kind}" for kind in ("log", "results", "plan"))
        results_file.write_text("")
        began = time.monotonic()
        words = [str(Path(sys.executable).with_name(command[0])), *command[1:]]
        if "playbooks/site.yml" in command:
            words += ["-e", f"site_plan_path={plan}"]
        with log.open("wb") as output:
            process = subprocess.Popen(
                ["script", "--quiet", "--return", "--command", shlex.join(words), "/dev/null"] if terminal else words,
                cwd=CHECKOUT,
                env={**self.environment, **environment, "STORY_RESULTS": str(results_file), "STORY_INTERRUPT_AT": interrupt_at},
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=subprocess.STDOUT,
                start_new_session=True,
                # A background process of a script ignores SIGINT, and its child processes inherit this.
                preexec_fn=functools.partial(signal.signal, signal.SIGINT, signal.SIG_DFL),
            )
        try:
            if interrupt_at:
                _wait_for(interrupt_at, log, process, timeout)
                _interrupt(process)
            if kill_when:
                eventually(lambda: process.poll() is not None or kill_when(), bool, timeout, "the condition to kill the run")
                process.kill()
            process.wait(timeout)
        finally:
            if process.poll() is None:
                os.killpg(process.pid, signal.SIGKILL)
                process.wait()
        seconds = time.monotonic() - began
        results = [Result(**json.loads(line)) for line in results_file.read_text().splitlines()]
        planned = json.loads(plan.read_text()) if plan.exists() else {}
        return Run(process.returncode, log.read_text(errors="replace"), seconds, results, planned)


def _interrupt(process: subprocess.Popen[bytes]) -> None:
    """Send SIGINT until the run ends. Python ignores it while it releases a lock ("Exception ignored in")."""
    for _time in range(10):
        os.killpg(process.pid, signal.SIGINT)
        try:
            process.wait(3)
        except subprocess.TimeoutExpired:
            continue
        return


def _wait_for(text: str, log: Path, process: subprocess.Popen[bytes], timeout: float) -> None:
    until = time.monotonic() + timeout
    while text not in log.read_text(errors="replace"):
        assert process.poll() is None, f"the run ended before its output contained {text!r}:\n{log.read_text(errors='replace')[-3000:]}"
        assert time.monotonic() < until, f"Timed out after {timeout:g} s: no {text!r} in the output"
        time.sleep(0.05)
