# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Golden cases: the plans of the modules for their options and for recorded answers of the Engine.

A case is a folder cases/OBJECT/NAME with three files:

- `desired.yml`: the options of the module
- `observed.yml`: the answers of the Engine by path, recorded from Engine 20.10.24 in the lab and shortened. Some cases also have the
  interfaces of the host, docker-state.json, or the addresses of the managers that answer. observed.py explains the names of objects.
- `plan.yml`: the error, the problems, or the steps with the bodies of their calls, the warnings and the changed objects

`python -m pytest tests/unit/plans --write-plans` updates every plan.yml. Read the changes before you commit them.
"""

import importlib
import json
import re
from collections.abc import Iterable, Mapping
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
import yaml
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core import reconcile
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.context import split
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError, place_of
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call, Plan
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine import client
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership import read as read_membership
from ansible_collections.meshwork.swarm.plugins.module_utils._services.rollout import read as apply_services
from ansible_collections.meshwork.swarm.plugins.module_utils._services.secret_rotation import apply as apply_secrets
from ansible_collections.meshwork.swarm.plugins.module_utils._services.secret_rotation.plan import Move
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.readdress_role.moves import plan_readdress, read_members, show_moves
from fakes.module import simulate_host

from .observed import read_observed

CASES = Path(__file__).parent / "cases"
MODULES = "ansible_collections.meshwork.swarm.plugins.modules."
OBJECTS = {
    "cluster": ("cluster", "ClusterWork"),
    "membership": ("membership", "MembershipWork"),
    "nodes": ("nodes", "NodesWork"),
    "networks": ("networks", "NetworksWork"),
    "ingress": ("ingress_network", "IngressWork"),
    "services": ("services", "ServicesWork"),
    "secrets": ("secrets", "SecretsWork"),
    "configs": ("configs", "ConfigsWork"),
    "attachments": ("attachments", "AttachmentsWork"),
}


def readdress_plan(hosts, nodes, encrypted=()):
    return show_moves(plan_readdress(read_members(hosts), nodes, encrypted))


class StoredEngine:
    """An Engine that returns stored answers, and refuses all changes."""

    api = services_api = (1, 41)
    calls = 0
    on_this_host = True

    def __init__(self, answers: Mapping[str, Any]) -> None:
        self._answers = answers

    def raw(self, call: Any, timeout: float) -> bytes:
        """The registries have each image."""
        assert call.path.startswith("/distribution/") and timeout > 0
        return b'{"Descriptor": {"digest": "sha256:1"}}'

    def get(self, path: str, query: Mapping[str, Any] | None = None) -> Any:
        """The stored answer. A case can omit nodes, services, tasks, containers and the endpoints of networks: these are empty then."""
        empty: Any = {} if path.startswith("/networks/") else []
        return self._answers[path] if path in self._answers or path in ("/networks", "/swarm", "/info") else empty

    def do(self, call: Call, wait: float = 0) -> Any:
        """A plan must not change anything."""
        raise AssertionError(f"the plan has called {call}")


class _Spec(Exception):
    def __init__(self, **spec: Any) -> None:
        super().__init__()
        self.spec = spec


def argument_spec(module: Any, monkeypatch: pytest.MonkeyPatch) -> dict[str, Any]:
    """The argument spec of a module."""
    with monkeypatch.context() as patch:
        patch.setattr(module, "AnsibleModule", _raise_spec)
        with pytest.raises(_Spec) as raised:
            module.main()
    spec: dict[str, Any] = raised.value.spec["argument_spec"]
    return spec


def _raise_spec(**spec: Any) -> None:
    raise _Spec(**spec)


def planned(name: str, folder: Path, check: bool, monkeypatch: pytest.MonkeyPatch) -> dict[str, Any]:
    """The plan of the module `name` for a case, in the format of plan.yml."""
    file, work_class = OBJECTS[name]
    module = importlib.import_module(MODULES + file)
    observed = read_observed(folder)
    options = yaml.safe_load((folder / "desired.yml").read_text())
    monkeypatch.setattr(client, "Engine", lambda _host, _timeout: StoredEngine(observed))
    for salted in (apply_secrets, apply_services):
        monkeypatch.setattr(salted, "secrets", SimpleNamespace(token_bytes=bytes))
    monkeypatch.setattr(read_membership, "joined_with", lambda _info: observed.get("docker-state.json", {}))
    monkeypatch.setattr(read_membership, "answering", lambda known: tuple(each for each in known if each in observed.get("answering", ())))
    monkeypatch.setattr(read_membership, "ELECTION", 0)
    simulate_host(monkeypatch, module, observed.get("interfaces", {}), observed.get("gossip_free", True))
    public, context = split(options)
    validated = ArgumentSpecValidator(argument_spec(module, monkeypatch)).validate(public)
    assert validated.error_messages == [], "desired.yml is not valid"
    try:
        work = getattr(module, work_class)(SimpleNamespace(params={**validated.validated_parameters, **context}, check_mode=check))
        plan = work.examine(work.plan(work.read()))
    except SwarmError as error:
        _check_places(error.lines())
        return {"error": str(error)}
    _check_places([*map(str, plan.problems), *plan.warnings])
    if not plan.problems:
        again = work.plan(plan.after)
        assert again.steps == (), "a second run would change something"
        assert plan.steps or plan.after == plan.before, "a plan without steps must not change the state"
    return _shown(work, plan)


def _check_places(messages: Iterable[str]) -> None:
    for message in messages:
        if re.match(r"\w+\[\d+\] \(", message):
            assert message.startswith(str(place_of(message))), "an f-string has lost the place: use about() and at() of errors.py"


def _shown(work: reconcile.Reconciliation[Any], plan: Plan[Any]) -> dict[str, Any]:
    if plan.problems:
        return {"problems": [str(problem) for problem in plan.problems]}
    shown: dict[str, Any] = {"steps": [_step(step) for step in plan.steps]}
    if plan.warnings:
        shown["warnings"] = list(plan.warnings)
    if plan.faults:
        shown["faults"] = list(map(str, plan.faults))
    before, after = dict(work.show(plan.before)), dict(work.show(plan.after))
    if before != after:
        shown["gone"] = sorted(set(before) - set(after))
        shown["after"] = {name: value for name, value in after.items() if before.get(name) != value}
    return json.loads(json.dumps(shown))


def _step(step: Any) -> dict[str, Any]:
    shown: dict[str, Any] = {"action": step.action, "description": step.description, "call": str(step.call)}
    if isinstance(step.call, Move):
        shown["successors"] = dict(step.call.successors)
    sent = {"query": dict(step.call.query), "body": step.call.body} if isinstance(step.call, Call) else {}
    optional = {**sent, "impact": step.impact, "awaits": step.awaits}
    return {**shown, **{name: value for name, value in optional.items() if value}}


class _Dumper(yaml.SafeDumper):
    """Indents lists, as yamllint requires."""

    def increase_indent(self, flow: bool = False, indentless: bool = False) -> None:
        super().increase_indent(flow, False)


def _lines(dumper: yaml.SafeDumper, text: str) -> yaml.ScalarNode:
    """Write certificates as blocks, with all their lines."""
    return dumper.represent_scalar("tag:yaml.org,2002:str", text, style="|" if text.startswith("-----BEGIN") else None)


_Dumper.add_representer(str, _lines)


def dump(value: Any) -> str:
    """The value as YAML, in the style of this project."""
    # as in the result of a module, a message with a place is a plain string
    plain = json.loads(json.dumps(value))
    return yaml.dump(plain, Dumper=_Dumper, sort_keys=False, explicit_start=True, width=130, allow_unicode=True)


def cases() -> list[Any]:
    """All cases as parameters of a test: the object and the folder."""
    return [pytest.param(folder.parent.name, folder, id=f"{folder.parent.name}-{folder.name}") for folder in sorted(CASES.glob("*/*"))]


def planned_readdress(_name: str, folder: Path, _check: bool, _monkeypatch: pytest.MonkeyPatch) -> dict[str, Any]:
    """The plan of `readdress`. `desired.yml` has the addresses by host, `observed.yml` the results of cluster_info."""
    observed = read_observed(folder)
    desired = yaml.safe_load((folder / "desired.yml").read_text())
    defaults = {"hostname": "", "cluster_id": "", "managers": []}
    hosts = [
        {"host": host, **desired[host], **found, "membership": {**defaults, **found["membership"]}}
        for host, found in observed["hosts"].items()
    ]
    shown = readdress_plan(hosts, observed["nodes"], observed.get("encrypted", []))
    return {name: value for name, value in json.loads(json.dumps(shown)).items() if value}


PLANNERS = {"readdress": planned_readdress}


def check(name: str, folder: Path, request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> None:
    """Compare the plan of a case with its plan.yml, or update this file."""
    file = folder / "plan.yml"
    expected = yaml.safe_load(file.read_text()) if file.exists() else {}
    found = PLANNERS.get(name, planned)(name, folder, bool(expected.get("check_mode")), monkeypatch)
    if expected.get("check_mode"):
        found = {"check_mode": True, **found}
    if request.config.getoption("--write-plans"):
        file.write_text(dump(found))
    assert found == yaml.safe_load(file.read_text())


@pytest.mark.parametrize(("name", "folder"), cases())
def test_plan(name: str, folder: Path, request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> None:
    check(name, folder, request, monkeypatch)
