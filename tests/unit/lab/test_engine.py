# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Another Engine for the nodes, from a folder of programs."""

from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.tests.lab.meshlab import cli, engine, lifecycle, node, state
from ansible_collections.meshwork.swarm.tests.lab.meshlab.command import run
from ansible_collections.meshwork.swarm.tests.lab.meshlab.errors import LabError


def test_a_folder_without_dockerd_is_refused(tmp_path: Path) -> None:
    (tmp_path / "dockerd").write_text("not executable")
    with pytest.raises(LabError, match="has no program dockerd"):
        engine.check_folder(str(tmp_path))


def test_only_a_lab_with_an_engine_has_a_second_disk() -> None:
    plain, other = (state.Lab("one", state.Options(engine=folder), "", {}) for folder in ("", "/opt/docker"))
    added = set(node.device_words(other, "node1")) - set(node.device_words(plain, "node1"))
    assert added == {f"ubd1r={other.folder}/engine.img"}


@pytest.mark.programs("debugfs")
def test_the_disk_has_the_content_of_linked_programs(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(state, "STATE_ROOT", tmp_path)
    lab = state.Lab("one", state.Options(engine=str(tmp_path / "docker")), "", {})
    for folder in (lab.folder, tmp_path / "docker"):
        folder.mkdir()
    (tmp_path / "dockerd-29").write_text("the program")
    (tmp_path / "dockerd-29").chmod(0o755)
    (tmp_path / "docker/dockerd").symlink_to(tmp_path / "dockerd-29")
    engine.write_disk(lab)
    assert run(["debugfs", "-R", "cat dockerd", str(engine.disk(lab))]) == "the program"


@pytest.mark.parametrize(("folder", "installed"), [("/opt/docker", [["node2"]]), ("", [])])
def test_a_destroyed_node_returns_with_the_engine_of_the_lab(folder, installed, monkeypatch):
    lab = state.Lab("one", state.Options(engine=folder), "", {})
    lab.nodes.update(node1=state.Node(), node2=state.Node())
    for module, name in ((lifecycle, "stop"), (node, "boot"), (node, "wait_ready")):
        monkeypatch.setattr(module, name, lambda *_arguments: None)
    calls = []
    monkeypatch.setattr(engine, "install", lambda _lab, names, _timeout: calls.append(names))
    lifecycle.start(lab, ["node2"], 10, print)
    assert calls == installed


def test_the_environment_chooses_the_engine_of_a_new_lab_only(monkeypatch):
    monkeypatch.setenv("LAB_ENGINE", "/opt/docker")
    assert lifecycle._options(None, {}).engine == "/opt/docker"
    assert lifecycle._options(None, {"engine": "/opt/other"}).engine == "/opt/other"
    packaged = cli.parser().parse_args(["up", "--engine", ""]).engine
    assert lifecycle._options(None, {"engine": packaged}).engine == ""
    assert lifecycle._options(state.Lab("one", state.Options(), "", {}), {}).engine == ""
