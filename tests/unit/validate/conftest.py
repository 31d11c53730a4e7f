# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each test has its own project folder."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from ansible.parsing.vault import VaultSecretsContext
from ansible_collections.meshwork.swarm.plugins.plugin_utils._validate.unknown import LOCKED_FILES


@pytest.fixture(autouse=True)
def in_a_project(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(VaultSecretsContext, "_current", VaultSecretsContext([]))
    yield
    LOCKED_FILES.clear()
