# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The script of docs/deploy/ci.md, with the plans that `site` writes."""

import json
import os
import re
import subprocess
from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.combined import SitePlan

MANUAL = Path(__file__).resolve().parents[4] / "docs" / "deploy" / "ci.md"


@pytest.mark.programs("jq")
@pytest.mark.parametrize(
    ("unlisted", "of_ansible", "expected"),
    [
        ((), 0, 0),
        (({"kind": "network", "name": "other"},), 0, 0),
        (({"kind": "service", "name": "debug"},), 0, 2),
        (({"kind": "stack", "name": "other"},), 0, 2),
        (({"kind": "network", "name": "ours", "drift": True},), 2, 2),
        (None, 2, 1),
    ],
)
def test_the_exit_code_of_the_script(tmp_path: Path, unlisted, of_ansible: int, expected: int) -> None:
    (script,) = re.findall(r"```sh\n(.*?)```", MANUAL.read_text(), re.DOTALL)
    if unlisted is not None:
        (tmp_path / "written").write_text(json.dumps(SitePlan((), (), (), 1, unlisted=unlisted).shown()))
    (tmp_path / "ansible-playbook").write_text(f"#!/bin/sh\ncp written plan.json\nexit {of_ansible}\n")
    (tmp_path / "ansible-playbook").chmod(0o755)
    environment = {"PATH": f"{tmp_path}:{os.environ['PATH']}"}
    ended = subprocess.run(["sh", "-ec", script], cwd=tmp_path, env=environment, capture_output=True, check=False)
    assert ended.returncode == expected, ended.stderr
