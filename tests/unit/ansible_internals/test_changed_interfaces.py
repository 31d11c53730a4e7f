# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Takes each private interface away in turn. A safeguard stops the run with one message, and a convenience turns itself off."""

import json
import subprocess
import sys
from collections import defaultdict
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible import constants
from ansible._internal._plugins._strategy import StrategyContext
from ansible.executor import task_queue_manager
from ansible.inventory.manager import InventoryManager
from ansible.module_utils.basic import AnsibleModule
from ansible.parsing.dataloader import DataLoader
from ansible.playbook.block import Block
from ansible.playbook.play import Play
from ansible.playbook.task import Task
from ansible.plugins.action import ActionBase
from ansible.template import Templar
from ansible.vars.manager import VariableManager
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime import output
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.ansible_internals import (
    UnsupportedAnsible,
    failures,
    host_variables,
    read_locked_files_as_empty,
    with_replacements,
)
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.command_line import check_quotes_of_command
from fakes import ansible_interfaces as interfaces
from fakes.changed_ansible import code_without, take_away

CHECKOUT = Path(__file__).resolve().parents[3]
COLLECTIONS = CHECKOUT / ".build/collections"
CHANGED = {"changed": True}


@pytest.fixture(autouse=True)
def new_run(monkeypatch, tmp_path):
    monkeypatch.setattr(constants, "DEFAULT_LOCAL_TMP", str(tmp_path))


def run_task(result, task=None, **variables):
    """Return what Ansible gets from an action plugin whose work has this result."""
    task = task or Task()
    task.action = task.action or "meshwork.swarm.networks"
    action = SimpleNamespace(_task=task, _execute_module=None)
    return output.readable(lambda *_arguments: dict(result))(action, None, variables)


def assert_stops(purpose):
    result = run_task(CHANGED)
    assert result.get("failed") and "changed" not in result
    assert f"meshwork.swarm cannot {purpose}, because an interface has changed" in result["msg"]
    return result["msg"]


def test_this_ansible_core_passes_all_probes():
    assert run_task(CHANGED) == CHANGED


@pytest.mark.parametrize(("name", "purpose"), [(name, purpose) for purpose, names in interfaces.PROBED.items() for name in names])
def test_no_task_runs_without_a_safeguard(monkeypatch, name, purpose):
    take_away(monkeypatch, name)
    for _task in range(2):
        assert name.replace(":", ".").rpartition(".")[2] in assert_stops(purpose)


@pytest.mark.parametrize(
    ("owner", "name"), [(DataLoader, "_FILE_CACHE"), (VariableManager, "_vars_cache"), (VariableManager, "_nonpersistent_fact_cache")]
)
def test_no_task_runs_if_a_cache_no_longer_holds_the_variables(monkeypatch, owner, name):
    always_empty = property(lambda _self: defaultdict(dict), lambda _self, _value: None)
    monkeypatch.setattr(owner, name, always_empty, raising=False)
    assert_stops("hide the values of the vault")


@pytest.mark.parametrize(
    ("owner", "name", "method", "purpose"),
    [
        (ActionBase, "_execute_module", lambda _self, *, request: request, "run its modules"),
        (ActionBase, "_update_module_args", lambda *_arguments: None, "keep secrets out of the logs"),
        (AnsibleModule, "__init__", lambda self: self._load_params(), "keep secrets out of the logs"),
    ],
    ids=["other arguments", "no_log is read earlier", "another hook for the journal"],
)
def test_no_task_runs_if_a_method_works_differently(monkeypatch, owner, name, method, purpose):
    monkeypatch.setattr(owner, name, method)
    assert_stops(purpose)


@pytest.mark.parametrize("name", interfaces.OF_PRUNE)
def test_prune_stops_if_it_cannot_know_the_failed_hosts(name):
    manager = object.__new__(task_queue_manager.TaskQueueManager)
    manager._stats = SimpleNamespace(failures={"w1": 1}, rescued={"m1": 1}, dark={"w2": 1})
    with pytest.raises(UnsupportedAnsible, match="tqm"):
        failures()
    with StrategyContext(strategy=None, tqm=manager).activate(), pytest.MonkeyPatch.context() as monkeypatch:
        assert failures() == (["w1", "w2"], ["m1"])
        take_away(monkeypatch, name)
        with pytest.raises(UnsupportedAnsible, match=name.rpartition(".")[2]):
            failures()


@pytest.mark.parametrize("name", interfaces.OF_VALIDATE)
def test_only_validate_needs_the_markers_of_templates(monkeypatch, name):
    with_replacements(Templar(), str)
    take_away(monkeypatch, name)
    with pytest.raises(UnsupportedAnsible, match="cannot evaluate templates"):
        with_replacements(Templar(), str)
    assert run_task(CHANGED) == CHANGED


def test_a_loader_that_cannot_be_changed_still_reads_files(monkeypatch, tmp_path):
    (tmp_path / "all.yml").write_text("a: 1")
    monkeypatch.setattr(DataLoader, "load_from_file", property(DataLoader.load_from_file.__get__))
    loader = DataLoader()
    read_locked_files_as_empty(loader, print)
    assert loader.load_from_file(str(tmp_path / "all.yml")) == {"a": 1}


@pytest.mark.parametrize("name", interfaces.OF_EXEC)
def test_exec_does_not_run_an_unchecked_command(monkeypatch, name):
    take_away(monkeypatch, name)
    with pytest.raises(UnsupportedAnsible):
        check_quotes_of_command(["exec_command='ls' a=b"], ())


def test_the_variables_of_a_host_need_no_private_arguments(monkeypatch):
    loader = DataLoader()
    inventory = InventoryManager(loader, parse=False)
    inventory.add_host("a", "all")
    manager = VariableManager(loader, inventory)
    play = Play.load({"hosts": "a", "vars": {"color": "red"}}, manager, loader)
    task = Task(Block(play))
    monkeypatch.setattr(task, "get_variable_manager", lambda: manager)
    get_vars = VariableManager.get_vars
    monkeypatch.setattr(VariableManager, "get_vars", lambda self, play, host, task: get_vars(self, play, host, task))
    found = host_variables(task, "a", {"ansible_play_batch": ["a"], "ansible_play_hosts_all": ["a"]})
    assert (found["color"], found["ansible_play_batch"]) == ("red", ["a"])


@pytest.mark.parametrize("name", interfaces.OF_OUTPUT)
def test_a_failure_keeps_its_message_without_the_short_output(monkeypatch, name):
    block = Block()
    block.rescue = [Task()]
    take_away(monkeypatch, name)
    failure = {"failed": True, "msg": "node1 is down.\nStart it."}
    assert run_task(failure, Task(block), playbook_dir=str(output.PLAYBOOKS))["msg"] == failure["msg"]


def test_each_plugin_loads_without_any_private_interface(tmp_path):
    code = code_without(*interfaces.ALL)
    for kind in ("action", "filter", "inventory", "lookup"):
        for file in (CHECKOUT / "plugins" / kind).glob("*.py"):
            code += f"import ansible_collections.meshwork.swarm.plugins.{kind}.{file.stem}\n"
    environment = {"PYTHONPATH": str(COLLECTIONS), "ANSIBLE_HOME": str(tmp_path), "LC_ALL": "C.UTF-8"}
    ended = subprocess.run([sys.executable, "-c", code], env=environment, capture_output=True, text=True, timeout=300, check=False)
    assert ended.returncode == 0, ended.stderr


def play_without(ansible, tmp_path, name, play, *arguments):
    """Run a play for a host without Python. A callback takes the interface away."""
    (tmp_path / "ansible_collections").symlink_to(COLLECTIONS / "ansible_collections")
    (tmp_path / "callback_plugins").mkdir()
    plugin = "from ansible.plugins.callback import CallbackBase\nclass CallbackModule(CallbackBase): pass\n"
    (tmp_path / "callback_plugins/change.py").write_text(code_without(name) + plugin)
    (tmp_path / "hosts").write_text("[swarm_managers]\na ansible_connection=local ansible_python_interpreter=/bin/false\n[swarm_workers]")
    (tmp_path / "play.yml").write_text(json.dumps([play]))
    return ansible.play(["-i", "hosts", *arguments, "play.yml"], tmp_path)


def test_without_the_inventory_of_the_executor_a_broken_file_still_stops_a_playbook(ansible, tmp_path):
    (tmp_path / "broken.yml").write_text("swarm_workers:\n  hosts: [\n")
    ended = play_without(ansible, tmp_path, interfaces.RUNNING_INVENTORY, {"import_playbook": "meshwork.swarm.site"}, "-i", "broken.yml")
    assert (ended.returncode, "The inventory is incomplete" in ended.output) == (2, True), ended.output


@pytest.mark.parametrize("name", ["vars.hostvars:HostVars._inventory", "_internal._datatag._tags:Origin"])
@pytest.mark.parametrize(
    "play",
    [
        {"import_playbook": "meshwork.swarm.site"},
        {"hosts": "all", "gather_facts": False, "roles": ["meshwork.swarm.services"]},
        {"hosts": "all", "gather_facts": False, "tasks": [{"meshwork.swarm.services": {"services": []}}]},
    ],
    ids=["playbook", "role", "module"],
)
def test_each_way_in_stops_with_one_message_before_any_module(ansible, tmp_path, play, name):
    ended = play_without(ansible, tmp_path, name, play, "-vvv")
    assert ended.returncode == 2, ended.output
    assert ended.output.count("Upgrade the collection") == 1, ended.output
    assert "EXEC" not in ended.output
