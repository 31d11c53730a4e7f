# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A plan that was approved with version 1.8.0 still has its digests."""

from __future__ import annotations

from ansible_collections.meshwork.swarm.plugins.module_utils._site import read_digests, read_plans
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.known_secrets import learn
from fakes.engine import FakeEngine

WIKI = {
    "name": "wiki",
    "image": "app:1",
    "args": ["--token", "tide-token"],
    "publish": [{"published_port": 8081, "target_port": 80}],
    "labels": {"io.meshwork.edge.host": "wiki.example.org"},
}
OPTIONS = {
    "networks": {"networks": [{"name": "back"}], "_declared": ["front"]},
    "services": {"services": [WIKI], "_skip_checks": True},
}
OF_1_8_0 = {
    "networks": "eb7ac22f882a2f63c0c760f5254cfa2a1ff7329dd3890c8e77db8ed25d9714fa",
    "services": "a42493f08d48a906df1013791514f0a7c3f35d318e8ddb2d17645ebae97c3833",
}


def test_the_digests_are_those_of_1_8_0(run_module, monkeypatch):
    engine = FakeEngine()
    run_module("cluster", engine, {})
    monkeypatch.setattr(read_plans, "reading_engine", lambda _options: engine)
    monkeypatch.setattr(read_digests, "_read_key", lambda _engine: b"key")
    learn(["tide-token", "example.org"])
    entries = [{"name": name, "module": name, "options": options} for name, options in OPTIONS.items()]
    plans = read_plans.plan_entries(entries, read_plans.deploy_module)
    digests = {name: plan["_digests"][0]["digest"] for name, plan in plans.items()}
    assert digests == OF_1_8_0
