# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each play does with this tree what it did with each recorded release, apart from the listed differences."""

import re
import subprocess
import tempfile
from collections.abc import Iterator
from itertools import combinations, product
from pathlib import Path

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.scope import TAGS

from plays import workload
from plays.catalog import OPTIONS, PLAYS, PROJECT, SOURCES, STATES, WORKLOAD, Play
from plays.judge import ROWS, differences, recorded, unlisted
from plays.observe import record_of
from plays.runner import CHECKOUT, UNSHARE, Runner, runner_of

WAYS = ("site", "tag", "deploy", "roles", "entry_points", "modules")
WORKLOAD_PLAYBOOKS = "backup backup_volume doctor drill list_snapshots move_volume restore restore_volume status undo_restore verify"
IMPOSSIBLE = {("site", "serial"), ("tag", "serial"), ("deploy", "serial")}
"""A user cannot set `serial` for our playbooks."""


@pytest.fixture(scope="session")
def runner() -> Iterator[Runner]:
    if subprocess.run([*UNSHARE, "true"], capture_output=True, check=False).returncode:
        pytest.skip("needs user namespaces")
    with tempfile.TemporaryDirectory(prefix="plays") as folder, runner_of(CHECKOUT, Path(folder)) as running:
        yield running


def marks_of(play: Play) -> list[pytest.MarkDecorator]:
    marks = [pytest.mark.daily] * play.daily
    return [*marks, pytest.mark.programs("bridge", *workload.REAL)] if play.state == WORKLOAD else marks


@pytest.mark.playbook
@pytest.mark.programs("unshare", "nsenter", "ip", "nft", "iptables-nft", "ipset")
@pytest.mark.parametrize("name", [pytest.param(name, marks=marks_of(play)) for name, play in PLAYS.items()])
def test_a_play_does_what_it_did(runner: Runner, name: str) -> None:
    played = runner.play(name)

    found = list(differences(name, recorded()[name], record_of(played)))
    problems = [str(difference) for difference in unlisted(found)]
    unused = [row for row in ROWS if name in row.plays and not any(map(row.explains, found))]
    problems += [f"this listed difference is missing: {row.changelog}" for row in unused]
    print(played.output)
    if problems:
        pytest.fail(
            "\n".join(["Mend these, or list them in differences.yml. `<` is the release, `>` this tree.", *problems]), pytrace=False
        )


def test_only_a_further_return_value_is_no_difference() -> None:
    old = {"node1 host_result": ["changed=true", "files.0.path=/a"], "node1 rules": ["first", "second"]}
    new = {"node1 host_result": ["changed=true", "new=1", "files.0.path=/a", "files.1.path=/b"], "node1 rules": ["second", "first"]}

    found = [str(difference) for difference in differences("play", old, new)]

    assert found == ["node1 host_result > files.1.path=/b", "node1 rules > another order"]


def test_a_report_can_have_further_fields_and_metrics_but_no_other_rows() -> None:
    old = {"report a.json": ["finding: id=F01, host=node1, repair.0=up"], "report a.prom": ["findings 1"]}
    rows = ["finding: id=F01, new.0=[1, 2], host=node1, repair.0=up", "finding: id=F02, host=node2, new=1"]
    new = {"report a.json": rows, "report a.prom": ["findings 2", "new 1"]}

    found = [str(difference) for difference in differences("play", old, new)]

    assert found == ["report a.json > finding: id=F02, host=node2", "report a.prom < findings 1", "report a.prom > findings 2"]


def test_a_release_has_a_record_of_each_play() -> None:
    assert list(recorded()) == list(PLAYS)


def test_the_changelog_has_each_listed_difference() -> None:
    files = [CHECKOUT / "changelogs" / "changelog.yaml", *(CHECKOUT / "changelogs" / "fragments").glob("*.yml")]
    lines = yaml.dump([yaml.load(file.read_text(), yaml.CSafeLoader) for file in files], default_style='"', width=10**6)

    assert [row.changelog for row in ROWS if row.changelog not in lines] == []
    assert {play for row in ROWS for play in row.plays} <= set(PLAYS)


def way_of(play: Play) -> str:
    if play.tasks:
        return {"services": "roles"}.get(play.tasks, play.tasks)
    if play.tag:
        return "tag"
    return "deploy" if play.playbook else "site"


def test_each_pair_has_a_play() -> None:
    plays = [play for play in PLAYS.values() if not play.file and play.state != WORKLOAD]
    covered = {pair for play in plays for pair in product((way_of(play), *play.options, play.source, play.state), repeat=2)}

    pairs = [pair for first, second in combinations((WAYS, OPTIONS, SOURCES, STATES), 2) for pair in product(first, second)]

    assert [pair for pair in pairs if pair not in covered and pair not in IMPOSSIBLE] == []


def test_each_tag_of_site_and_each_public_module_has_a_play() -> None:
    modules = [page.name.removesuffix("_module.rst") for page in (CHECKOUT / "docs" / "modules").glob("*_module.rst")]

    assert set(TAGS) == {play.tag for play in PLAYS.values() if play.tag}
    assert set(modules) == set(re.findall(r"meshwork\.swarm\.(\w+):", (PROJECT / "own" / "modules.yml").read_text()))


def text_of(play: Play) -> str:
    """Return the user's own tasks of a play."""
    name = play.file or (play.tasks and f"own/{play.tasks}.yml")
    return (PROJECT / name).read_text() if name else ""


def documented_entry_points() -> set[tuple[str, str]]:
    """Return the role and the `tasks_from` of each entry point that a role describes."""
    found = set()
    for specs in CHECKOUT.glob("roles/*/meta/argument_specs.yml"):
        role = specs.parents[1]
        names = re.findall(r"^  (\w+):", specs.read_text(), re.MULTILINE)
        names += re.findall(r"tasks_from(?:: |=)(\w+)", (role / "README.md").read_text())
        found |= {(role.name, name) for name in names}
    return {(role, name) for role, name in found if name != "main"}


def test_each_documented_tasks_from_has_a_play_with_other_variables_on_each_host() -> None:
    played = set()
    for play in PLAYS.values():
        of_hosts = play.all_variables().get("hosts") if play.variables else None
        if of_hosts and of_hosts["node1"] != of_hosts["node2"]:
            played |= set(re.findall(r"name: meshwork\.swarm\.(\w+), tasks_from: (\w+)", text_of(play)))

    assert {("maintenance", "packages")} <= documented_entry_points() <= played


def test_a_release_has_completed_each_playbook_that_needs_a_workload() -> None:
    completed = [play for play in PLAYS.values() if "exit code 0" in recorded()[play.name]["run"]]
    imported = re.findall(r"import_playbook: meshwork\.swarm\.(\w+)", "".join(map(text_of, completed)))

    assert set(WORKLOAD_PLAYBOOKS.split()) <= {*imported, *(play.playbook for play in completed)}
