# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the role knows of the other hosts reaches the modules."""

from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.firewall_role.tasks import rule_options
from fakes.site import report, run_of


def test_the_firewall_of_a_new_host_learns_what_each_peer_is_for() -> None:
    hosts = {
        "w1": {"live_manager_info": report(1), "swarm_data_path_addr": "10.8.0.1"},
        "m1": {"live_manager_info": report(2, "manager", live_manager=True, data_path_addr="10.8.0.2"), "swarm_data_path_addr": "10.8.0.2"},
    }
    uses = rule_options(run_of(hosts))["_site"]["uses"]
    assert uses == {"nodes": ["10.0.0.1", "10.0.0.2"], "managers": ["10.0.0.2"], "data_path": ["10.8.0.1", "10.8.0.2"]}
