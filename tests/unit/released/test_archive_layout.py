# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An archive of each release has its manifest and the folder swarm, and today's code restores it."""

import hashlib
import tarfile

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.archives.apply import StateFolder

from .test_stored import SAMPLES

FILES = {"docker-state.json": "{}", "raft/log": "the secrets of the swarm"}


@pytest.mark.parametrize("release", SAMPLES)
def test_the_state_in_an_archive_is_restored(release, tmp_path):
    (tmp_path / "swarm" / "raft").mkdir(parents=True)
    (tmp_path / "manifest.json").write_text(SAMPLES[release]["manifest"])
    for name, content in FILES.items():
        (tmp_path / "swarm" / name).write_text(content)
    archive = tmp_path / "swarm.tar.gz"
    with tarfile.open(archive, "w:gz") as opened:
        for name in ("manifest.json", "swarm"):
            opened.add(tmp_path / name, name)
    restored = StateFolder(str(tmp_path / "restored"))
    restored.restore(str(archive), hashlib.sha256(archive.read_bytes()).hexdigest())
    assert {name: (restored.path / name).read_text() for name in FILES} == FILES
