# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A recovery that ends between its two steps leaves the only copy of a swarm on a host that is in no swarm."""

from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.archives.apply import StateFolder
from fakes.engine import FakeEngine
from fakes.module import Runner


@pytest.mark.parametrize(("module", "options"), [("cluster", {}), ("membership", {"remote_addrs": ["10.0.0.12:2377"]})])
@pytest.mark.parametrize("left", [True, False])
def test_a_new_swarm_does_not_replace_the_state_of_an_interrupted_recovery(
    run_module: Runner, monkeypatch: pytest.MonkeyPatch, tmp_path: Path, left: bool, module: str, options: dict[str, Any]
) -> None:
    engine = FakeEngine(on_this_host=True)
    answer = engine.get
    monkeypatch.setattr(
        engine,
        "get",
        lambda path, *query: {**answer(path, *query), "DockerRootDir": str(tmp_path)} if path == "/info" else answer(path, *query),
    )
    (tmp_path / "swarm" / "raft").mkdir(parents=True)
    # while a host leaves its swarm, the Engine has not deleted all files yet
    (tmp_path / "swarm" / "docker-state.json").touch()
    if left:
        StateFolder(str(tmp_path / "swarm")).detach()
    result = run_module(module, engine, options, check=True)
    assert bool(result.get("failed")) == left, result
    assert not left or "has the state of one" in result["msg"]
