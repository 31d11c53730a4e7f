# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs tasks of roles with Ansible on this machine. The modules of the collection only log their options."""

import json
import os
import sys
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import Any

import pytest
from fakes.playing import Ansible

CHECKOUT = Path(__file__).resolve().parents[3]
ROLES = CHECKOUT / "roles"
MODULE = """#!/usr/bin/python
# WANT_JSON: this module does not use AnsibleModule, since its import takes longer than the rest
import json, sys
options = json.load(open(sys.argv[1]))
with open({log!r}, "a") as file:
    availability = [node.get("availability") for node in options.get("nodes") or [] if isinstance(node, dict)]
    words = [{name!r}, *(options.get("gather") or []), options.get("role"), options.get("step"), *availability]
    values = ["%s=%s" % (key, json.dumps(options[key])) for key in {logged!r} if options.get(key) is not None]
    file.write(" ".join(word for word in [*words, *values] if word) + "\\n")
answer = json.loads({answer!r})
answer.update(answer.pop("steps_by_name", {{}}).get(options.get("step"), {{}}))
failed = {fails!r} and not options.get("start_firewalld")
print(json.dumps({{"changed": False, "failed": failed, **({{"msg": "no room"}} if failed else {{}}), **answer}}))
"""
LOGGED = ("secrets", "configs", "services_updated_later", "services_updated_earlier", "planned", "facts")
"""Options that are logged with their values."""
LOGGED_BY_MODULE = {
    "_edge_servers": ("names", "state"),
    "_maintenance_host": ("keep_note",),
    "_probe": ("facts", "limited_ports"),
    "_repair": ("repairs",),
    "firewall": ("peers", "exclusive", "encrypted", "published"),
}
"""The same for single modules."""
SYSTEMCTL = """#!/bin/sh
case " $* " in
*" show "*) printf 'Id=docker.service\\nLoadState=loaded\\nActiveState={state}\\n' ;;
*" reset-failed "*) echo "reset-failed docker" >> {log} ;;
*" restart "*) echo "restart docker" >> {log} ;;
*" start "*) echo "start docker" >> {log} ;;
*" reload "*) echo "reload" >> {log} ;;
esac
"""
MAINTENANCE = {
    **{name: [] for name in ("problems", "containers", "published", "down", "nodes")},
    "services": {},
    "expected": {"ports": []},
    "waits": False,
    "held": False,
}
"""The results of the modules of the role maintenance, if nothing is missing."""
Play = Callable[..., tuple[list[str], str]]


@pytest.fixture
def play(tmp_path: Path, ansible: Ansible) -> Play:
    """Runs tasks. Returns the log of the modules and the output of Ansible.

    `answer` is the result of each module, `hosts` are the hosts with their variables, and `failing` are the modules that fail. The module
    `firewall` only fails without start_firewalld. The key `steps_by_name` of the answer has further results for each `step` of a module.
    """
    log = tmp_path / "log"

    def run(
        tasks: Sequence[Mapping[str, Any]],
        answer: Mapping[str, Any] | None = None,
        hosts: Mapping[str, Mapping[str, Any]] | None = None,
        files: Sequence[Path] = (),
        failing: Sequence[str] = (),
        check: bool = False,
        **variables: Any,
    ) -> tuple[list[str], str]:
        _write_programs(tmp_path, log, answer or {}, failing)
        connection = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
        inventory = {"swarm": {"hosts": hosts or {"one": {}}, "vars": connection}}
        (tmp_path / "hosts.json").write_text(json.dumps(inventory))
        playbook = {"hosts": "swarm", "gather_facts": False, "vars": variables, "vars_files": [str(file) for file in files], "tasks": tasks}
        (tmp_path / "play.yml").write_text(json.dumps([playbook]))
        command = ["-i", str(tmp_path / "hosts.json"), str(tmp_path / "play.yml"), *(["--check"] if check else [])]
        done = ansible.play(command, tmp_path, {"PATH": f"{tmp_path / 'bin'}:{os.environ['PATH']}"})
        return log.read_text().splitlines() if log.exists() else [], done.output

    return run


def _write_programs(folder: Path, log: Path, answer: Mapping[str, Any], failing: Sequence[str]) -> None:
    collection = folder / "ansible_collections" / "meshwork" / "swarm"
    modules = collection / "plugins" / "modules"
    modules.mkdir(parents=True, exist_ok=True)
    for name in ("meta", "roles", *(f"plugins/{each}" for each in ("lookup", "module_utils", "plugin_utils"))):
        if not (collection / name).exists():
            (collection / name).symlink_to(ROLES.parent / name)
    # the module diagnosis gives its prepared answer, in place of its action plugin
    (collection / "plugins" / "action").mkdir(exist_ok=True)
    for action in (CHECKOUT / "plugins" / "action").glob("*.py"):
        link = collection / "plugins" / "action" / action.name
        if action.stem != "_diagnosis" and not link.exists():
            link.symlink_to(action)
    names = (
        "cluster_info ingress_network membership nodes gwbridge services daemon_config secrets configs _probe firewall "
        "_upgrade _edge_servers backup _evidence _diagnosis _repair"
    )
    for name in names.split():
        text = MODULE.format(
            log=str(log), name=name, answer=json.dumps(answer), fails=name in failing, logged=LOGGED_BY_MODULE.get(name, LOGGED)
        )
        (modules / f"{name}.py").write_text(text)
    for name in ("_maintenance_host", "_maintenance_swarm"):
        logged = LOGGED_BY_MODULE.get(name, ())
        text = MODULE.format(log=str(log), name=name[13:], answer=json.dumps({**MAINTENANCE, **answer}), fails=False, logged=logged)
        (modules / f"{name}.py").write_text(text)
    (modules / "_wait.py").write_text(MODULE.format(log=os.devnull, name="", answer='{"addresses": []}', fails=False, logged=()))
    impact = json.dumps({"downtimes": [], "problems": answer.get("refusals", [])})
    (modules / "_drain_impact.py").write_text(MODULE.format(log=os.devnull, name="", answer=impact, fails=False, logged=()))
    results = json.dumps({"check_results": {"answers": [], "remote_checks": [], "fingerprints": {}, "warnings": []}})
    (modules / "_answers.py").write_text(MODULE.format(log=os.devnull, name="", answer=results, fails=False, logged=()))
    state = json.dumps({"state": {"process": "7", "faults": answer.get("unrepaired", {})}})
    text = MODULE.format(log=str(folder / "unrepaired"), name="", answer=state, fails=False, logged=("faults",))
    (modules / "_unrepaired.py").write_text(text)
    systemctl = folder / "bin" / "systemctl"
    systemctl.parent.mkdir(exist_ok=True)
    systemctl.write_text(SYSTEMCTL.format(log=log, state=answer.get("docker_state", "active")))
    systemctl.chmod(0o755)
