# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The answers of the routes in the reports of verify and doctor."""

import json
from types import SimpleNamespace

from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.haproxy.model import parse
from ansible_collections.meshwork.swarm.plugins.plugin_utils._edge.answers import check_routes, judge
from ansible_collections.meshwork.swarm.plugins.plugin_utils._edge.follow import Edge
from ansible_collections.meshwork.swarm.plugins.plugin_utils._verify.report import report
from fakes.edge import OF_1_7, swarm


def reports(state, failing):
    read = {"e1": {"configured": {}, "failing": failing}, "e2": {"unreachable": True}}
    hosts = SimpleNamespace(swarm=state, swarm_id="swarm1", read=read, edges={"e1": Edge(parse(OF_1_7), state, {})})
    judged = json.loads(json.dumps(judge(hosts)))
    facts = dict.fromkeys(("nodes", "networks", "services", "tasks"), ())
    verified = report([{"node": {"hostname": "e1"}, "results": judged["tests"]}], [], facts)
    return verified, *check_routes(SimpleNamespace(result=lambda _name: judged))


def test_an_old_configuration_that_works_is_only_a_hint():
    verified, cases, notes = reports(swarm(), {})
    assert [(row["subject"], row["passed"]) for row in verified["tests"]] == [("api.test", "1 of 1"), ("wiki.test", "1 of 1")]
    assert verified["skipped"] == ["routes api.test, wiki.test: e2: Ansible cannot reach this host"]
    assert cases == [] and "api.test can fail when a task moves" in str(notes[0])


def test_a_route_that_has_lost_its_task_fails_both():
    verified, cases, _notes = reports(swarm(api=1), {"service:api": "it answers with status 503"})
    assert verified["failed"] == ["routes: api.test on e1: it answers with status 503. Run the playbook edge."]
    assert [case.finding.id for case in cases] == ["F197"]
