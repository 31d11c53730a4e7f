# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""After its restart, the only manager has its peers up to 30 s before their endpoints."""

from types import SimpleNamespace

import pytest

from .test_program import ENTRY, program

__all__ = ["program"]

WEB = {"Spec": {"Name": "web"}, "Endpoint": {"Ports": [{"Protocol": "tcp", "PublishedPort": 8080, "PublishMode": "ingress"}]}}
ANSWERS = {
    "/networks": [{"Id": "i", "Ingress": True}],
    "/networks/i?verbose=true": {"Containers": {"ingress-sbox": {}}, "Peers": [1, 2, 3], "Services": {}},
    "/services": [WEB],
}
"""The tasks of web run on the workers."""


def test_a_manager_that_knows_no_task_of_a_published_port_takes_no_address(program):
    program.docker, program.LIST_SECONDS = lambda url, **_filters: ANSWERS[url], 0
    program.answering = lambda _address, _ports, _forwarded: 0
    check = program.Check(ENTRY)

    check.repeat()

    assert check.reason


def reason_at(program, check, seconds, answers):
    def docker(url, **_filters):
        if answers[url] is None:
            raise ValueError("status 503")
        return answers[url]

    program.docker, program.LIST_SECONDS, program.time = docker, 0, SimpleNamespace(monotonic=lambda: seconds)
    program.answering = lambda _address, _ports, _forwarded: 0
    for _round in range(program.FAILURES):
        check.repeat()
    return check.reason


def test_the_wait_ends_and_begins_again_after_a_restart(program):
    """The tasks of a service can all have failed."""
    check = program.Check(ENTRY)
    alone = {**ANSWERS, "/networks/i?verbose=true": {**ANSWERS["/networks/i?verbose=true"], "Peers": [1]}}
    rounds = [(0, ANSWERS), (30, ANSWERS), (40, ANSWERS), (100, alone), (160, ANSWERS), (200, ANSWERS)]
    assert [bool(reason_at(program, check, *each)) for each in rounds] == [True, True, False, True, True, False]


@pytest.mark.parametrize(
    "services",
    [
        None,
        [{**WEB, "Spec": {"Mode": {"Replicated": {"Replicas": 0}}}}],
        [{**WEB, "Endpoint": {"Ports": [{"Protocol": "tcp", "PublishMode": "host"}]}}, {**WEB, "Endpoint": {}}],
    ],
    ids=["worker", "no replicas", "not in the routing mesh"],
)
def test_a_node_does_not_wait_for_tasks_that_it_cannot_expect(program, services):
    assert reason_at(program, program.Check(ENTRY), 0, {**ANSWERS, "/services": services}) == ""
