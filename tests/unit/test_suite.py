# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`make test-release` leaves out no test with a lab, and repeats only what has not passed with this code."""

import re
import subprocess
from dataclasses import replace
from functools import cache

import fault_choice
import gate
import parts
import passed_parts
import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.ansible_internals.changes import TESTED_CORE
from fault_table import FAULTS, HEALTHY, Fault, read_faults, select
from phases import CHECKOUT

TARGETS = re.findall(r"^([\w-]+):.*## ", (CHECKOUT / "Makefile").read_text(), re.MULTILINE)
ALL_FAULTS = read_faults((FAULTS / "faults.yml").read_text())
release = cache(parts.of_release)


def test_each_story_and_each_scenario_is_in_a_part():
    paths = tuple(path for part in release() for path in part.paths)
    files = [str(path.relative_to(CHECKOUT)) for path in parts.STORIES.rglob("test_*.py")]
    assert [file for file in files if not file.startswith(paths)] == []
    words = {word for part in release() for word in part.command}
    assert {f"SCENARIO={path.name}" for path in CHECKOUT.glob("molecule/*") if (path / "molecule.yml").exists()} <= words


def faults_of(kind):
    """Return the faults that the commands of these parts select."""
    commands = [part.command[-1] for part in release() if part.name.startswith(kind)]
    return select(ALL_FAULTS, [word for command in commands for word in command.removeprefix("FAULTS=").split() if word != "--heal"])


def findings_of(faults):
    return [each.ids[0] for fault in faults for each in fault.parts or [fault] if HEALTHY not in each.ids]


def test_each_finding_is_in_a_part_and_only_healing_repeats_one():
    in_parts = [*set(findings_of(faults_of("healing"))), *findings_of(faults_of("faults"))]
    assert sorted(in_parts) == sorted(set(findings_of(ALL_FAULTS.values())))


def test_each_area_and_each_firewall_is_healed():
    healed = [fault for fault in faults_of("healing") if HEALTHY not in fault.ids]
    assert {fault.area for fault in healed} == {fault.area for fault in ALL_FAULTS.values()} - {""}
    assert {"firewall-cmd", "ufw", "iptables"} <= {word for fault in healed for word in fault.inject.split()}


def test_a_finding_gets_its_cheapest_fault():
    fast = Fault("F999-fast", ("F999",), "on node2 ip link set eth0 down", "true")
    slow = [replace(fast, name=f"F999-{undo}", undo=undo) for undo in ("sleep 30", "on node2 systemctl restart docker")]
    chosen = fault_choice.to_diagnose(ALL_FAULTS | {fault.name: fault for fault in (*slow, fast)})
    assert [fault for fault in chosen if "F999" in fault.ids] == [fast]


def test_faults_use_the_cluster_of_a_story_and_leave_theirs_to_no_story():
    story, *_others, first, second = [part for part in release() if part.shares_cluster]
    assert first.can_follow(story) and second.can_follow(first) and not story.can_follow(second)


def test_the_files_of_all_parts_exist():
    assert [path for part in release() for path in part.paths if not list(CHECKOUT.glob(path))] == []


def test_the_targets_of_all_parts_exist():
    commands = [each.command for phases in (*parts.of_test(), *parts.of_check(), release()) for each in phases]
    assert {command[2] for command in commands if command[0] == "make"} <= set(TARGETS)


def test_the_makefile_stays_short():
    assert len(TARGETS) <= 24


def test_a_pass_counts_for_each_folder_of_the_archive_but_the_documents():
    ignored = yaml.safe_load((CHECKOUT / "galaxy.yml").read_text())["build_ignore"]
    folders = {name.partition("/")[0] for name in passed_parts.git("ls-files").splitlines() if "/" in name}
    assert folders - {*ignored, "docs", "changelogs"} == set(passed_parts.SHIPPED)


def test_the_ansible_core_that_a_message_calls_tested_is_tested():
    pinned = re.findall(r"^ansible-core==(\d+\.\d+)", (CHECKOUT / "requirements/controller.txt").read_text(), re.MULTILINE)
    assert pinned == [TESTED_CORE]


class Checkout:
    """A repository with the parts a, b and c. The last two share the cluster."""

    def __init__(self, folder):
        self.folder = folder
        self.write("plugins/module.py", "README.md", "roles/site/README.md", "tests/integration/conftest.py")
        self.write(*(f"tests/integration/test_{name}.py" for name in "abc"))
        for words in (("init",), ("add", "."), ("-c", "user.name=A", "-c", "user.email=a@example.org", "commit", "-m", "First")):
            subprocess.run(["git", *words], cwd=folder, check=True, capture_output=True)

    def write(self, *names):
        for name in names:
            (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
            with (self.folder / name).open("a") as file:
                file.write("a line\n")

    def gate(self, **scripts):
        def part(name):
            script = f"cd {self.folder}; printf {name} >>ran; {scripts.get(name, 'true')}"
            return parts.Part(name, ["sh", "-c", script], [f"tests/integration/test_{name}.py"], shares_cluster=name != "a")

        return gate.Gate([part(name) for name in "abc"], passed_parts.PassedParts(self.folder / "parts"), "lab")

    def run(self, chosen="", **scripts):
        """Return whether the gate has passed, and what ran. A dash is the removal of the lab."""
        (self.folder / "ran").write_text("")
        return self.gate(**scripts).run(list(chosen), 1), (self.folder / "ran").read_text()


@pytest.fixture
def checkout(tmp_path, monkeypatch):
    monkeypatch.delenv("LAB_ENGINE", raising=False)
    monkeypatch.setattr(parts, "RESULTS", tmp_path)
    monkeypatch.setattr(passed_parts, "CHECKOUT", tmp_path)
    monkeypatch.setattr(gate, "MAKE", ("sh", "-c", f"printf - >>{tmp_path}/ran"))
    monkeypatch.setattr(gate, "STORY_LOGS", tmp_path / "stories")
    return Checkout(tmp_path)


def test_a_fresh_clone_runs_all_parts_and_only_neighbors_on_the_cluster_share_a_lab(checkout):
    assert checkout.run() == (True, "-a-bc-")
    assert checkout.run() == (True, "-")


def test_a_failed_part_leaves_its_lab_to_no_other_and_runs_last_next_time(checkout):
    assert checkout.run("b", b="false") == (False, "-b-")
    assert checkout.run(c="false") == (False, "-a-c-b-")
    assert [line.split()[:2] for line in checkout.gate().table().splitlines()[1:4]] == [["a", "passed"], ["b", "passed"], ["c", "FAILED"]]


def test_the_logs_of_a_failed_part_outlast_the_next_part(checkout):
    write_log = "mkdir -p stories/$LAB_NAME; echo {} >stories/$LAB_NAME/001.log"
    checkout.run(a=write_log.format("of a") + "; false", b=write_log.format("of b"))
    assert (checkout.folder / "a.stories" / "001.log").read_text() == "of a\n"
    checkout.run()
    assert not list(checkout.folder.glob("*.stories"))


def test_a_part_that_calls_make_gets_the_name_of_its_own_lab(checkout, monkeypatch):
    monkeypatch.setenv("MAKEFLAGS", " -- LAB_NAME=lab")
    (checkout.folder / "Makefile").write_text("name:\n\t@printf '($(LAB_NAME))' >>ran\n")
    assert checkout.run("a", a="make") == (True, "-a(lab-1)-")


@pytest.mark.parametrize(
    ("changed", "repeated"),
    [
        ("README.md", ""),
        ("roles/site/README.md", ""),
        ("tests/integration/test_b.py", "b"),
        ("tests/integration/conftest.py", "abc"),
        ("plugins/module.py", "abc"),
        ("plugins/new.py", "abc"),
    ],
)
def test_a_change_repeats_the_parts_that_it_can_affect(checkout, changed, repeated):
    checkout.run()
    checkout.write(changed)
    assert checkout.run()[1].replace("-", "") == repeated


def test_a_pass_does_not_count_for_code_that_changed_during_the_run(checkout):
    assert checkout.run("a", a="echo >>plugins/module.py") == (False, "-a-")


def test_a_pass_does_not_count_for_another_engine(checkout, monkeypatch):
    checkout.run()
    dockerd = checkout.folder / "dockerd"
    dockerd.write_text("#!/bin/sh\necho Docker version 29.10.2, build abc\n")
    dockerd.chmod(0o755)
    monkeypatch.setenv("LAB_ENGINE", str(checkout.folder))
    assert checkout.run() == (True, "-a-bc-")
    assert checkout.gate().table().splitlines()[1].split()[:3] == ["a", "passed", "29.10.2"]


def test_an_interruption_loses_no_result(checkout, monkeypatch):
    def until_a_has_ended(*arguments, run=gate.run, **options):
        running = run(*arguments, **options)
        while next(running).title != "a":
            pass
        yield running.throw(KeyboardInterrupt)

    with monkeypatch.context() as patch, pytest.raises(KeyboardInterrupt):
        patch.setattr(gate, "run", until_a_has_ended)
        checkout.run()
    assert checkout.run() == (True, "-bc-")


@pytest.mark.parametrize("flaw", ["<skipped/>", '<property name="repair" value="reset ran again"/>'])
def test_a_skip_or_a_retry_is_no_pass(checkout, flaw):
    results = f'<testsuite tests="2"><testcase name="one">{flaw}</testcase></testsuite>'
    assert checkout.run("a", a=f"echo '{results}' >a.xml") == (False, "-a-")
    assert checkout.run("a") == (True, "-a-")
