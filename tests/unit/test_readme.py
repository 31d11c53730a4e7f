# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands of the README work when a user copies them: in a new clone, and in another folder."""

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

CHECKOUT = Path(__file__).resolve().parents[2]
README = (CHECKOUT / "README.md").read_text()


@pytest.fixture
def checkout(tmp_path: Path) -> Path:
    """A clone of the repository with the inventory of the README."""
    files = subprocess.run(["git", "ls-files"], cwd=CHECKOUT, capture_output=True, text=True, check=True, timeout=60).stdout
    for name in files.splitlines():
        (tmp_path / "clone" / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(CHECKOUT / name, tmp_path / "clone" / name)
    (inventory,) = re.findall(r"```yaml\n(swarm:.*?)```", README, re.DOTALL)
    for folder in ("clone", "elsewhere"):
        (tmp_path / folder).mkdir(exist_ok=True)
        (tmp_path / folder / "inventory.yml").write_text(inventory)
    return tmp_path / "clone"


@pytest.mark.playbook
def test_the_installation_works_when_copied(checkout: Path) -> None:
    environment = {name: value for name, value in os.environ.items() if not name.startswith("ANSIBLE_")}
    environment.update(HOME=str(checkout.parent), PATH=f"{Path(sys.executable).parent}:{os.environ['PATH']}")

    def run(command: str, folder: Path) -> None:
        done = subprocess.run(
            ["bash", "-c", command], cwd=folder, env=environment, capture_output=True, text=True, timeout=300, check=False
        )
        assert done.returncode == 0, f"{command}: {done.stdout}{done.stderr}"

    installing = re.findall(r"^\$ (ansible-galaxy .*)$", README, re.MULTILINE)
    playing = re.findall(r"^\$ (ansible-playbook [^#\n]*)", README, re.MULTILINE)
    assert len(installing) == 2 and len(playing) == 3
    for command in installing:
        run(command, checkout)
    # only the development of the collection needs this folder
    assert not (checkout / ".build").exists()
    elsewhere = checkout.parent / "elsewhere"
    for command, folder in ((playing[0], checkout), (playing[0], elsewhere), (playing[-1], elsewhere)):
        run(f"{command} --syntax-check", folder)
