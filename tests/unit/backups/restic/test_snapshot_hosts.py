# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""restic knows the hostname of a node, and the user its name in the inventory."""

import json
from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic import apply_state
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.schedules.read_snapshots import table
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.node_names import Identity

LISTED = json.dumps([{"id": "a" * 64, "time": "2026-01-02T03:00:00Z", "hostname": "ip-10-0-0-1", "paths": ["/db"]}])


@pytest.mark.parametrize(
    ("hostnames", "shown"),
    [
        ({"server1": "ip-10-0-0-1", "server2": "ip-10-0-0-2"}, "server1 (ip-10-0-0-1)"),
        ({"ip-10-0-0-1": "ip-10-0-0-1"}, "ip-10-0-0-1"),
        ({"server1": "ip-10-0-0-9"}, "ip-10-0-0-1"),
        ({"server1": "ip-10-0-0-1", "server2": "ip-10-0-0-1"}, "ip-10-0-0-1"),
    ],
    ids=["another name", "the same name", "a lost server", "two hosts with this hostname"],
)
def test_a_snapshot_names_its_host_as_the_inventory_does(monkeypatch, hostnames, shown):
    monkeypatch.setattr(apply_state, "HOSTS", {name: Identity(name, hostname, "") for name, hostname in hostnames.items()})
    backup = SimpleNamespace(name="db", settings=SimpleNamespace(restore_from=""), restic=lambda *_words: LISTED)

    (snapshot,) = apply_state.Backup.snapshots(backup)

    assert str(snapshot) == f"aaaaaaaa of 2026-01-02 03:00:00 +0000 from {shown}"
    assert f"+0000  {shown}  origin" in table("db", [snapshot], "")[1]
    assert snapshot.host == "ip-10-0-0-1"
