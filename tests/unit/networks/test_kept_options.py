# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Values that Docker would lose: those of a recreated network, and a subnet size without a pool."""

import pytest
from fakes import versions
from fakes.engine import FakeEngine

ONE, TWO = {"subnet": "10.23.0.0/24"}, {"subnet": "10.24.0.0/24"}


def test_a_subnet_size_needs_no_pool(run_module):
    engine = FakeEngine()
    run_module("cluster", engine, {"subnet_size": 26})
    assert engine.get("/swarm")["SubnetSize"] == 26
    again = run_module("cluster", engine, {"subnet_size": 26})
    assert not again["failed"] and not again["changed"]


def test_an_ignored_size_is_no_reason_to_remove_the_swarm(run_module):
    engine = FakeEngine()
    run_module("cluster", engine, {})
    message = run_module("cluster", engine, {"subnet_size": 26})["msg"]
    assert "set `subnet` on each network" in message and "reset" not in message


@pytest.mark.parametrize(
    ("change", "vnis"),
    [({}, [257, 258]), ({"replace": "rolling"}, [257, 258]), ({"subnets": [TWO]}, [258]), ({"subnets": [ONE], "vnis": [7]}, [7])],
)
def test_a_recreated_network_keeps_its_vnis(run_module, change, vnis):
    engine = FakeEngine()
    run_module("cluster", engine, {})
    run_module("networks", engine, {"networks": [{"name": "vv", "vnis": [257, 258], "subnets": [ONE, TWO]}]})
    result = run_module("networks", engine, {"networks": [{"name": "vv", "attachable": True, "replace": "unused", **change}]})
    assert result["networks"][0]["vnis"] == vnis


def local(**options):
    return {"scope": "local", "networks": [{"name": "side", **options}]}


def test_a_local_network_is_recreated_with_its_other_options(run_module):
    engine = FakeEngine()
    (before,) = run_module("networks", engine, local(internal=True, mtu=1400, labels={"a": "b"}, subnets=[ONE]))["networks"]
    assert "set `replace: unused`" in run_module("networks", engine, local(internal=False))["msg"]
    result = run_module("networks", engine, local(internal=False, replace="unused"))
    assert [step["action"] for step in result["steps"]] == ["remove", "create"]
    assert result["networks"] == [{**before, "internal": False}]
    assert not run_module("networks", engine, local(internal=False, replace="unused"))["changed"]


def test_a_config_only_network_in_use_is_not_recreated(run_module):
    # the API of Engine 29 does not show its subnets
    engine = FakeEngine(version=versions.OLDEST)
    run_module("networks", engine, local(config_only=True, subnets=[ONE]))
    assert run_module("networks", engine, local(subnets=[TWO], replace="unused"))["changed"]
    run_module("networks", engine, local(name="user", config_from="side"))
    assert "these networks use it in config_from: user" in run_module("networks", engine, local(subnets=[ONE], replace="unused"))["msg"]
