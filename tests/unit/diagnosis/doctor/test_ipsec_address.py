# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""doctor and a node that uses another address for IPsec than it advertises."""

from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.cluster import read_cluster
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.network_checks.checks_encryption import ipsec_hints
from fakes.evidence import recorded

from .findings import diagnose
from .test_diagnose import lose_pings

OLD = "10.96.0.11"


def test_dead_encrypted_networks_have_this_cause_and_no_restart_as_their_repair():
    hosts = recorded()
    advertised = hosts["node1"]["membership"]["node_addr"]
    hosts["node1"]["host"]["_ipsec"] = {"advertised": advertised, "now": OLD, "next_start": OLD}
    for state in hosts["node1"]["kernel"]["ipsec"]["states"]:
        state.update({end: OLD for end in ("from", "to") if state[end] == advertised})
    lose_pings(hosts, "node1", "back")
    (finding,) = diagnose(hosts)
    assert (finding.id, finding.host, finding.repair) == ("F71", "node1", None)
    assert OLD in finding.seen and finding.fix.startswith("Run the playbook readdress")


def test_a_difference_that_begins_with_the_next_start_is_a_hint():
    hosts = recorded()
    advertised = hosts["node1"]["membership"]["node_addr"]
    hosts["node1"]["host"]["_ipsec"] = {"advertised": advertised, "now": advertised, "next_start": OLD}
    assert not diagnose(hosts)
    (hint,) = ipsec_hints(read_cluster(hosts))
    assert (hint.host, hint.text.endswith("Run the playbook readdress")) == ("node1", True)
