# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A plan that was approved with an earlier version still has its digests."""

from __future__ import annotations

from ansible_collections.meshwork.swarm.plugins.module_utils._site import read_digests, read_plans
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.engine_role.tasks import configure_engine
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.known_secrets import learn
from fakes.engine import FakeEngine
from fakes.site import report, run_of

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
FIELDS_OF_1_10_0 = {
    "_role": [
        *("_swarm", "allow_incompatible", "packages", "python", "python_packages", "python_requirements", "registry_cas"),
        *("repository_channel", "repository_release", "repository_url", "restart", "source", "venv", "version", "wait_for"),
    ],
    "_needs": ["addresses"],
    "_bridges": ["fixed", "needed", "reserved"],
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


def test_the_digest_of_the_role_engine_covers_the_fields_of_1_10_0():
    """A further field belongs in UNCOVERED, or must be sent only if it does not have its default."""
    variables = {"engine_daemon": {"firewall-backend": "nftables"}, "swarm_networks": [{"name": "back", "subnets": ["172.17.5.0/24"]}]}
    options = configure_engine(run_of({"m1": {"live_manager_info": report(1)}}, common=variables))
    covered = read_digests.without_fields(options, read_digests.UNCOVERED)
    assert {name: sorted(value) for name, value in covered.items() if name not in ("settings", "swarm")} == FIELDS_OF_1_10_0
