# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The answers of the Engine can have null in place of an empty list, mapping or object, or omit its key. No module fails with a traceback.

The tests use the answers of the golden cases, and empty one such place after the other. The module of the case and all functions that
only read the Engine must accept the result.
"""

import copy
import importlib
from collections.abc import Callable, Iterator, Mapping
from types import SimpleNamespace
from typing import Any

import pytest
import yaml
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine import client
from ansible_collections.meshwork.swarm.plugins.module_utils._base.kernel import host_network
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership import read as read_membership
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.definitions import read_host_addresses
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.gwbridge.read import read_bridge
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.swarm import read as read_swarm
from fakes.module import simulate_host

from .observed import expand, objects, read_observed
from .test_cases import CASES, MODULES, OBJECTS, StoredEngine, argument_spec

Place = tuple[Any, ...]
ALWAYS_PRESENT = {"Version", "Spec", "TaskTemplate", "Description", "Status", "Network"}
"""Objects that the Engine never omits, since its source code has structs for them, and not pointers."""
LISTS = ("/networks", "/nodes", "/services", "/tasks", "/secrets", "/configs", "/containers/json")
READERS = [part for part in read_swarm.PARTS if part not in ("join_tokens", "unlock_key")]


class SparseEngine(StoredEngine):
    """The stored answers, and a default swarm. A list that the case does not have is null."""

    def get(self, path: str, query: Mapping[str, Any] | None = None) -> Any:
        if path == "/swarm" and path not in self._answers:
            return expand("default", objects(path))
        if path in LISTS:
            return self._answers.get(path)
        return super().get(path, query)


def optional_places(value: Any, place: Place = ()) -> Iterator[Place]:
    """The places of lists, mappings and objects that can be missing in an answer."""
    entries: Any = value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ()
    for key, inner in entries:
        if isinstance(inner, (dict, list)):
            named = isinstance(value, dict) and key not in ALWAYS_PRESENT
            if named and (place or key in LISTS):
                yield (*place, key)
            yield from optional_places(inner, (*place, key))


def emptied(answers: Any, place: Place, left_out: bool) -> Any:
    """The answers with null in this place, or without its key."""
    changed = copy.deepcopy(answers)
    level = changed
    for key in place[:-1]:
        level = level[key]
    level[place[-1]] = None
    if left_out:
        del level[place[-1]]
    return changed


def use_answers(name: str, options: Mapping[str, Any]) -> None:
    """Everything that a module does with the answers of the Engine before its first change, and while it waits."""
    file, work_class = OBJECTS[name]
    module = importlib.import_module(MODULES + file)
    work = getattr(module, work_class)(SimpleNamespace(params=options, check_mode=False))
    found = work.read()
    work.show(found)
    work.results(found)
    work.final_results(found)
    work.plan(found)
    work.pending(found)
    work.rollback(found)


def host() -> Any:
    """A host without routes and files."""
    return SimpleNamespace(output=lambda _command: "[]", read=lambda _path: None)


def failure(act: Callable[[], Any]) -> str:
    """The unexpected exception of a function. Empty if it succeeds or raises a SwarmError."""
    try:
        act()
    except SwarmError:
        return ""
    except (AttributeError, KeyError, IndexError, TypeError, ValueError) as error:
        return repr(error)
    return ""


def reader_failures(name: str, options: Mapping[str, Any], answers: Mapping[str, Any], monkeypatch: pytest.MonkeyPatch) -> dict[str, str]:
    """The unexpected exceptions of each reader."""
    engine: Any = SparseEngine(answers)
    monkeypatch.setattr(client, "Engine", lambda _host, _timeout: engine)
    return {
        name: failure(lambda: use_answers(name, options)),
        "cluster_info": failure(lambda: read_swarm.read_cluster(engine, [*READERS, read_swarm.LOCAL_NETWORKS])),
        "addresses": failure(lambda: read_host_addresses.host_addresses(engine)),
        "docker_gwbridge": failure(lambda: read_bridge(engine, host())),
    }


@pytest.mark.parametrize("left_out", [False, True], ids=["null", "left out"])
@pytest.mark.parametrize("name", OBJECTS)
@pytest.mark.slow
def test_missing_values_cause_no_traceback(name: str, left_out: bool, monkeypatch: pytest.MonkeyPatch) -> None:
    module = importlib.import_module(MODULES + OBJECTS[name][0])
    validator = ArgumentSpecValidator(argument_spec(module, monkeypatch))
    monkeypatch.setattr(read_membership, "joined_with", lambda _info: {})
    # do not wait for an election
    monkeypatch.setattr(read_membership, "ELECTION", 0)
    monkeypatch.setattr(read_membership, "answering", tuple)
    monkeypatch.setattr(host_network, "read_routes", list)
    simulate_host(monkeypatch, module, {"eth0": ("10.97.0.11",)})
    seen: set[str] = set()
    failures = {}
    for folder in sorted((CASES / name).iterdir()):
        options = validator.validate(yaml.safe_load((folder / "desired.yml").read_text())).validated_parameters
        answers = {path: found for path, found in read_observed(folder).items() if path.startswith("/")}
        # the answers are shortened, so readers that the case does not need can always fail
        unchanged = reader_failures(name, options, answers, monkeypatch)
        assert unchanged[name] == "", folder.name
        for place in optional_places(answers):
            shown = "/".join("*" if isinstance(key, int) or len(key) > 60 else key for key in place)
            if shown in seen:
                continue
            seen.add(shown)
            found = reader_failures(name, options, emptied(answers, place, left_out), monkeypatch)
            failures.update({(shown, reader): error for reader, error in found.items() if error and not unchanged[reader]})
    assert len(seen) > len(LISTS)
    assert failures == {}
