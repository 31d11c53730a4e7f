# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An option that the output hides is adopted into the vault."""

import pytest
from fakes.recorded_swarm import RecordedEngine

from .round_trip import RoundTrip


@pytest.mark.parametrize("service", ["plain", "shop_web"])
def test_a_hidden_command_arrives_whole(tmp_path, service):
    engine = RecordedEngine()
    spec = engine.named("/services", service)
    spec["TaskTemplate"]["ContainerSpec"]["Args"] = ["--requirepass", "tide-4711"]
    spec.setdefault("Labels", {})["io.meshwork.swarm.hidden.args"] = "true"
    assert RoundTrip(engine, tmp_path).plan(engine) == []
    (with_secret,) = [path.name for path in tmp_path.rglob("*") if path.is_file() and b"tide-4711" in path.read_bytes()]
    assert "vault" in with_secret
