# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Where a relative Compose file is found."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.read_sources import ROLES, find_files


@pytest.mark.parametrize(
    ("name", "existing", "expected", "warns"),
    [
        ("compose.yml", ["app/files/compose.yml", "plays/compose.yml"], "app/files/compose.yml", False),
        ("compose.yml.j2", ["app/templates/compose.yml.j2"], "app/templates/compose.yml.j2", False),
        ("stacks/shop.yml", ["plays/stacks/shop.yml"], "plays/stacks/shop.yml", False),
        (f"{ROLES}/stacks/files/compose.yml", ["app/files/compose.yml"], "app/files/compose.yml", False),
        ("compose.yml", ["compose.yml", "app/files/compose.yml"], "compose.yml", True),
        ("compose.yml", ["compose.yml"], "compose.yml", False),
        ("main.yml", [], "main.yml", False),
    ],
    ids=["role", "template", "playbook", "role_path", "two files", "current directory", "no file of ours"],
)
def test_the_order(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, name: str, existing: list[str], expected: str, warns: bool) -> None:
    monkeypatch.chdir(tmp_path)
    for path in map(Path, existing):
        path.parent.mkdir(parents=True, exist_ok=True)
        path.touch()
    folders = [ROLES / "stacks", tmp_path / "app", ROLES / "stacks" / "tasks", tmp_path / "plays"]
    warnings: list[str] = []
    assert find_files([name], lambda _template: folders, warnings.append) == [str(tmp_path / expected)]
    assert bool(warnings) == warns
