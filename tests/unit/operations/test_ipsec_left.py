# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""readdress moves a worker although a drained node, which needs no IPsec, has another address for it."""

from __future__ import annotations

import pytest

from .test_changed_addresses import swarm, work

ENCRYPTED = {"swarm_networks": [{"name": "back", "encrypted": True}]}
WRONG = {"advertised": "10.0.0.2", "now": "10.9.0.2", "next_start": "10.9.0.2", "is_stored": False}


@pytest.mark.parametrize(("names", "variables"), [("m1 m2 w3", {}), ("m1 m2 w3 m4", {"engine_restart": "never"})])
def test_a_drained_manager_does_not_stop_the_move_of_a_worker(names, variables):
    run = swarm(names, {"w3": {"has": ["10.0.0.3", "10.0.0.23"]}}, **ENCRYPTED, **variables)
    run.info_of("m1")["nodes"][1]["availability"] = "drain"
    run.info_of("m2")["host"]["_ipsec"] = WRONG
    assert work(run) == ["move w3 via 10.0.0.1:2377"]
