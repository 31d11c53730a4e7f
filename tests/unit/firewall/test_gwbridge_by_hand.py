# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A docker_gwbridge that was created by hand, whose interface is named after its ID."""

from contextlib import nullcontext
from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine import balancers
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.archives import apply_isolation
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall import read_published_ports
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply_limits import check_limits
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.read_stale_targets import read_misdirected
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.plan import mesh_address
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.gwbridge import read

from .test_limits import limit
from .test_read_published_ports import MESH, OF_ENGINE_29, SANDBOX, without
from .test_stale_targets import OLD, PROXY

BRIDGE = "br-0123456789ab"
NETWORKS = [{"Name": "other", "Id": "f" * 64}, {"Name": "docker_gwbridge", "Id": "0123456789abcdef", "Options": {}}]
RULES = OF_ENGINE_29.replace("docker_gwbridge", BRIDGE)


@pytest.fixture
def node(host, monkeypatch):
    host.paths |= {SANDBOX, "/var/run/docker.sock", f"/sys/class/net/{BRIDGE}", "/sys/class/net/br-ffffffffffff"}
    host.files |= {"/run/docker.pid": "7", "/proc/7/cmdline": "dockerd\0"}
    host.mesh = without(MESH, "9000")
    monkeypatch.setattr(balancers, "local_engine", lambda: nullcontext(SimpleNamespace(get=lambda *_request: NETWORKS)))
    monkeypatch.setattr(read_published_ports, "_has_lost_encryption", lambda *_state: False)
    monkeypatch.setattr(read_published_ports, "_has_lost_ipsec", lambda _host: False)
    return host


def test_only_an_interface_that_exists_counts(node):
    assert balancers.find_gwbridge(node) == BRIDGE
    node.paths.remove(f"/sys/class/net/{BRIDGE}")
    assert balancers.find_gwbridge(node) == ""


def test_a_stopped_engine_is_not_asked(node, monkeypatch):
    monkeypatch.setattr(balancers, "docker_pid", lambda _host: "")
    assert balancers.find_gwbridge(node) == ""


def test_the_node_needs_the_limits(node):
    assert check_limits({"published": [limit(9000)]}, node)["_lacks"] == ["9000/tcp"]


@pytest.mark.parametrize(("saved", "missing"), [(RULES, ()), (without(RULES, f"-i {BRIDGE}"), ("forwarding",))], ids=["complete", "lost"])
def test_the_rules_of_docker_are_checked(node, saved, missing):
    node.nat[4] = saved
    found = read_published_ports.read_docker_rules(node, False)
    assert (found.runs, found.missing) == (True, missing)


def test_a_rule_for_an_earlier_task_is_noticed():
    saved = OLD.replace("docker_gwbridge", BRIDGE)
    host = SimpleNamespace(has=lambda _program: True, run=lambda _command: SimpleNamespace(output=PROXY), output=lambda _command: saved)
    assert read_misdirected(host, saved, BRIDGE).lost == {(9100, "tcp")}


def test_a_restore_isolates_its_containers(tmp_path, monkeypatch):
    commands = []
    monkeypatch.setattr(apply_isolation, "_raw_table", lambda _program, *words: commands.append(" ".join(words)) or "")
    monkeypatch.setattr(apply_isolation, "RESTORE_NOTE", str(tmp_path / "note"))
    apply_isolation.isolate(4789, {}, BRIDGE)
    assert sum(f"--insert PREROUTING -i {BRIDGE} " in command for command in commands) == 2


def test_the_routing_mesh_is_tested_at_its_address():
    assert mesh_address({"lo": ["127.0.0.1"], BRIDGE: ["172.31.0.1"]}, BRIDGE) == "172.31.0.1"


def test_its_own_route_is_no_overlap(monkeypatch):
    monkeypatch.setattr(read, "routes", lambda: [("172.31.0.0/24", BRIDGE), ("10.0.0.0/24", "eth0")])
    assert read._route_subnets(BRIDGE) == {"route on eth0": ("10.0.0.0/24",)}
