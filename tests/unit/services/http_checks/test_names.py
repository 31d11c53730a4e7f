# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""After a change of the endpoint mode, the comparison asks the nodes for the name of the service."""

from dataclasses import asdict, replace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks import send_names
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.answers import UNSENT, Baseline
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.check_results import (
    CheckRequest,
    RemoteCheck,
    list_services,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.targets import Swarm, TargetNode
from ansible_collections.meshwork.swarm.plugins.module_utils._services.waiting.send_checks import run_remote_check

NODES = {name: TargetNode(name, name, name) for name in ("m", "w", "idle")}
VIP = "10.0.1.2"


def service(mode):
    spec = {"Name": "web", "EndpointSpec": {"Mode": mode}, "TaskTemplate": {"Networks": [{"Target": "n"}]}}
    return {"ID": "s", "Spec": spec, "Endpoint": {"VirtualIPs": [{"NetworkID": "n", "Addr": f"{VIP}/24"}] if mode == "vip" else []}}


def task(node, address):
    network = {"ID": "n", "Spec": {"Name": "back"}, "DriverState": {"Name": "overlay"}}
    status = {"State": "running", "ContainerStatus": {"ContainerID": f"on-{node}"}}
    return {"NodeID": node, "Status": status, "NetworksAttachments": [{"Network": network, "Addresses": [f"{address}/24"]}]}


def targets(old, new, other_task="10.0.1.6", unverified=()):
    request = CheckRequest(before=replace(list_services([service(old)]), unverified=unverified))
    swarm = Swarm("m", NODES, [service(new)], {"s": [task("m", other_task), task("w", "10.0.1.5")]})
    changed = request.with_new_mode(list_services(swarm.services))
    return [target for old_ips in changed.values() for target in send_names.name_targets(swarm, service(new), old_ips)]


@pytest.mark.parametrize("mode", ["vip", "dnsrr"])
def test_a_service_with_the_same_mode_is_asked_only_if_its_release_is_unverified(mode):
    assert targets(mode, mode) == []
    assert [target.answer.sender for target in targets(mode, mode, unverified=["web"])] == ["m", "w"]


@pytest.mark.parametrize(
    ("old", "new", "other_task", "addresses", "is_worse"),
    [
        ("dnsrr", "vip", "10.0.1.6", [VIP], False),
        ("dnsrr", "vip", "10.0.1.6", [VIP, "10.0.1.99"], False),
        ("dnsrr", "vip", "10.0.1.6", [], True),
        ("vip", "dnsrr", "10.0.1.6", ["10.0.1.5", "10.0.1.6"], False),
        ("vip", "dnsrr", "10.0.1.6", ["10.0.1.5", "10.0.1.6", VIP], True),
        ("vip", "dnsrr", VIP, ["10.0.1.5", VIP], False),
    ],
)
def test_a_worker_that_has_kept_the_old_mode_fails_the_run(monkeypatch, old, new, other_task, addresses, is_worse):
    monkeypatch.setattr(send_names, "resolve", lambda *query: {("on-w", "web.back"): addresses}[query])
    errand = RemoteCheck.read(asdict(RemoteCheck("w", "w", "w", targets(old, new, other_task)[1:], {})))
    (answer,) = run_remote_check(CheckRequest(), errand).answers
    assert (answer.node, Baseline(()).is_worse(answer)) == ("w", is_worse)


def test_a_query_without_a_response_is_not_tested(monkeypatch):
    def time_out(*_query):
        raise TimeoutError("timed out")

    monkeypatch.setattr(send_names, "resolve", time_out)
    answers = send_names.SenderWithNames({}).send(targets("dnsrr", "vip"))
    assert {(answer.state, answer.detail) for answer in answers} == {(UNSENT, "timed out")}
