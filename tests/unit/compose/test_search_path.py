# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Where a relative Compose file is found."""

from pathlib import Path

import pytest
from ansible.template import Templar
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.read_sources import ROLES, find_files


@pytest.mark.parametrize(
    ("name", "existing", "expected"),
    [
        ("compose.yml", ["app/files/compose.yml", "plays/compose.yml"], "app/files/compose.yml"),
        ("compose.yml.j2", ["app/templates/compose.yml.j2"], "app/templates/compose.yml.j2"),
        ("stacks/shop.yml", ["plays/stacks/shop.yml"], "plays/stacks/shop.yml"),
        (f"{ROLES}/stacks/files/compose.yml", ["app/files/compose.yml"], "app/files/compose.yml"),
        ("compose.yml", ["compose.yml"], "compose.yml"),
        ("main.yml", [], "main.yml"),
    ],
    ids=["role", "template", "playbook", "role_path", "current directory", "no file of ours"],
)
def test_the_order(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, name: str, existing: list[str], expected: str) -> None:
    monkeypatch.chdir(tmp_path)
    for path in map(Path, existing):
        path.parent.mkdir(parents=True, exist_ok=True)
        path.touch()
    folders = [ROLES / "stacks", tmp_path / "app", ROLES / "stacks" / "tasks", tmp_path / "plays"]
    assert find_files([name], lambda _template: folders) == [str(tmp_path / expected)]


def test_a_name_of_two_files_is_refused(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    ours, of_role = tmp_path / "compose.yml", tmp_path / "app" / "compose.yml"
    of_role.parent.mkdir()
    ours.touch()
    of_role.touch()
    with pytest.raises(SwarmError, match=f"can be {ours} or {of_role}. Give its full path."):
        find_files(["compose.yml"], lambda _template: [of_role.parent])
    assert find_files([str(ours)], lambda _template: [of_role.parent]) == [str(ours)]
    assert find_files(["compose.yml"], lambda _template: [tmp_path]) == [str(ours)]


@pytest.mark.parametrize("source", ["infra/hosts.yml", "infra", "infra/production"])
def test_a_file_that_is_also_beside_the_inventory_is_refused(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, source: str) -> None:
    (tmp_path / "infra/production").mkdir(parents=True)
    for name in ("infra/hosts.yml", "infra/compose.yml", "compose.yml", "only_here.yml"):
        (tmp_path / name).touch()
    template = Templar(variables={"ansible_inventory_sources": [str(tmp_path / source), "node1,"]}).template
    monkeypatch.chdir(tmp_path)
    with pytest.raises(SwarmError, match=r"infra/compose\.yml, beside the inventory"):
        find_files(["compose.yml"], template)
    assert find_files(["only_here.yml"], template) == [str(tmp_path / "only_here.yml")]
    monkeypatch.chdir(tmp_path / "infra")
    assert find_files(["compose.yml"], template) == [str(tmp_path / "infra/compose.yml")]
