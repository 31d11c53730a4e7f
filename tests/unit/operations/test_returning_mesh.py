# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which node counts as one without a routing mesh, or without gossip."""

from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.docker_names import VNI_OPTION
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.gwbridge import read
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.gwbridge.plan import DOCKER_OPTIONS
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance import apply_host, send_mesh, send_traffic

BRIDGE = {"Name": "docker_gwbridge", "Id": "g1", "Driver": "bridge", "Scope": "local", "Options": DOCKER_OPTIONS}
REMOTE = {"10.20.0.3": "10.0.0.3"}


def get(path, query=None):
    if path == "/info":
        return {"Swarm": {"NodeAddr": "10.0.0.2"}}
    return [BRIDGE] if query == {"filters": {"driver": ["bridge"]}} else []


@pytest.mark.parametrize(
    ("interface", "has_sandbox", "answers", "verdict"),
    [
        ("docker_gwbridge", True, [80], (0, False, False)),
        ("docker_gwbridge", False, [80], (0, False, False)),
        ("docker_gwbridge", True, [81], (1, False, False)),
        ("docker_gwbridge", True, [], (1, True, False)),
        ("docker_gwbridge", False, [], (1, True, False)),
        ("docker0", False, [], (1, True, True)),
    ],
)
def test_traffic_counts_more_than_a_sandbox(interface, has_sandbox, answers, verdict, monkeypatch):
    monkeypatch.setattr(read, "interface_names", lambda: {interface})
    for module in (send_mesh, send_traffic):
        monkeypatch.setattr(module, "has_ingress_sandbox", lambda _engine: has_sandbox)
        monkeypatch.setattr(module, "answering", lambda _engine, _ports: answers)
    expected = {"ingress": True, "ports": [80, 81], "peers": []}
    found = send_mesh.wait_for_mesh(SimpleNamespace(get=get, on_this_host=True), expected, [80], 0)
    assert (len(found.problems), found.lacks_mesh, found.lacks_gwbridge) == verdict


@pytest.mark.parametrize(("before", "lacks_mesh"), [("the policy is DROP", False), ("", True)])
def test_closed_forwarding_counts_only_if_it_is_new(before, lacks_mesh, monkeypatch, tmp_path):
    engine = SimpleNamespace(get=get, on_this_host=True)
    monkeypatch.setattr(read, "interface_names", lambda: {"docker_gwbridge"})
    monkeypatch.setattr(apply_host, "BASELINE_FILE", str(tmp_path / "running"))
    monkeypatch.setattr(apply_host, "SETTINGS", str(tmp_path / "floating"))
    monkeypatch.setattr(apply_host, "reading_engine", lambda _params: engine)
    monkeypatch.setattr(apply_host, "closing_forward_rule", lambda _engine: before)
    monkeypatch.setattr(send_mesh, "closing_forward_rule", lambda _engine: "the policy is DROP")
    params = {"node_id": "n1", "availability": "", "services": {}, "ports": [], "host_ports": [], "only_noted_ports": True, "seconds": 0}
    params |= {"silent": [], "expected": {"ingress": False, "ports": [], "peers": []}}
    step = apply_host.HostStep(SimpleNamespace(params=params, check_mode=False))
    step.save()
    found = step.mesh()
    assert (found["lacks_mesh"], bool(found["problems"])) == (lacks_mesh, lacks_mesh)


@pytest.mark.parametrize(
    ("peers", "endpoints_by_vni", "is_connected"),
    [
        pytest.param(["10.0.0.2"], {4096: {}}, False, id="alone"),
        pytest.param(["10.0.0.2", "10.0.0.3"], {4096: {}}, False, id="a peer without its endpoints"),
        pytest.param(["10.0.0.2", "10.0.0.3"], {4096: {}, 4097: REMOTE}, False, id="endpoints only on another network"),
        pytest.param(["10.0.0.2", "10.0.0.3"], {4096: REMOTE}, True, id="a peer with its endpoints"),
        pytest.param(["10.0.0.2", "10.0.0.3"], {}, True, id="without the namespace, the peers decide"),
    ],
)
def test_a_node_is_in_the_gossip_when_it_has_the_endpoints_of_a_peer(peers, endpoints_by_vni, is_connected, monkeypatch):
    ingress = {"Id": "i1", "Ingress": True, "Options": {VNI_OPTION: "4096"}, "Peers": [{"IP": address} for address in peers]}
    documents = {"/info": get("/info"), "/networks": [ingress], "/networks/i1": ingress}
    links = {str(vni): {"vxlan0": {"kind": "vxlan", "vni": vni, "addresses": []}} for vni in endpoints_by_vni}
    monkeypatch.setattr(send_traffic, "read_links", lambda _names: links)
    monkeypatch.setattr(send_traffic, "vteps", lambda namespace: endpoints_by_vni[int(namespace)])
    engine = SimpleNamespace(get=lambda path, _query=None: documents[path], on_this_host=True)
    assert send_traffic.has_peers(engine) is is_connected
