# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What version 1.7.0 leaves on a service if a change of its publishing modes is interrupted. Never edit the samples."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._services.endpoints.stopped import IS_STOPPED, without_stops

REPLICATED = {"Mode": {"Replicated": {"Replicas": 0}}, "Labels": {"io.meshwork.swarm.cutover": '{"format_version": 1, "replicas": 3}'}}
GLOBAL = {"Mode": {"Global": {}}, "TaskTemplate": {"Placement": {"Constraints": ["node.id==meshwork.swarm.cutover"]}}}


@pytest.mark.parametrize(
    ("stored", "started"),
    [
        (REPLICATED, {"Mode": {"Replicated": {"Replicas": 3}}, "Labels": {}}),
        (GLOBAL, {"Mode": {"Global": {}}, "TaskTemplate": {"Placement": {}}}),
    ],
)
def test_a_stopped_service_has_its_spec(stored, started):
    assert without_stops({"Spec": {"Name": "web", **stored}}) == {"Spec": {"Name": "web", **started}, IS_STOPPED: True}
