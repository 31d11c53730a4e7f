# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The pinned versions in requirements/*.txt match the requirements in the .in files."""

import re
from pathlib import Path

import pytest
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

FOLDER = Path(__file__).resolve().parents[2] / "requirements"


def requested(name: str) -> list[Requirement]:
    """The requirements of an .in file and of those that it includes."""
    found: list[Requirement] = []
    for line in (FOLDER / f"{name}.in").read_text().splitlines():
        if line.startswith("-r "):
            found += requested(line.removeprefix("-r ").removesuffix(".in"))
        elif line and not line.startswith("#"):
            found.append(Requirement(line))
    return found


def locked(name: str) -> dict[str, str]:
    """The exact versions of a .txt file by package."""
    return dict(re.findall(r"^([a-z0-9-]+)==(\S+)", (FOLDER / f"{name}.txt").read_text(), re.MULTILINE))


@pytest.mark.parametrize("name", ["uv", "controller", "development", "docs", "release"])
def test_the_lock_file_has_a_version_that_fits_each_requirement(name: str) -> None:
    versions = locked(name)
    for requirement in requested(name):
        version = versions.get(canonicalize_name(requirement.name))
        assert version and version in requirement.specifier, f"requirements/{name}.txt: {requirement} is not locked. Run `make lock`."


@pytest.mark.parametrize("name", ["development", "docs"])
def test_playbooks_and_tools_use_the_same_versions(name: str) -> None:
    assert locked("controller").items() <= locked(name).items()
