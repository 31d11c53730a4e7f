# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The backends that a run writes lead only to their service, and speak its protocol."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.haproxy.model import parse, servers_in
from ansible_collections.meshwork.swarm.plugins.plugin_utils._edge.deploys import module_warnings
from ansible_collections.meshwork.swarm.plugins.plugin_utils._edge.follow import Edge
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.known_secrets import learn
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.records import without_effects
from fakes.edge import API, service, swarm, written
from fakes.engine import FakeEngine

from .test_follow import followed

OTHER_PROGRAM = "10.97.0.11:8082"


@pytest.mark.parametrize("secret", ["unrelated-value", "example.org"], ids=["control", "domain"])
def test_a_module_names_a_moved_route_whose_domain_is_in_the_vault(run_module, secret):
    engine = FakeEngine()
    run_module("cluster", engine, {})
    learn([secret])
    for port in (8081, 8083):
        wiki = service("wiki", port, host="wiki.example.org")
        entry = {option: wiki[option] for option in ("name", "image", "publish", "labels")}
        result = without_effects(run_module("services", engine, {"services": [entry], "_returns_effects": True}))
    (warning,) = module_warnings([result])
    assert warning.endswith("wiki.example.org.")
    assert secret not in str(result)
    assert run_module("services", engine, {"services": result["services"]})["steps"] == []


@pytest.mark.parametrize("constraints", [(), ("node.hostname != node1",)], ids=["any node", "node excluded"])
def test_a_node_on_which_another_program_answers_leaves_the_backend(constraints):
    state = swarm(service("api", 8082, "host", *constraints, host="api.test"))
    assert OTHER_PROGRAM not in written(state, occupied=[OTHER_PROGRAM]), "the role edge leaves it out"
    edge = Edge(parse(written(swarm(API))), state, {}, occupied=[OTHER_PROGRAM])
    assert OTHER_PROGRAM not in [server.endpoint for server in servers_in(edge.backends()["service:api"])]


def test_the_servers_of_a_new_port_have_the_proxy_protocol_of_the_new_release():
    old = service("proxy", 8081, host="a.test")
    new = service("proxy", 8083, "host", host="a.test", proxy_protocol="v2")
    during = parse(followed(written(swarm(old)), swarm(old), new)).backends["service:proxy"]
    assert [line for line in during if ":8083" in line and "send-proxy-v2" not in line] == []
    assert [line for line in during if ":8081" in line and "send-proxy" in line] == []
    assert {server.port for server in servers_in(during)} == {8081, 8083}


def test_no_release_is_checked_with_the_host_name_of_the_other_one():
    old = service("wiki", 8081, host="a.test", check="/healthz")
    new = service("wiki", 8083, host="b.test", check="/healthz")
    assert "hdr Host a.test" in written(swarm(old))
    assert "httpchk" not in followed(written(swarm(old)), swarm(old), new)
