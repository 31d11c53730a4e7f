# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""readdress moves a worker although a drained node, which needs no IPsec, has another address for it."""

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.readdress_role import tasks

from .test_changed_addresses import swarm, work

ENCRYPTED = {"swarm_networks": [{"name": "back", "encrypted": True}]}
WRONG = {"advertised": "10.0.0.2", "now": "10.9.0.2", "next_start": "10.9.0.2", "is_stored": False}


@pytest.mark.parametrize(("names", "variables"), [("m1 m2 w3", {}), ("m1 m2 w3 m4", {"engine_restart": "never"})])
def test_a_drained_manager_does_not_stop_the_move_of_a_worker(names, variables):
    run = swarm(names, {"w3": {"has": ["10.0.0.3", "10.0.0.23"]}}, **ENCRYPTED, **variables)
    run.info_of("m1")["nodes"][1]["availability"] = "drain"
    run.info_of("m2")["host"]["_ipsec"] = WRONG
    assert work(run) == ["move w3 via 10.0.0.1:2377"]


def test_the_last_test_expects_no_answer_from_a_host_that_is_left():
    def planned(**variables):
        run = swarm("m1 w2", {"w2": {"has": ["10.0.0.2", "10.0.0.22"]}}, **ENCRYPTED, **variables)
        run.info_of("m1")["host"]["_ipsec"] = {**WRONG, "advertised": "10.0.0.1"}
        run.info_of("m1")["overlays"] = {"encrypted": ["back"]}
        return run

    plan = tasks.plan_address_moves(planned())
    assert (plan["problems"], plan["_left"]) == ([], ["m1"])
    last = tasks.list_last_restarts(planned(readdress_plan=plan))
    assert (last["restarts"], last["dead"]) == ({}, ["back"])
    assert [line.partition(":")[0] for line in last["broken"]] == ["m1"]
