# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The sequences of `make soak`, the commands of their steps, and how it judges the swarm."""

import hashlib
from dataclasses import replace

import pytest
from soak import application, operations, sequence, verdicts
from soak.application import Definition
from soak.sequence import OPERATIONS, Step, draw, parse

ANSWER = "1 " + hashlib.sha256(b"token number 0").hexdigest()
SHOWN = """node1 Ready Active
node2 Ready Active
node3 Ready Active
files 1/1
shop_db 1/1
shop_web 2/2
back 10.21.0.0/24
ingress 10.20.0.0/24
"""


def after(steps: str) -> Definition:
    definition = Definition()
    for step in parse(steps):
        definition = operations.commands(step, definition, "node2", "/backups")[-1].definition
    return definition


def test_any_two_consecutive_seeds_cover_all_operations() -> None:
    for first in range(50):
        assert {step.operation for seed in range(first, first + 2) for step in draw(seed, 10)} == set(OPERATIONS)


@pytest.mark.parametrize("count", [0, 1, 10, 40])
def test_the_printed_steps_repeat_a_seed(count: int) -> None:
    for seed in range(50):
        steps = draw(seed, count)
        assert len(steps) == count and steps == draw(seed, count) == parse(sequence.text(steps))


def test_three_of_ten_steps_are_killed() -> None:
    assert {sum(step.kill > 0 for step in draw(seed, 10)) for seed in range(50)} == {3}


def test_a_list_can_omit_the_variant() -> None:
    assert parse("reboot, port:second@2") == [Step("reboot", "db"), Step("port", "second", 2)]


@pytest.mark.parametrize(
    ("steps", "message"),
    [
        ("deploy rebot", "rebot: the step is not valid"),
        ("deploy@0", "deploy@0: the step is not valid"),
        ("port:third", "Use port:change or port:second."),
        ("remove", "Begin with add"),
        ("add add", "in turn"),
    ],
)
def test_a_wrong_step_is_refused(steps: str, message: str) -> None:
    with pytest.raises(ValueError, match=message):
        parse(steps)


@pytest.mark.parametrize("name", OPERATIONS)
def test_each_run_of_site_has_something_to_do(name: str) -> None:
    def files(definition: Definition) -> object:
        hosts = {node: {} for node in definition.nodes}
        return (
            application.inventory(definition, "shop.yml", "mirror", "/restic", hosts),
            application.compose(definition),
            definition.token_text,
        )

    for variant in OPERATIONS[name].variants:
        now = Definition(has_worker=name == "remove")
        for command in operations.commands(Step(name, variant), now, "node2", "/backups"):
            assert command.words[0] != "site.yml" or files(command.definition) != files(now)
            now = command.definition


def test_a_port_is_never_used_again() -> None:
    definition = after("port:second port:change port:second port:second")
    assert (definition.ports, definition.closed) == ([8082, 8083], [8080, 8081])


@pytest.mark.parametrize(("variant", "node"), [("db", "node1"), ("files", "node1"), ("leader", "node2"), ("web", "node3"), ("subnet", "")])
def test_a_variant_names_a_node_by_what_it_has(variant: str, node: str) -> None:
    tasks = {"shop_db": ["node1"], "files": ["node1"], "shop_web": ["node1", "node1", "node3"]}
    assert operations.node_of(variant, tasks, "node2") == node


def test_only_acknowledged_rows_must_be_stored() -> None:
    assert verdicts.rows([1, 3], "1\n2\n3\n") == []
    assert verdicts.rows([1, 3, 7, 8], "8\n1\n") == ["2 acknowledged rows are not in the database, from 3 to 7"]


@pytest.mark.parametrize(
    ("port", "wrong", "problem"),
    [
        (8081, [ANSWER, verdicts.NO_CONNECTION], "port 8081 of node3"),
        (8081, [ANSWER, "0" + ANSWER[1:]], "port 8081 of node3"),
        (8081, [], "port 8081 of node3"),
        (8080, [verdicts.NO_CONNECTION, ANSWER], "old port 8080 of node3"),
    ],
)
def test_one_wrong_answer_is_a_problem(port: int, wrong: list[str], problem: str) -> None:
    definition = after("port:change")
    answers = {(node, 8081): [ANSWER] for node in definition.nodes} | {(node, 8080): [verdicts.NO_CONNECTION] for node in definition.nodes}
    assert verdicts.ports(definition, answers) == []
    assert [each.partition(":")[0] for each in verdicts.ports(definition, answers | {("node3", port): wrong})] == [problem]


@pytest.mark.parametrize(
    "change", [{"replicas": 3}, {"subnet": 1}, {"encrypted": True}, {"ingress": 1}, {"has_worker": True}, {"drained": "node1"}]
)
def test_a_change_that_did_not_happen_is_a_problem(change: dict[str, object]) -> None:
    assert verdicts.swarm(Definition(), SHOWN) == []
    assert verdicts.swarm(replace(Definition(), **change), SHOWN)


def test_a_planned_change_is_a_problem() -> None:
    assert verdicts.plan({"changes": [{"description": "update service web"}]}) == ["site --check would update service web"]


@pytest.mark.parametrize(
    ("missing", "problem"),
    [([4, 6], ""), ([], "still has the rows"), ([2, 4], "before the dump"), ([4, 7], "row 7 is lost")],
)
def test_a_restore_may_remove_only_the_rows_from_its_snapshot_to_its_switch(missing: list[int], problem: str) -> None:
    problems = "".join(verdicts.restored_rows([1, 2, 4, 6, 7, 8], missing, dump_began=3))
    assert problem in problems and bool(problems) == bool(problem)
