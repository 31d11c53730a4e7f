# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The parts of `make test-all` and `make test-release` exist and leave nothing out, and `make test-all` continues where it stopped."""

import re
from itertools import chain

import firewall_matrix
import pytest
import suite
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.ansible_internals.changes import TESTED_CORE
from phases import CHECKOUT, Phase


def selected_by(phases):
    return [word for phase in phases for word in phase.command if word.startswith("tests/")]


def test_the_tests_of_all_parts_exist():
    for selection in (*selected_by(chain(suite.everything(), *suite.release())), *firewall_matrix.FILES):
        path, _colons, test = selection.partition("::")
        assert (CHECKOUT / path).exists()
        if test:
            assert f"def {test.partition('[')[0]}(" in (CHECKOUT / path).read_text()


def test_the_targets_of_all_parts_exist():
    targets = {phase.command[2] for phase in chain(suite.everything(), *suite.slow()) if phase.command[0] == "make"}
    assert targets <= set(re.findall(r"^([\w-]+):", (CHECKOUT / "Makefile").read_text(), re.MULTILINE))


def test_each_integration_test_is_in_a_part():
    selected = (*selected_by(suite.everything()), *firewall_matrix.FILES)
    files = [str(path.relative_to(CHECKOUT)) for path in suite.STORIES.rglob("test_*.py")]
    assert [file for file in files if not file.startswith(selected)] == []


def test_a_release_tests_the_contract_and_each_promise_on_real_nodes():
    selected = {selection.partition("::")[0] for selection in selected_by(chain(*suite.release()))}
    assert "tests/integration/contract" in selected
    section = (CHECKOUT / "README.md").read_text().partition("## What you can rely on")[2].partition("\n## ")[0]
    promises = re.findall(r"^- \*\*(.+?)\*\*", section, re.MULTILINE)
    assert promises
    table = (CHECKOUT / "docs/contributing/testing.md").read_text()
    for promise in promises:
        row = table.partition(f"| {promise} |")[2].partition("\n")[0]
        assert selected & set(re.findall(r"tests/integration/[\w/.]+", row)), promise


def test_the_ansible_core_that_a_message_calls_tested_is_tested():
    pinned = re.findall(r"^ansible-core==(\d+\.\d+)", (CHECKOUT / "requirements/controller.txt").read_text(), re.MULTILINE)
    assert pinned == [TESTED_CORE]


@pytest.fixture
def run_all(tmp_path, monkeypatch):
    """Runs the parts a, b and c on a commit, and returns whether they passed and which ran. `commands` replace their success."""
    monkeypatch.setattr(suite, "RESULTS", tmp_path)

    def run(commit, chosen="", again=False, **commands):
        def part(name):
            script = f"cd {tmp_path}; printf {name} >>ran; {commands.get(name, 'true')}"
            return Phase(name, ["sh", "-c", script], tmp_path / f"{name}.log")

        (tmp_path / "ran").write_text("")
        monkeypatch.setattr(suite, "everything", lambda: [part(name) for name in "abc"])
        monkeypatch.setattr(suite, "current_commit", lambda: commit)
        return suite.run_all(list(chosen), 1, again), (tmp_path / "ran").read_text()

    return run


def listed():
    return [" ".join(line.split()) for line in suite.table_of_parts().splitlines()[1:]]


def test_a_round_continues_until_each_part_has_passed(run_all):
    assert run_all("one", "ab", a="false") == (False, "ab")
    assert listed() == ["a FAILED never", "b passed one", "c due never"]
    assert run_all("two") == (True, "ca")
    assert run_all("three", b="false") == (False, "abc")
    assert listed() == ["a passed three", "b FAILED one", "c passed three"]
    assert run_all("three", again=True) == (True, "abc")


def test_an_interruption_loses_no_result(run_all, monkeypatch):
    def until_the_first_end(*arguments, run=suite.run, **options):
        running = run(*arguments, **options)
        yield next(running)
        running.throw(KeyboardInterrupt)

    with monkeypatch.context() as patch, pytest.raises(KeyboardInterrupt):
        patch.setattr(suite, "run", until_the_first_end)
        run_all("one")
    assert run_all("one") == (True, "bc")


def test_skipped_tests_are_no_pass(run_all):
    write = """echo '<testsuite tests="2" skipped="{}"/>' >{}.xml"""
    assert run_all("one", a=write.format(2, "a"), b=write.format(1, "b")) == (False, "abc")
    assert listed() == ["a FAILED never", "b passed one, 1 skipped", "c passed one"]
