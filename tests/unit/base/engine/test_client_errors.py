# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the Docker SDK and the Engine report in unusual ways."""

import json
from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import EngineError, SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.client import Engine


def test_an_empty_login_names_its_file(tmp_path, monkeypatch):
    (tmp_path / "config.json").write_text(json.dumps({"auths": {"registry.example.org": {"auth": ""}}}))
    monkeypatch.setenv("DOCKER_CONFIG", str(tmp_path))
    with pytest.raises(SwarmError, match=f"{tmp_path}/config.json: the Docker SDK cannot read a login"):
        Engine(f"unix://{tmp_path}/docker.sock", 1)


@pytest.mark.parametrize("line", [{"error": "no space"}, {"errorDetail": {"message": "no space"}}])
def test_a_pull_fails_with_either_field(line, monkeypatch):
    answer = SimpleNamespace(iter_lines=lambda: [b'{"status": "Pulling"}', json.dumps(line).encode()])
    monkeypatch.setattr(Engine, "_send", lambda *_arguments, **_options: answer)
    with pytest.raises(EngineError, match="no space"):
        Engine.__new__(Engine).transfer(Call("POST", "/images/create"), 1)
