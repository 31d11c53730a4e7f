# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Bounds what a deploy sends to its manager.

Ansible parses and sends each file that a module can import, also inside of a function. That costs
about a second for each megabyte, on each run. The limits leave room for ordinary changes, and stop
an import that brings in a whole folder.
"""

import ast
import functools
from collections import Counter
from importlib.util import resolve_name
from pathlib import Path

import pytest

PLUGINS = Path(__file__).resolve().parents[3] / "plugins"
PREFIX = "ansible_collections.meshwork.swarm.plugins."
LIMITS = {"_phases": (690, 4_100_000), "services": (250, 1_540_000), "_answers": (125, 620_000)}
"""The most files and bytes of each module, about a tenth above what it needs. A deploy runs all three."""


@functools.cache
def imported_by(file: Path) -> list[Path]:
    """Return the files of the collection that a file imports, with that of its package."""
    package = PREFIX + ".".join(file.parent.relative_to(PLUGINS).parts)
    paths = [file.with_name("__init__.py")]
    for node in ast.walk(ast.parse(file.read_bytes())):
        if isinstance(node, ast.ImportFrom):
            name = resolve_name("." * node.level + (node.module or ""), package)
            base = PLUGINS.joinpath(*name.removeprefix(PREFIX).split("."))
            paths += [base.with_suffix(".py"), *(base / f"{alias.name}.py" for alias in node.names)]
    return [path for path in paths if path.is_file()]


def payload(module: str) -> set[Path]:
    """Return the files of the collection that Ansible sends with a module."""
    files: set[Path] = set()
    waiting = [PLUGINS / "modules" / f"{module}.py"]
    while waiting:
        file = waiting.pop()
        if file not in files:
            files.add(file)
            waiting += imported_by(file)
    return files


@pytest.mark.parametrize("module", LIMITS)
def test_a_deploy_sends_few_files_and_bytes(module: str) -> None:
    most_files, most_bytes = LIMITS[module]
    files = payload(module)
    size = sum(file.stat().st_size for file in files)
    folders = Counter(str(file.parent.relative_to(PLUGINS)) for file in files)
    advice = (
        f"The module {module} sends {len(files)} files with {size} bytes, and may send {most_files} with {most_bytes}. "
        f"Its files by folder: {dict(folders.most_common())}. If your change imports a folder that the module does not need, "
        "move the shared code into a file of its own. Otherwise, set LIMITS in this test a tenth above the new figures."
    )
    assert len(files) <= most_files, advice
    assert size <= most_bytes, advice


def test_the_module_services_has_no_planner_of_a_host() -> None:
    folders = {folder for file in payload("services") for folder in file.parent.relative_to(PLUGINS).parts}
    assert {"spec", "rollout"} <= folders
    assert not folders & {"_firewall", "settings", "containers", "ingress", "maintenance", "evidence"}


def test_the_read_of_each_host_has_no_planner_of_services() -> None:
    of_rollout = {
        file.stem for file in payload("cluster_info") if file.parent.name in ("planner", "progress", "releases", "waiting", "rollout")
    }
    assert "read_history" in of_rollout
    assert not of_rollout & {"plan", "model", "convergence"}
