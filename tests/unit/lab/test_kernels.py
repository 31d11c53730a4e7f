# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The selection of the kernel for a new lab."""

from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.tests.lab.meshlab import kernels


@pytest.fixture
def cache(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setenv("MESHWORK_LAB_CACHE", str(tmp_path))
    monkeypatch.setattr(kernels, "_source_key", lambda: "abc")
    return tmp_path


def chosen(cache: Path, *names: str) -> kernels.Kernel:
    for name in names:
        (cache / name).mkdir()
    return kernels.best(print)


def test_newest_debian_kernel_without_a_built_one(cache: Path) -> None:
    assert chosen(cache, "kernel-debian-6.12.9", "kernel-debian-6.12.113").folder.name == "kernel-debian-6.12.113"


def test_built_kernel_is_preferred(cache: Path) -> None:
    kernel = chosen(cache, "kernel-debian-6.12.113", "kernel-built-7.2.13-abc")
    assert kernel.folder.name == "kernel-built-7.2.13-abc"
    assert kernel.words == ["seccomp=on"]


def test_kernel_with_an_old_configuration_is_ignored(cache: Path) -> None:
    assert chosen(cache, "kernel-debian-6.12.113", "kernel-built-7.2.13-other").folder.name == "kernel-debian-6.12.113"
