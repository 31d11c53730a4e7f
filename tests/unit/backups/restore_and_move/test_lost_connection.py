# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A node that SSH does not reach fails its step, and the run continues if it can do without that node."""

from unittest.mock import Mock

from ansible.errors import AnsibleConnectionFailure
from ansible_collections.meshwork.swarm.plugins.action import _data_node
from fakes.data_swarm import DataSwarm
from fakes.sweep import Served


def test_a_lost_connection_is_a_failure(monkeypatch):
    monkeypatch.setattr(_data_node, "end_with_ansible", lambda: None)
    task = Mock(args={"step": "replace"}, delegate_to="node2", async_val=0, action="meshwork.swarm._data_node", check_mode=False)
    action = _data_node.ActionModule(task, Mock(), Mock(), Mock(), Mock())
    action._module = Mock(side_effect=AnsibleConnectionFailure("No route to host"))
    assert action.run() == {"failed": True, "is_lost": True, "msg": "node2 does not answer: No route to host."}


def swarm_that_loses(host, state, tmp_path, monkeypatch):
    """The host stops answering before the service gets this state."""
    swarm = DataSwarm(tmp_path, monkeypatch)
    swarm.add_backup("db", "crashes")
    swarm.before_task = lambda _module, options: swarm.lost_hosts.append(host) if options.get("state") == state else None
    return swarm


def test_a_service_returns_to_its_old_node_without_the_new_one(tmp_path, monkeypatch):
    swarm = swarm_that_loses("node3", "new", tmp_path, monkeypatch)
    swarm.fails("restore_volume", "Service db stays on node2, with its old data. node3 does not answer.", restore_volume_node="node3")
    assert swarm.served() == Served("node2", "live log")


def test_a_service_stays_stopped_if_its_old_data_cannot_be_put_back(tmp_path, monkeypatch):
    swarm = swarm_that_loses("node2", "new", tmp_path, monkeypatch)
    swarm.fails("restore_volume", "The return to the old data has failed, too: node2 does not answer.")
    assert swarm.opened == ["live log", "crashes"]


def test_a_restore_expects_no_answer_from_a_node_that_is_down(tmp_path, monkeypatch):
    swarm = DataSwarm(tmp_path, monkeypatch)
    swarm.add_backup("db", "saved")
    swarm.engine.managed().nodes[swarm.ids["node2"]]["Status"]["State"] = "down"
    swarm.lost_hosts = ["node2"]
    swarm.succeeds("restore_volume", restore_volume_node="node3")
    assert swarm.served() == Served("node3", "saved")
