# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The user of the collection, who keeps the inventory, runs the playbooks and follows the advice of a refusal."""

import json
import os
import re
import shutil
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path

import yaml
from stories.machines import CHECKOUT, LAB, Machines, run
from stories.playing import CALLBACKS, Ansible, Run

from .inventory import inventory
from .world import WORKER, World

CONFIRMED = {"recover_confirmation": "force a new cluster"}
UNLISTED = re.compile(r"(?m)^(node\d) .*: this node is in the swarm, but not in the inventory\. .* run the playbook remove_node ")


class Failed(Exception):
    """A step has ended with a fault, or with a refusal whose advice does not help."""


def copy_collection(checkout: Path, folder: Path) -> Path:
    """Copy the collection of a checkout, which can then change during a life. The copy keeps the cache of warm_start."""
    collection = folder / "ansible_collections" / "meshwork" / "swarm"
    for name in ("meta", "playbooks", "plugins", "roles"):
        shutil.rmtree(collection / name, ignore_errors=True)
        shutil.copytree(checkout / name, collection / name)
    shutil.copytree(CALLBACKS, collection / CALLBACKS.relative_to(CHECKOUT), dirs_exist_ok=True)
    return collection


def messages(done: Run) -> str:
    return "\n".join(done.plan.get("problems") or [failure.message for failure in done.failures])


def unlisted_nodes(done: Run) -> list[str]:
    """Return the nodes for which a run has failed because the inventory lacks them."""
    return UNLISTED.findall(messages(done))


class User:
    """Works on one step. The inventory follows `world`. `runs` has each run that has done its work, with its playbook."""

    def __init__(self, machines: Machines, collection: Path, logs: Path, world: World) -> None:
        self.machines = machines
        self.world = world
        self.runs: list[tuple[str, Run]] = []
        self._collection = collection
        self._inventory = logs / "inventory.yml"
        self._plan = logs / "plan.json"
        self._connection = yaml.safe_load(run([str(LAB), "--name", machines.name, "inventory"]).stdout)["swarm"]["vars"]
        self._ansible = Ansible(machines.name, logs, str(self._inventory))
        self._ansible.environment.update(
            ANSIBLE_COLLECTIONS_PATH=str(collection.parents[2]), ANSIBLE_CALLBACK_PLUGINS=str(collection / CALLBACKS.relative_to(CHECKOUT))
        )
        self._accepted: dict[str, bool] = {}
        self._followed: set[tuple[str, str]] = set()

    def attempt(self, playbook: str, *arguments: str, **variables: object) -> Run:
        """Run a playbook once, without the hosts that are off."""
        self._inventory.write_text(yaml.safe_dump(inventory(self.world, self._connection)))
        self._plan.unlink(missing_ok=True)
        off = self.world.those(lambda host: host.listed and not host.up)
        if off:
            arguments += ("--limit", ",".join(f"!{node}" for node in off))
        if playbook == "site":
            variables["site_plan_path"] = str(self._plan)
        path = os.path.relpath(self._collection / "playbooks" / f"{playbook}.yml", CHECKOUT / "playbooks")
        done = self._ansible.playbook(path, *arguments, "-e", json.dumps({**self._accepted, **variables}), timeout=2400)
        print(f"    {' '.join((playbook, *arguments))}: exit code {done.returncode} after {done.seconds:.0f} s", flush=True)
        return replace(done, plan=json.loads(self._plan.read_text())) if self._plan.exists() else done

    def play(self, playbook: str, *arguments: str, **variables: object) -> Run:
        """Run a playbook until it has done its work. Raises Failed."""
        while not self.has_worked(done := self.attempt(playbook, *arguments, **variables)):
            self._follow(playbook, done)
        self.runs.append((" ".join((playbook, *arguments)), done))
        return done

    def has_worked(self, done: Run) -> bool:
        """Return whether a run has succeeded, or has only failed at its end for members that the inventory lacks."""
        if not done.returncode:
            return True
        named = set(unlisted_nodes(done))
        is_only_failure = len(named) == len(messages(done).splitlines())
        return bool(named) and is_only_failure and named <= set(self.world.unmanaged)

    def _follow(self, playbook: str, done: Run) -> None:
        text = messages(done)
        if any(result.changed for result in done.results):
            raise Failed(f"{playbook} failed after a change: {text}")
        for pattern, follow in ADVICE:
            advice = re.search(pattern, text)
            if not advice:
                continue
            if (playbook, advice[0]) in self._followed:
                raise Failed(f"{playbook} repeats the advice that was followed: {text}")
            self._followed.add((playbook, advice[0]))
            print(f"    following the advice: {advice[0]}", flush=True)
            follow(self, advice)
            return
        raise Failed(f"{playbook} failed without a known advice: {text or done.output[-2000:]}")

    def accept(self, advice: re.Match[str]) -> None:
        self._accepted[advice["variable"]] = True

    def leave(self, advice: re.Match[str]) -> None:
        done = self._ansible.module(advice["host"], "membership", {"state": "left", "force": True})
        if done.returncode:
            raise Failed(f"{advice['host']} cannot leave: {messages(done)}")

    def remove_old_node(self, advice: re.Match[str]) -> None:
        self.play("remove_node", removal_node=advice["node"])

    def list_all_members(self, _advice: re.Match[str]) -> None:
        self.world = self.world.changed(*self.world.those(lambda host: host.role), listed=True)

    def readdress(self, _advice: re.Match[str]) -> None:
        self.play("readdress")

    def recover_and_readdress(self, _advice: re.Match[str]) -> None:
        self.play("recover", recover_node=self.world.running[0], **CONFIRMED)
        self.play("readdress")

    def readdress_with_one_manager(self, _advice: re.Match[str]) -> None:
        requested = self.world
        self.world = requested.changed(requested.managers[-1], role=WORKER)
        self.play("site", "--tags", "nodes")
        self.play("readdress")
        self.world = requested
        self.play("site")


ADVICE: tuple[tuple[str, Callable[[User, re.Match[str]], None]], ...] = (
    (r"(?m)^(?P<host>node\d): .*[Mm]ake the host leave its swarm", User.leave),
    (r"run the playbook recover for one manager", User.recover_and_readdress),
    (r"Move a manager with a new address to the group swarm_workers", User.readdress_with_one_manager),
    (r"(?i)(add|put) [^.]* (to|into) the inventory", User.list_all_members),
    (r"(?P<variable>\w+_allow_interruption)(=|: )true", User.accept),
    (r"[Rr]un the playbook readdress", User.readdress),
    (r"Remove the old node with the playbook remove_node \(removal_node=(?P<node>\w+)\)", User.remove_old_node),
)
"""The first pattern that the messages of a refusal have counts."""
