# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Below the limits of docs/deploy/stacks.md, the work is linear. Above them, a stack gets one clear message, with 2 GB of memory."""

import os
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import pytest
from fakes.growth import assert_growth
from fakes.large_stacks import SHAPES
from fakes.stack_folder import load_folder, write_files

REFUSED = {
    "nesting": (1_000_000, "line 4: lists and mappings are nested more than 100 levels deep."),
    "nested aliases": (5000, "line 103: lists and mappings are nested more than 100 levels deep."),
    "doubling aliases": (60, "the stack has more than 500000 values"),
    "aliases of a text": (5000, "the stack has more than 50 MiB of text"),
    "doubling variables": (60, ".env: line 25: the value has more than 10 MiB with its variables."),
    "copied variables": (5000, ".env: the stack has more than 50 MiB of text"),
    "nested variables": (100_000, "services.web.user: variables are nested more than 50 levels deep."),
    "port ranges": (1000, "services.s2.ports[0]: the stack has more than 500000 values"),
    "shared env_file": (1000, "the stack has more than 500000 values"),
    "shared config": (5000, "the stack has more than 50 MiB of text"),
    "extends chain": (2000, "services.s51.extends: `extends` is nested more than 50 levels deep."),
    "reversed extends chain": (2000, "services.s50.extends: `extends` is nested more than 50 levels deep."),
    "include chain": (500, "`include` is nested more than 50 levels deep."),
    "documents": (50_000, "the stack has more than 1000 Compose files and YAML documents."),
    "mistakes": (5000, "The files have more than these 100 mistakes."),
    "spaces in dotenv": (10**6, ".env: line 1 is not valid."),
    "long name": (5000, "line 4 has a name with more than 1024 characters."),
    "long file": (10 * 2**20, "cannot be read: The file is larger than 10 MiB."),
    "long secret": (500 * 1024, "secrets.k: the content is too large, since a secret must be smaller than 500 KiB."),
}
ACCEPTED = {
    "nesting": 99,
    "nested aliases": 98,
    "nested variables": 50,
    "extends chain": 50,
    "reversed extends chain": 50,
    "include chain": 49,
    "diamonds": 24,
    "documents": 999,
    "long secret": 500 * 1024 - 1,
}
LINEAR = ("services", "dependencies", "extends", "extends of a file", "overrides", "merge keys", "dotenv", "env_file", "unset variables")
WITH_2_GB = """
import resource, sys
resource.setrlimit(resource.RLIMIT_AS, (2 * 10**9, 2 * 10**9))
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.request import load_stacks
for file in sys.argv[1:]:
    print(load_stacks({"stacks": [{"name": "s", "files": [file]}]}).problems[-1])
"""


@pytest.mark.slow
def test_stacks_above_a_limit_are_refused_with_2_gb_of_memory(tmp_path: Path) -> None:
    for shape, (number, _message) in REFUSED.items():
        write_files(tmp_path / shape, SHAPES[shape](number))
    write_files(tmp_path / "huge", SHAPES["long secret"](0))
    os.truncate(tmp_path / "huge" / "k", 4 * 2**30)
    files = [str(tmp_path / shape / "compose.yml") for shape in (*REFUSED, "huge")]
    environment = {**os.environ, "PYTHONPATH": str(Path(__file__).resolve().parents[3] / ".build" / "collections")}
    done = subprocess.run(
        [sys.executable, "-c", WITH_2_GB, *files], env=environment, capture_output=True, text=True, timeout=120, check=False
    )
    (tmp_path / "huge" / "k").unlink()
    assert done.returncode == 0, done.stderr
    messages = [*(message for _number, message in REFUSED.values()), "(The file is larger than 10 MiB)"]
    for line, message in zip(done.stdout.splitlines(), messages, strict=True):
        assert message in line


@pytest.mark.parametrize(("shape", "number"), ACCEPTED.items())
def test_stack_at_a_limit_is_accepted(tmp_path: Path, shape: str, number: int) -> None:
    request = load_folder(tmp_path, SHAPES[shape](number))
    assert request.problems == ()
    assert "s_web" in request.stacks[0].waves[0]


def test_all_kinds_of_nesting_fit_into_the_stack_of_python_together(tmp_path: Path) -> None:
    deepest = "x-a: " + "{<<: " * 98 + "{a: '" + "${A:-" * 50 + "}" * 50 + "'" + "}" * 99
    chain = SHAPES["reversed extends chain"](49)["compose.yml"].replace("s49: {image: a}", "s49: {extends: {file: b.yml, service: b}}")
    files = {**SHAPES["include chain"](49), "0.yml": chain, "b.yml": f"services: {{b: {{image: a}}}}\n{deepest}"}
    assert load_folder(tmp_path, files).problems == ()


@pytest.mark.parametrize(
    ("shape", "number"), [*((shape, 250) for shape in LINEAR[:5]), *((shape, 1500) for shape in (*LINEAR[5:], "braces", "command"))]
)
@pytest.mark.slow
def test_time_is_linear(tmp_path: Path, shape: str, number: int) -> None:
    def prepare(size: int) -> Callable[[], None]:
        files = SHAPES[shape](size)

        def load() -> None:
            assert len(load_folder(tmp_path, files).problems) == (shape == "unset variables")

        return load

    assert_growth(prepare, 8 * number)
