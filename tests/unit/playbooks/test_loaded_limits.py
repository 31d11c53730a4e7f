# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Limits come from the inventory. A role refuses those that tasks have changed on only some nodes."""

import pytest

from .conftest import Node
from .test_own_plays import SERVICES, in_project, include, playbook, write  # noqa: F401

LACKING = {"firewall": {"backend": "nftables", "_lacks": ["9000/tcp"]}}
ADMIN = {"name": "admin", "image": "admin:1", "publish": ["9000:80"]}
LIMIT = {"port": 9000, "sources": ["192.0.2.0/24"]}
METRICS = {"port": 9323, "sources": ["peers"]}
WIDE = {"swarm_published": [{"port": 9000, "sources": ["10.0.0.0/8"]}]}
EXTENDED = {"swarm_published": [], "firewall_published": "{{ swarm_published + [{'port': 9323, 'sources': ['peers']}] }}"}
FILTER = {"firewall_published": "{{ swarm_published | default([]) | rejectattr('port', 'eq', 9000) | list }}"}
HELPER = {"app_limits": [], "swarm_published": "{{ app_limits }}"}
LOAD, DEPLOY = {"include_vars": "limits.yml"}, include(SERVICES)
ON_MANAGERS = [{"hosts": "swarm_managers", "tasks": [LOAD, DEPLOY]}]
EXTEND = {"set_fact": {"swarm_published": "{{ swarm_published + [{'port': 9001, 'sources': []}] }}"}}


@pytest.fixture
def deploy(play):
    def run(m1, w1, loaded, plays, service=ADMIN):
        hosts = {"m1": Node("manager", results=LACKING, variables=m1), "w1": Node(results=LACKING, variables=w1)}
        write("limits.yml", {loaded: [LIMIT]})
        return play(playbook(*plays), hosts, listing={"_published": {}}, swarm_services=[service])

    return run


REFUSED = {
    "narrower than the inventory": (WIDE, WIDE, "swarm_published", ON_MANAGERS),
    "only the worker uses it": ({"firewall_published": [METRICS]}, EXTENDED, "swarm_published", ON_MANAGERS),
    "both extend it": (EXTENDED, EXTENDED, "swarm_published", ON_MANAGERS),
    "the worker filters it": ({}, FILTER, "swarm_published", ON_MANAGERS),
    "a helper variable": (HELPER, HELPER, "app_limits", ON_MANAGERS),
    "changed again": ({}, {}, "swarm_published", [{"tasks": [LOAD]}, {"hosts": "m1", "tasks": [EXTEND, DEPLOY]}]),
    "a later batch": ({}, {}, "firewall_published", [{"serial": 1, "tasks": [LOAD, DEPLOY]}]),
}


@pytest.mark.parametrize("case", REFUSED)
def test_limits_that_a_node_has_not_loaded_are_refused(deploy, case):
    done, name = deploy(*REFUSED[case]), REFUSED[case][2]
    assert (done.returncode, done.changes) == (2, []), done.output
    assert f"have not run on w1. Move {name} to group_vars" in done.text


ACCEPTED = {
    "all nodes load them": ({}, {}, "swarm_published", [{"tasks": [LOAD, DEPLOY]}]),
    "an earlier play on all nodes": ({}, {}, "swarm_published", [{"tasks": [LOAD]}, {"hosts": "m1", "tasks": [DEPLOY]}]),
    "variables of the play": ({}, {}, "swarm_published", [{"hosts": "m1", "vars_files": ["limits.yml"], "tasks": [DEPLOY]}]),
    "host_vars": ({"swarm_published": [METRICS, {**LIMIT, "sources": []}]}, {"swarm_published": [LIMIT]}, "other", ON_MANAGERS),
}


@pytest.mark.parametrize("case", ACCEPTED)
def test_limits_that_each_node_has_are_set_before_the_port_opens(deploy, case):
    done = deploy(*ACCEPTED[case])
    assert done.returncode == 0, done.output
    assert ("w1", "firewall") in done.changes[: done.changes.index(("m1", "services"))]
    assert [(limit["port"], limit["sources"]) for limit in done.of("firewall")["w1"]["published"]] == [("9000", ["192.0.2.0/24"])]


def test_a_service_without_a_port_needs_no_limit(deploy):
    done = deploy({}, {}, "swarm_published", ON_MANAGERS, {"name": "worker", "image": "worker:1"})
    assert (done.returncode, done.changes) == (0, [("m1", "services")]), done.output
