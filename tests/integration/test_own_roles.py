# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""docs/start/test-your-roles.md, word for word: outside of the checkout, and with the collection from its archive.

The page is the only source of the files and of the commands. It starts a lab of its own.
"""

from __future__ import annotations

import os
import re
import shlex
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
from stories.machines import CHECKOUT, LAB, LAB_NAME, run
from stories.playing import LOGS

PAGE = (CHECKOUT / "docs" / "start" / "test-your-roles.md").read_text()
OWN_LAB = f"{LAB_NAME}-roles"
NOT_UP = 3


def shell(home: Path, script: str) -> str:
    """Run commands in the folder of the role, without the settings of the checkout."""
    environment = {name: value for name, value in os.environ.items() if name.startswith(("LAB_", "MESHWORK_LAB_"))}
    programs = f"{Path(sys.executable).parent}:/usr/sbin:/usr/bin:/sbin:/bin"
    environment.update(PATH=programs, HOME=str(home), LANG="C.UTF-8", LAB_NAME=OWN_LAB, NO_COLOR="1")
    log = LOGS / "test-your-roles.log"
    log.parent.mkdir(parents=True, exist_ok=True)
    with log.open("w") as output:
        command = ["sh", "-ec", script]
        done = subprocess.run(command, cwd=home / "shop", env=environment, input=b"", stdout=output, stderr=output, timeout=3600)
    assert done.returncode == 0, log.read_text()[-5000:]
    return log.read_text()


@pytest.fixture(scope="module")
def home(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Path]:
    """The home folder of a user who has installed the collection, and saved the files of the page."""
    folder = tmp_path_factory.mktemp("home")
    for text, name in re.findall(r"^```(?:yaml|python)\n(# (\S+)\n.*?)^```", PAGE, flags=re.MULTILINE | re.DOTALL):
        file = folder / "shop" / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
    (folder / "meshwork-swarm").symlink_to(CHECKOUT)
    shell(folder, f"ansible-galaxy collection build --output-path ~ {shlex.quote(str(CHECKOUT))}")
    shell(folder, "ansible-galaxy collection install ~/meshwork-swarm-*.tar.gz")
    yield folder
    run([str(LAB), "--name", OWN_LAB, "down"])


def test_the_archive_has_the_page_and_no_tools_of_the_checkout(home: Path) -> None:
    installed = home / ".ansible/collections/ansible_collections/meshwork/swarm"
    assert (installed / "docs/start/test-your-roles.md").read_text() == PAGE
    tools = ("Makefile", "ansible.cfg", "requirements", ".config", "inventories/lab/nodes.py")
    assert [name for name in tools if (installed / name).exists()] == []


def test_molecule_creates_the_hosts_tests_the_role_and_destroys_them(home: Path) -> None:
    (console,) = re.findall(r"^```console\n(.*?)^```", PAGE, flags=re.MULTILINE | re.DOTALL)
    output = shell(home, re.sub(r"^# ", "", console, flags=re.MULTILINE))
    assert " 4 passed" in output
    actions = re.findall(r"^INFO .*> (\w+)\] .*Executed: Successful", output, flags=re.MULTILINE)
    assert actions == ["create", "converge", "idempotence", "verify", "cleanup", "destroy"]
    assert run([str(LAB), "--name", OWN_LAB, "status"], check=False).returncode == NOT_UP
