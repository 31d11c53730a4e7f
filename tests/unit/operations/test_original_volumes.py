# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A host joins again with the empty volume on which its service ran. Another empty one can hide the loss of data."""

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.cluster_role.waiting_data import judge_joins
from fakes.site import report, run_of

WEB = {"name": "web", "constraints": ["node.role == worker"], "replicas": 1, "is_pinned": True, "sources": ["uploads"], "databases": []}
MACHINE = {"hostname": "w1", "empty": ["uploads"], "created": {"uploads": 100}}


@pytest.mark.parametrize(
    ("service", "machine", "joins"),
    [
        ({}, {}, True),
        ({}, {"created": {"uploads": 300}}, False),
        ({}, {"created": {}}, False),
        ({}, {"hostname": "spare"}, False),
        ({"last_runs": {}}, {}, False),
        ({"databases": ["uploads"]}, {}, False),
    ],
    ids=["original", "created since", "missing", "other machine", "no task is known", "database"],
)
def test_only_the_original_volume_can_be_empty(service, machine, joins):
    joining = {"live_manager_info": report(2), "__cluster_machine": {"_machine": MACHINE | machine}}
    run = run_of({"m1": {"live_manager_info": report(1, "manager")}, "w1": joining})
    lost = {"id": "old", "hostname": "w1", "role": "worker", "state": "down", "labels": {}}
    run.info_of("m1").update(_data=[WEB | {"last_runs": {"old": 200}} | service], nodes=[lost])
    problems, _warnings = judge_joins(run, {"w1": "worker"})
    assert ["would start there empty" in problem for problem in problems] == ([] if joins else [True])
