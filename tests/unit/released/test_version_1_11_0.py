# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A new guard continues with the rules of Docker that the guard of 1.11.0 has seen."""

from pathlib import Path
from types import SimpleNamespace

import yaml
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.docker_names import PID_FILE
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.guard_service import apply_guard_bridges

FILES = yaml.safe_load(Path(__file__).with_name("version_1_11_0.yml").read_text())


def test_the_bridges_count_as_open_after_a_flush(monkeypatch):
    monkeypatch.setattr(apply_guard_bridges.socket, "if_nameindex", lambda: [(5, "docker0"), (9, "docker_gwbridge")])
    monkeypatch.setattr(apply_guard_bridges.nf_tables, "read_rules", lambda _table: {})
    host = SimpleNamespace(read={**FILES, PID_FILE: "5226"}.get, write=lambda _file: None)
    flushed = SimpleNamespace(saved={4: ""}, unread=set())
    assert apply_guard_bridges.Bridges(host, 4).observe(flushed) == ["docker_gwbridge", "docker0"]
