# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""`make test` must not pass with tests that it has skipped for a missing program."""

import re
from pathlib import Path

import pytest

TESTS = Path(__file__).resolve().parents[1]


@pytest.mark.parametrize(("required", "outcome"), [("1", pytest.fail.Exception), ("", pytest.skip.Exception)])
def test_a_missing_program(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch, required: str, outcome: type) -> None:
    monkeypatch.setenv("REQUIRE_PROGRAMS", required)
    request.node.add_marker(pytest.mark.programs("sh", "no-such-program"))
    hooks = request.config.pluginmanager.get_plugin(str(TESTS / "conftest.py"))
    with pytest.raises((pytest.fail.Exception, pytest.skip.Exception), match="not installed: no-such-program") as raised:
        hooks.pytest_runtest_setup(request.node)
    assert raised.type is outcome


def test_unit_tests_name_their_programs_with_the_marker() -> None:
    texts = {path.name: path.read_text() for path in (TESTS / "unit").rglob("*.py")}
    assert [name for name, text in texts.items() if re.search(r"shutil\.which", text) and re.search(r"\.skip(if)?\(", text)] == []
