# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which answers count against a run. They arrive as JSON, as from a module."""

import json

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.answers import (
    BLOCKED,
    FAILED,
    PASSED,
    STOPPED,
    UNSENT,
    Answer,
    Baseline,
    describe,
    read_answers,
    show_answers,
    still_failing,
)
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.checks_role.answers import without_answer


def port(state, node="node2", sender="node1", service="web"):
    answer = Answer(f"port of {service}", service, node, state, "refused", node_id=node, sender=sender, is_check=False, published_port=80)
    return read_answers(json.loads(json.dumps(show_answers([answer]))))[0]


@pytest.mark.parametrize(
    ("before", "after", "is_worse"),
    [
        ([port(PASSED)], port(FAILED), True),
        ([port(FAILED), port(PASSED)], port(FAILED), False),
        ([port(STOPPED)], port(FAILED), False),
        ([port(PASSED)], port(BLOCKED), True),
        ([port(PASSED, sender="node3")], port(BLOCKED), True),
        ([port(PASSED, sender="node2")], port(BLOCKED), False),
        ([port(PASSED)], port(FAILED, service="api"), True),
        ([port(UNSENT)], port(FAILED, service="api"), False),
    ],
)
def test_only_what_has_passed_can_get_worse(before, after, is_worse):
    assert Baseline(before).is_worse(after) == is_worse


@pytest.mark.parametrize(
    ("here", "elsewhere", "sender", "is_left_out"),
    [
        (BLOCKED, PASSED, "node1", True),
        (BLOCKED, BLOCKED, "node1", False),
        (FAILED, PASSED, "node1", False),
        (BLOCKED, PASSED, "node0", False),
        (BLOCKED, PASSED, "node3", False),
    ],
)
def test_a_node_is_left_out_only_if_this_sender_has_reached_others(here, elsewhere, sender, is_left_out):
    assert Baseline([port(here), port(elsewhere, "node1")]).is_unreachable(port(UNSENT, sender=sender)) == is_left_out


def test_only_a_failed_port_blames_its_service():
    answers = [port(FAILED), port(UNSENT, service="api"), port(PASSED, service="db")]
    assert (without_answer(answers, answers), Baseline(answers).answered, len(still_failing(answers))) == ({"web"}, {"db"}, 1)


def test_a_long_list_of_nodes_counts_the_rest():
    assert describe(port(FAILED, node) for node in "abcdefgh") == ["port of web fails on a, b, c, d, e, and 3 more (refused)"]
