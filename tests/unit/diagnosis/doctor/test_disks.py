# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The file systems that the doctor and the preflight checks watch."""

from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence import read_disks


def test_the_folder_of_containerd_counts_if_it_is_on_another_file_system(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    docker = str(tmp_path / "not" / "installed")
    monkeypatch.setattr(read_disks, "CONTAINERD_ROOT", str(tmp_path))
    assert [disk["path"] for disk in read_disks.read_disks(docker)] == [docker]
    monkeypatch.setattr(read_disks, "CONTAINERD_ROOT", "/proc/containerd")
    assert [disk["path"] for disk in read_disks.read_disks(docker)] == [docker, "/proc/containerd"]
