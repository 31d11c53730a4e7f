# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook site names an only manager that is outside of the gossip."""

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.cluster_role.tasks import isolated_manager
from fakes.site import report, run_of

MANAGER = {"id": "n1", "address": "10.0.0.1", "hostname": "m1", "role": "manager", "state": "ready", "availability": "active", "labels": {}}
WORKER = {**MANAGER, "id": "n2", "address": "10.0.0.2", "hostname": "w1", "role": "worker"}


def lines(peers, state="ready"):
    manager = report(1, "manager", live_manager=True, managers=["10.0.0.1:2377"])
    manager.update(nodes=[MANAGER, {**WORKER, "state": state}], overlays={"peers": peers})
    return isolated_manager(run_of({"m1": {"live_manager_info": manager}, "w1": {"live_manager_info": report(2, "worker")}}))


def test_a_manager_without_peers_is_named_with_its_repair():
    (line,) = lines(["10.0.0.1"])
    assert line.startswith("m1: this manager is outside of the gossip") and line.endswith("run the playbook mend.")


@pytest.mark.parametrize(("peers", "state"), [(["10.0.0.1", "10.0.0.2"], "ready"), (["10.0.0.1"], "down"), ([], "ready")])
def test_nothing_is_said_with_a_peer_without_a_running_worker_or_without_an_ingress_network(peers, state):
    assert lines(peers, state) == []
