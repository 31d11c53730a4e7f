# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The advice about the MTU of an ingress network that gets or loses its encryption leads to a network that fits."""

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.on_each_host import HostPlans, explained
from fakes.engine import FakeEngine
from fakes.site import run_of

UNDERLAY = [{"host": "node1", "interface": "eth0", "mtu": 1500}]


@pytest.fixture
def ingress(run_module):
    engine = FakeEngine()
    run_module("cluster", engine, {})
    return lambda **options: run_module("ingress_network", engine, {"underlay": UNDERLAY, **options})


def test_an_mtu_that_was_never_set_is_not_lost(ingress, run_module):
    for encrypted in (True, False):
        result = ingress(subnets=[{"subnet": "10.20.0.0/23"}], encrypted=encrypted)
        assert result["changed"] and "loses" not in str(result["steps"]) and not run_module.warnings


def test_a_lost_mtu_has_room_for_the_encryption(ingress):
    ingress(mtu=1350)
    assert "unless you set them: mtu 1324" in str(ingress(encrypted=True)["steps"])


def test_an_unchanged_network_that_is_too_large_for_the_hosts_fails(ingress):
    result = ingress(underlay=[UNDERLAY[0] | {"mtu": 1400}])
    assert result["failed"] and not result["changed"] and "Recreate the network with `mtu: 1350`" in result["msg"]


def test_the_proposed_mtu_fits(ingress):
    assert "such as 1424" in ingress(encrypted=True, mtu=1450)["msg"]
    assert ingress(encrypted=True, mtu=1424)["changed"]


@pytest.mark.parametrize(("mtu", "start"), [(1450, "all.yml:3: swarm_ingress.mtu: 1450"), (1448, "all.yml:2: swarm_ingress: mtu 1448")])
def test_a_refusal_names_the_variable_and_its_line(ingress, tmp_path, mtu, start):
    path = tmp_path / "all.yml"
    path.write_text(f"swarm_ingress:\n  encrypted: true\n  mtu: {mtu}\n")
    run = run_of({"node1": DataLoader().load_from_file(str(path))})
    plan = {"problems": [ingress(encrypted=True, mtu=mtu)["msg"]], "warnings": []}
    (problem,) = explained(run, HostPlans(phases={"ingress": "ingress"}), {"ingress": plan})["ingress"]["problems"]
    assert start in problem
