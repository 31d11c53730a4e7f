# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps that a seed draws for a life of the members, and which last lines name a fault."""

import pytest
from integration.lives.verdict import Fault, is_named
from integration.lives.world import KINDS, LENGTH, draw, parse, worlds

LIVES = [draw(seed) for seed in range(40)]
OPEN_PORT = Fault("a stranger reaches a limited port", ("node4",))


def test_a_seed_repeats_its_life():
    assert draw(7) == LIVES[7]
    assert len(set(map(tuple, LIVES))) == len(LIVES)


def test_the_lives_have_each_kind_of_step():
    assert {step.kind for life in LIVES for step in life} == {"build", *KINDS}


def test_the_printed_steps_repeat_a_life_whose_swarm_can_work():
    for life in LIVES:
        assert parse(" ".join(map(str, life))) == life
        assert [world.works for world in worlds(life)[1:]] == [True] * (1 + LENGTH)


@pytest.mark.parametrize("steps", ["limit", "build:mww- die:node1", "build:mww- join:node2", "build:mmm- die:node1 readdress"])
def test_an_impossible_step_is_refused(steps):
    with pytest.raises(ValueError, match=f"step {steps.count(' ')} "):
        worlds(parse(steps))


def test_a_removed_host_is_asked_as_an_outsider_while_it_is_up():
    removed, recovered = worlds(parse("build:mmww force:node4 recover:node2"))[2:]
    assert (removed.running, removed.outsiders) == (["node1", "node2", "node3"], ["node4"])
    assert (recovered.running, recovered.outsiders) == (["node2", "node3"], ["node4"])


@pytest.mark.parametrize(
    ("output", "expected"),
    [
        ("Result: Applied the plan.\nLeft out: node4: the port is open. Run the playbook remove_node.\n", True),
        ("Nothing to do.\nNext: Remove node4: ansible-playbook -i hosts meshwork.swarm.remove_node\n", True),
        ("Result: Applied the plan.\nLeft out: node3: the port is open. Run the playbook remove_node.\n", False),
        ("Result: Applied the plan.\nLeft out: node4: the port is open.\nNext: ansible-playbook meshwork.swarm.verify\n", False),
        ("[WARNING]: node4: the port is open. Run the playbook remove_node.\nResult: Applied the plan.\n", False),
        ("Result: Rebooted node4.\nNext: ansible-playbook meshwork.swarm.site\n\nPLAY RECAP\nnode4 : ok=9\n", False),
        ("Result: Applied the plan.\nNext: ansible-playbook meshwork.swarm.site\nok: [node4]\n", False),
    ],
)
def test_only_the_last_lines_with_the_node_and_a_fix_name_a_fault(output, expected):
    assert is_named(OPEN_PORT, output) is expected
