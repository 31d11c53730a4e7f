# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rule that opens a port at the second address of a container."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.docker_copy.facts import Binding, Bridge, Facts, Judge, Verdict
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.docker_copy.subjects import Subject

WITH_NAT, SECOND = "172.17.0.2", "192.0.2.2"


@pytest.mark.parametrize(("gateway_mode", "verdict"), [("routed", Verdict.WANTED), ("nat", Verdict.UNLISTED)])
def test_only_a_routed_network_has_the_ports_of_a_container_beside_its_first_one(gateway_mode, verdict):
    bridges = {"docker0": Bridge("n1", ["172.17.0.0/16"]), "second": Bridge("n2", ["192.0.2.0/24"], {gateway_mode})}
    bindings = {"web": [Binding("tcp", "0.0.0.0", "8080", "80")]}
    facts = Facts(list(bridges), bridges, True, {WITH_NAT: "web", SECOND: "web"}, bindings, listening=["8080/tcp"])

    judge = Judge(facts, former=(), receivers=[WITH_NAT])

    assert judge(Subject(bridge="second", address=SECOND, protocol="tcp", private="80")) is verdict
