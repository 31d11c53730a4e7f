# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A service in a crash loop can run at the moment of the baseline. No operation demands its task afterwards."""

from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance import read_swarm

STARTED, NOW = "2027-01-01T00:00:00Z", 1798761601
NODE = {
    "ID": "a",
    "Version": {"Index": 1},
    "Spec": {"Role": "worker", "Availability": "active"},
    "Description": {"Hostname": "a"},
    "Status": {"State": "ready"},
}
TEMPLATE = {"ContainerSpec": {"Image": "app:1"}}


def service(name):
    return {"ID": name, "Spec": {"Name": name, "Mode": {"Replicated": {"Replicas": 1}}, "TaskTemplate": TEMPLATE}}


def task(name, number):
    running = {"DesiredState": "running", "Status": {"State": "running"}, "CreatedAt": STARTED, "UpdatedAt": STARTED}
    return {"ID": f"{name}{number}", "ServiceID": name, "Slot": 1, "NodeID": "b", "Spec": TEMPLATE, **running}


def baselines_of_a_restart():
    params = {"step": "note", "nodes": ["a"], "resumed": [], "storage": {}, "seconds": 0}
    return read_swarm.read_step(SimpleNamespace(params=params))["services"]


def baselines_of_a_removal():
    params = {"batches": [["a"]], "away": "removal", "resumed": [], "undrained": [], "storage": {}, "allow_interruption": False}
    return read_swarm.read_impact(SimpleNamespace(params=params))["remaining"]


@pytest.mark.parametrize("baselines", [baselines_of_a_restart, baselines_of_a_removal])
@pytest.mark.parametrize(("now", "pauses", "demanded"), [(NOW, [4], ["web"]), (NOW + 60, [], ["crashing", "web"])])
def test_a_new_task_counts_if_it_stays(baselines, now, pauses, demanded, monkeypatch):
    waited = []

    def get(path, _query=None):
        tasks = [task("web", 0), task("crashing", len(waited))]
        return {"/nodes": [NODE], "/services": [service("web"), service("crashing")], "/tasks": tasks}.get(path, [])

    monkeypatch.setattr(read_swarm, "reading_engine", lambda _params: SimpleNamespace(get=get, on_this_host=True))
    monkeypatch.setattr(read_swarm, "time", SimpleNamespace(time=lambda: now))
    monkeypatch.setattr(read_swarm, "pause_for", waited.append)

    assert (sorted(baselines()), waited) == (demanded, pauses)
