# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a swarm has that others built: stale nodes, a keepalived, agents, and other names for Docker's objects."""

import copy
from dataclasses import replace

import pytest
from ansible_collections.meshwork.swarm.plugins.action._show import outcome_of
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.floating_addresses import read_foreign
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.swarm.read_documents import VIRTUAL_ADDRESSES
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.local_data import Storage, local_data
from ansible_collections.meshwork.swarm.plugins.plugin_utils._adopt.inventory import adopt
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.removal_role.tasks import plan_removal
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.by_name import LAST_LINES
from fakes.recorded_swarm import RecordedEngine
from fakes.site import run_of

from ..cluster.membership.test_reinstalled_manager import hosts
from ..services.test_cutovers import HOST, Swarm
from .round_trip import host
from .test_hosts import loaded, node

KEEPALIVED = """\
vrrp_instance own {
  unicast_src_ip 10.0.0.3
  virtual_ipaddress {
    10.0.0.50/24 brd 10.0.0.255 dev eth0
    # 10.0.0.51
  }
  virtual_ipaddress_excluded { fd00::50/64 }
}
"""
VIRTUAL = {"10.0.0.50": "/etc/keepalived/keepalived.conf"}


@pytest.mark.parametrize(("hostname", "address"), [("retired7", "10.97.0.13"), ("node3", "10.97.0.99")])
def test_a_stale_node_gets_no_host(hostname, address):
    engine = RecordedEngine()
    expected = loaded(adopt([host(engine)]))
    old = {**copy.deepcopy(node(engine, "node3")), "ID": "0" * 25, "Status": {"State": "down", "Addr": address}}
    old["Description"]["Hostname"] = hostname
    engine.answers["/nodes"].append(old)
    adopted = adopt([host(engine)])
    assert loaded(adopted) == expected
    assert f"removal_node={old['ID']}" in adopted.notes[0]


def test_the_old_node_of_a_host_that_has_just_joined_again_gets_no_host():
    engine = RecordedEngine()
    expected = loaded(adopt([host(engine)]))
    engine.answers["/nodes"].append({**copy.deepcopy(node(engine, "node1")), "ID": "0" * 25})
    assert loaded(adopt([host(engine)])) == expected


def test_the_virtual_addresses_of_a_keepalived_are_read(tmp_path, monkeypatch):
    (tmp_path / "keepalived.conf").write_text(KEEPALIVED)
    monkeypatch.setattr(read_foreign, "FOLDER", str(tmp_path))
    assert list(read_foreign.foreign_addresses()) == ["10.0.0.50", "fd00::50"]


def test_adopt_lists_a_virtual_address():
    manager = host(RecordedEngine())
    adopted = adopt([replace(manager, documents={**manager.documents, VIRTUAL_ADDRESSES: VIRTUAL})])
    assert b"10.0.0.50 of /etc/keepalived/keepalived.conf" in adopted.files["NOT-ADOPTED.md"]


@pytest.mark.parametrize(
    ("found", "addresses", "expected"),
    [
        ({"foreign_addresses": VIRTUAL}, ["10.0.0.50"], "m3: it holds the virtual address 10.0.0.50"),
        ({"foreign_addresses": VIRTUAL}, [], "m3: it can take the virtual address 10.0.0.50"),
        ({}, ["10.0.0.50", "fe80::1"], "m3: it also has the address 10.0.0.50"),
    ],
)
def test_a_removal_names_the_address_of_another_program(found, addresses, expected):
    interfaces = {"eth0": ["10.0.0.3", *addresses], "docker0": ["172.17.0.1"]}
    variables = {"removal_node": "m3", "groups": {"all": ["m1", "m2", "m3"]}, "maintenance_found": {**found, "interfaces": interfaces}}
    plan = plan_removal(run_of(hosts("manager"), common=variables))
    _headline, line = plan["summary"]
    assert line.startswith(expected)
    assert (
        line
        in outcome_of(LAST_LINES["remove_node_outcome"], run_of(hosts("manager"), common={**variables, "removal_plan": plan})).following
    )


@pytest.mark.parametrize(
    ("mode", "source", "is_data"),
    [
        ("Global", "/var/lib/docker/volumes", False),
        ("Global", "/var/lib/docker/", False),
        ("Global", "/srv/docker/containers", False),
        ("Global", "/", False),
        ("Global", "/var/lib/docker/volumes/db/_data", True),
        ("Global", "/srv/agent", True),
        ("Replicated", "/var/lib/docker/volumes", True),
    ],
)
def test_the_folders_of_docker_are_not_the_data_of_an_agent(mode, source, is_data):
    mounts = [{"Type": "bind", "Source": source, "Target": "/host"}]
    spec = {"Mode": {mode: {}}, "TaskTemplate": {"ContainerSpec": {"Mounts": mounts}}}
    assert bool(local_data(spec, Storage(docker_root="/srv/docker"))) is is_data


def test_start_first_with_a_port_in_host_mode_needs_a_free_node(run_module):
    swarm = Swarm(run_module)
    entry = {**HOST, "update_config": {"order": "start-first"}}
    assert not swarm.deploy(entry)["failed"]
    assert not swarm.deploy({**entry, "replicas": 2})["failed"]
    message = swarm.deploy({**entry, "replicas": 2, "env": {"MODE": "new"}})["msg"]
    assert "no node has its host port" in message and "update_config.order: stop-first" in message


def test_recover_names_a_port_that_does_not_answer():
    inventory = hosts()
    inventory["m1"]["__recover_mesh"] = {"problems": ["port 8080/tcp does not answer through its routing mesh"]}
    variables = {"recover_waits": {"node": "m1"}, "recover_plan": {"moved": False, "lost": []}}
    outcome = outcome_of(LAST_LINES["recover_outcome"], run_of(inventory, common=variables))
    assert outcome.done[-1] == "m1: port 8080/tcp does not answer through its routing mesh yet."
