# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`exclusive` with an empty list: a missing or misspelled variable must not remove all objects."""

from typing import Any

import pytest
from fakes.engine import FakeEngine
from fakes.module import Runner

ENTRIES: dict[str, list[dict[str, Any]]] = {
    "networks": [{"name": "one"}, {"name": "two"}],
    "secrets": [{"name": "one", "content": "a"}, {"name": "two", "content": "b"}],
    "configs": [{"name": "one", "content": "a"}, {"name": "two", "content": "b"}],
    "services": [{"name": "one", "image": "shop:1"}, {"name": "two", "image": "shop:1"}],
}


@pytest.mark.parametrize("kind", ENTRIES)
@pytest.mark.parametrize("listed", [[], [{"name": "gone", "state": "absent"}]], ids=["empty", "only absent"])
def test_an_empty_list_removes_nothing(run_module: Runner, kind: str, listed: list[dict[str, Any]]) -> None:
    engine = FakeEngine()
    run_module("cluster", engine, {})
    assert not run_module(kind, engine, {kind: ENTRIES[kind]})["failed"]
    engine.done.clear()
    refused = run_module(kind, engine, {kind: listed, "exclusive": True})
    assert refused["msg"] == (
        f"{kind}: exclusive is true and the list is empty, so the module would remove all objects of this collection: one, two. "
        "Check the variable that holds the list. To remove the objects, list each one with state: absent."
    )
    assert engine.done == []
    absent = [{"name": name, "state": "absent"} for name in ("one", "two")]
    removed = run_module(kind, engine, {kind: absent, "exclusive": True})
    assert [step["action"] for step in removed["steps"]] == ["remove", "remove"], removed
    assert not run_module(kind, engine, {kind: [], "exclusive": True})["failed"], "there are no objects to remove"
