# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan refuses what no task on the network host can have."""

import pytest

from .test_data_rule import swarm

__all__ = ["swarm"]

ON_HOST = {"name": "web", "image": "app:1", "networks": [{"name": "host"}]}
PORT = {"published_port": 8000, "target_port": 8080}
CONFLICTS = [
    ({"publish": [PORT]}, "through the routing mesh"),
    ({"publish": [{"target_port": 8080}]}, "through the routing mesh"),
    ({"networks": [{"name": "host"}, {"name": "back"}]}, "cannot also use back"),
    ({"networks": [{"name": "bridge"}, {"name": "host"}]}, "cannot also use bridge"),
]


@pytest.mark.parametrize(("options", "reason"), CONFLICTS)
def test_a_new_and_a_changed_service_are_refused(swarm, options, reason):
    swarm.run("networks", networks=[{"name": "back"}])
    new = swarm.deploy(ON_HOST | options)
    swarm.create(ON_HOST)
    for outcome in (new, swarm.deploy({"name": "web"} | options)):
        assert outcome.startswith("refused") and reason in outcome, outcome


def test_a_port_in_host_mode_answers_only_under_the_number_of_its_target(swarm):
    assert swarm.deploy(ON_HOST | {"publish": [PORT | {"mode": "host", "published_port": 8080}]}) == "silent"
    outcome = swarm.deploy(ON_HOST | {"publish": [PORT | {"mode": "host"}]})
    assert outcome.startswith("refused") and "port 8000->8080/tcp will never answer" in outcome
    assert "`meshwork.swarm.untested-ports: 8000`" in outcome
    assert swarm.deploy(ON_HOST | {"publish": [PORT | {"mode": "host"}], "labels": {"meshwork.swarm.untested-ports": "8000"}}) == "silent"


def test_a_service_without_tasks_is_refused_only_when_it_starts(swarm):
    outcome = swarm.deploy(ON_HOST | {"publish": [PORT], "replicas": 0})
    assert outcome.startswith("warned") and "through the routing mesh" in outcome
    assert swarm.deploy({"name": "web", "replicas": 1}).startswith("refused")
