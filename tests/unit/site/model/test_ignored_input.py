# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run says so if it ignores a variable of a related playbook, or if a renamed job would run under both names."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.restore_volume_role import tasks as data
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.restore_volume_role.tasks import (
    begin_drill,
    begin_undo,
)
from fakes.site import report, run_of

BACKUP = {"name": "db", "service": "db", "repository": "/srv/restic", "password": "secret"}


def decided(monkeypatch, decision, **typed):
    monkeypatch.setattr(data, "extra_variables", lambda: typed)
    variables = {"live_manager_info": report(1, "manager"), "swarm_backups": [BACKUP], "restore_volume_backup": "db", **typed}
    return decision(run_of({"m1": variables}))


@pytest.mark.parametrize(
    ("decision", "variable", "value", "playbook"),
    [
        (begin_undo, "restore_volume_snapshot", "latest", "restore_volume"),
        (begin_undo, "restore_volume_empty", True, "restore_volume"),
        (begin_undo, "restore_volume_leave_data", True, "restore_volume"),
        (begin_drill, "restore_volume_replaced", "20260102T030405Z", "undo_restore"),
    ],
)
def test_a_variable_of_a_related_playbook_is_refused(monkeypatch, decision, variable, value, playbook):
    with pytest.raises(SwarmError, match=f"{variable}: .* would ignore this variable. Remove it, or use the playbook {playbook}."):
        decided(monkeypatch, decision, **{variable: value})
    assert decided(monkeypatch, decision)


def test_an_undo_to_a_snapshot_is_refused(monkeypatch):
    with pytest.raises(SwarmError, match="an undo takes no snapshot"):
        decided(monkeypatch, begin_undo, restore_volume_snapshot="1a2b3c4d")
