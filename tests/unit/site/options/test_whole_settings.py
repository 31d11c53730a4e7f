# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Only variables that have all lines of the inventory can remove labels of nodes and keys of daemon.json."""

from __future__ import annotations

from dataclasses import replace

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.engine_role import tasks
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.nodes_role.tasks import update_nodes

from ...operations.test_changed_addresses import swarm


@pytest.mark.parametrize(
    ("settings", "is_extra", "in_site", "is_whole"),
    [
        ({}, False, True, True),
        ({}, False, False, False),
        ({"debug": True}, False, False, True),
        ({"dns": None}, False, True, True),
        pytest.param({"dns": None}, True, True, False, id="the command that doctor prints"),
    ],
)
def test_when_engine_daemon_is_whole(monkeypatch, settings, is_extra, in_site, is_whole):
    monkeypatch.setattr(tasks, "extra_variables", lambda: {"engine_daemon": settings} if is_extra else {})
    run = replace(swarm("m1", {}, engine_daemon=settings), planning=in_site)
    assert tasks.configure_engine(run)["_role"]["_whole"] == is_whole


@pytest.mark.parametrize(
    ("variables", "in_site", "is_whole"),
    [({}, True, True), ({}, False, False), ({"swarm_labels": {"a": "1"}}, False, True), ({"nodes_labels": {"a": "1"}}, False, False)],
)
def test_when_labels_are_whole(variables, in_site, is_whole):
    (entry,) = update_nodes(replace(swarm("m1", {}, **variables), planning=in_site))["nodes"]
    assert ("io.meshwork.swarm.labels" in entry.get("labels", {})) == is_whole
