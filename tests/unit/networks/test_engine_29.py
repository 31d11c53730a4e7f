# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the module networks reads from the host because the API does not show it."""

import json

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_engine import read_networks
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.definitions import read_allocation
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.definitions.read_config_only import STORE
from fakes.engine import FakeEngine

POOL = {"subnet": "10.50.0.0/24", "gateway": "10.50.0.1", "ip_range": "10.50.0.64/27"}
STORED = {"PreferredPool": "10.50.0.0/24", "SubPool": "10.50.0.64/27", "Gateway": "10.50.0.1", "AuxAddresses": {}}


def with_config_only_network(tmp_path):
    engine = FakeEngine("10.0.0.11", data_root=str(tmp_path), on_this_host=True)
    identity = engine.do(Call("POST", "/networks/create", body={"Name": "lan-config", "ConfigOnly": True}))["Id"]
    key = f"docker/network/v1.0/network/{identity}/".encode()
    record = json.dumps({"id": identity, "ipamV4Config": json.dumps([STORED])}).encode()
    (tmp_path / STORE).parent.mkdir(parents=True)
    (tmp_path / STORE).write_bytes(key + bytes(100) + key + (123).to_bytes(8, "little") + record + b"\xff\0")
    return engine


def test_the_doctor_reads_the_range_of_a_config_only_network(tmp_path):
    assert read_networks(with_config_only_network(tmp_path), (), ())["lan-config"]["ranges"] == [POOL["ip_range"]]


def test_a_changed_subnet_of_a_config_only_network_is_noticed(run_module, tmp_path):
    engine = with_config_only_network(tmp_path)

    def planned(pool):
        network = {"name": "lan-config", "config_only": True, "subnets": [pool]}
        return run_module("networks", engine, {"scope": "local", "networks": [network]}, check=True)

    same = planned(POOL)
    assert (same["failed"], same["changed"], run_module.warnings) == (False, False, [])
    other = planned({**POOL, "ip_range": "10.50.0.96/27"})
    assert other["failed"] and "10.50.0.64/27" in other["msg"] and "10.50.0.96/27" in other["msg"]


def test_a_network_that_is_not_allocated_has_the_reason_of_the_journal(run_module, monkeypatch):
    engine = FakeEngine("10.0.0.11", on_this_host=True)
    engine.do(Call("POST", "/swarm/init", body={"AdvertiseAddr": "10.0.0.11", "ListenAddr": "0.0.0.0:2377", "SubnetSize": 24}))
    body = {"Name": "dual", "Driver": "overlay", "IPAM": {"Config": [{"Subnet": "fd00:21::/64"}]}}
    identity = engine.do(Call("POST", "/networks/create", body=body))["Id"]
    journal = (
        f'level=error msg="Failed allocation for network {identity}" error="cannot find address pool" module=node\n'
        'level=error msg="Failed allocation for network other" error="Pool overlaps" module=node\n'
    )
    monkeypatch.setattr(read_allocation.Host, "output", lambda _host, _command: journal)
    result = run_module("networks", engine, {"networks": [{"name": "dual"}]})
    assert 'network dual has no subnet yet: Docker reports "cannot find address pool"' in result["msg"]


def test_an_older_swarm_reports_its_ipv6_subnets_until_the_network_is_replaced(run_module):
    engine = FakeEngine("10.0.0.11", version="26.1.5")
    engine.do(Call("POST", "/swarm/init", body={"AdvertiseAddr": "10.0.0.11", "ListenAddr": "0.0.0.0:2377", "SubnetSize": 24}))
    dual = {"name": "dual", "enable_ipv6": True, "subnets": [{"subnet": "10.21.0.0/24"}, {"subnet": "fd00:21::/64"}]}
    assert not run_module("networks", engine, {"networks": [dual, {"name": "plain"}]})["failed"]
    services = [{"name": f"on-{name}", "image": "app:1", "networks": [{"name": name}]} for name in ("dual", "plain")]
    assert not run_module("services", engine, {"services": services})["failed"]

    def reported():
        return run_module("cluster_info", engine, {"gather": ["overlays"]})["overlays"].get("_ipv6", [])

    assert [(each["name"], each["subnets"], each["services"]) for each in reported()] == [("dual", ["fd00:21::/64"], ["on-dual"])]
    fixed = {**dual, "enable_ipv6": False, "subnets": dual["subnets"][:1], "replace": "rolling"}
    result = run_module("networks", engine, {"networks": [fixed]})
    assert not result["failed"], result
    assert reported() == []
