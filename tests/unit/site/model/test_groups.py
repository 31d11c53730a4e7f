# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which hosts of an inventory form the swarm."""

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.groups import find_groups

USUAL = {"swarm_managers": ["m1", "m2"], "swarm_workers": ["w1", "w2"]}
OWN = {"managers": ["m1"], "nodes": ["w1"]}


@pytest.mark.parametrize(
    ("groups", "variables", "hosts", "managers"),
    [
        (USUAL, {}, "m1 m2 w1 w2", "m1 m2"),
        ({"swarm_managers": ["m1"]}, {}, "m1", "m1"),
        ({**USUAL, "swarm": ["w1", "m1", "x"]}, {}, "w1 m1 x", "m1 m2"),
        ({**OWN, "swarm": ["m1", "w1"]}, {"cluster_managers_group": "managers"}, "m1 w1", "m1"),
        (OWN, {"swarm_managers_group": "managers", "swarm_workers_group": "nodes"}, "m1 w1", "m1"),
        ({**OWN, "swarm": ["w1"]}, {"swarm_managers_group": "managers"}, "w1 m1", "m1"),
        ({**USUAL, "production": ["m2", "w2"]}, {"swarm_group": "production"}, "m2 w2", "m2"),
    ],
    ids=["two groups", "no workers", "the group swarm", "released variable", "own names", "own managers", "one of two swarms"],
)
def test_the_hosts_and_the_managers(groups, variables, hosts, managers):
    found = find_groups(groups, lambda name: variables.get(name, ""))
    assert (" ".join(found.hosts), " ".join(found.managers), found.problems) == (hosts, managers, ())


def test_other_machines_of_an_environment_get_no_docker():
    found = find_groups({**USUAL, "production": ["m1", "db"]}, lambda name: "production" if name == "swarm_group" else "")
    assert found.hosts == ("m1",)


@pytest.mark.parametrize("variable", ["swarm_group", "swarm_managers_group", "swarm_workers_group"])
def test_a_misspelled_group_is_a_problem(variable):
    (problem,) = find_groups({"all": [], **USUAL}, lambda name: "prod" if name == variable else "").problems
    assert problem == f"{variable}: the inventory has no group prod. Use one of its groups: swarm_managers, swarm_workers."
