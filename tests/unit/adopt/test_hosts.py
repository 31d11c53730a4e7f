# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The hosts of an adopted inventory, with their containers and volumes."""

import copy
from dataclasses import replace
from typing import Any

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.swarm.read_documents import JOINED_WITH
from ansible_collections.meshwork.swarm.plugins.plugin_utils._adopt.inventory import Adopted, adopt
from ansible_collections.meshwork.swarm.plugins.plugin_utils._adopt.model import Host
from fakes.recorded_swarm import RecordedEngine

from .round_trip import host


def loaded(adopted: Adopted, path: str = "hosts.yml") -> Any:
    return yaml.safe_load(adopted.files[path].replace(b"!unsafe ", b""))


def node(engine: RecordedEngine, name: str) -> dict[str, Any]:
    return next(each for each in engine.answers["/nodes"] if each["Description"]["Hostname"] == name)


def test_one_manager_is_enough() -> None:
    manager = replace(host(RecordedEngine(), ansible_user="admin"), name="manager1")
    managers = {"node1": {"ansible_host": "manager1", "swarm_address": "10.97.0.11"}, "node2": {"ansible_host": "10.97.0.12"}}
    children = {"swarm_managers": {"hosts": managers}, "swarm_workers": {"hosts": {"node3": {"ansible_host": "10.97.0.13"}}}}
    assert loaded(adopt([manager])) == {"swarm": {"children": children, "vars": {"ansible_user": "admin"}}}


def test_a_host_of_the_run_keeps_its_connection_and_its_addresses() -> None:
    worker = host(RecordedEngine("node3"), ansible_host="10.97.0.13", ansible_port=2222)
    worker = replace(worker, documents={**worker.documents, JOINED_WITH: {"ListenAddr": "0.0.0.0:2377", "DataPathAddr": "10.97.1.13"}})
    adopted = adopt([worker, Host("node2", {}, error="No route to host"), host(RecordedEngine())])
    expected = {"ansible_host": "10.97.0.13", "ansible_port": 2222, "swarm_data_path_addr": "10.97.1.13"}
    assert loaded(adopted)["swarm"]["children"]["swarm_workers"]["hosts"] == {"node3": expected}
    assert adopted.notes[0] == "node2 was not read: No route to host."
    assert adopted.notes[1].startswith("node2: a manager does not know")


def test_without_a_manager_the_message_names_them() -> None:
    with pytest.raises(SwarmError, match=r"node3: this host is a worker in the state active\. Its managers: 10\.97\.0\.1.*\nNo host is a"):
        adopt([host(RecordedEngine("node3"))])


def test_managers_of_two_swarms_are_refused() -> None:
    other = RecordedEngine("node2")
    other.answers["/info"]["Swarm"]["Cluster"]["ID"] = "other"
    with pytest.raises(SwarmError, match="node1 and node2 are managers of different swarms"):
        adopt([host(RecordedEngine()), host(other)])


def test_hostnames_become_unique_names_of_files() -> None:
    engine = RecordedEngine()
    old = {**copy.deepcopy(node(engine, "node1")), "ID": "0" * 25, "Status": {"State": "down", "Addr": "10.97.0.11"}}
    twin = {**copy.deepcopy(node(engine, "node1")), "ID": "z" * 25, "Status": {"State": "ready", "Addr": "10.97.0.14"}}
    node(engine, "node2")["Description"]["Hostname"] = "../{{ a }}[1:9]"
    node(engine, "node3")["Description"]["Platform"]["OS"] = "windows"
    engine.answers["/nodes"] += [old, twin]
    adopted = adopt([host(engine)])
    assert [name for name in adopted.files if name.startswith("host_vars")] == [
        f"host_vars/{name}.yml" for name in ("a----1-9", "node1", "node1-zzzzzzzzzzzz")
    ]
    assert f"removal_node={old['ID']}" in adopted.notes[0]
    assert adopted.notes[1].startswith("node node3: it runs Windows")


def test_a_container_has_what_docker_run_was_given() -> None:
    variables = loaded(adopt([host(RecordedEngine())]), "host_vars/node1.yml")
    assert variables["swarm_containers"] == [
        {
            "name": "standalone",
            "image": "meshwork-lab:1",
            "env": {"TOKEN": "{{ vault_node1_standalone_token }}"},
            "labels": {"note": "{{ lookup('pipe', 'id') }}"},
            "networks": [{"name": "front", "aliases": ["db"]}],
            "publish": [{"target_port": 8080, "published_port": 8090, "host_ip": "127.0.0.1"}],
            "mounts": ["archive:/archive"],
        }
    ]
    assert variables["swarm_volumes"] == [
        {"name": "archive"},
        {"name": "data"},
        {"name": "more", "driver_opts": {"device": "tmpfs", "type": "tmpfs"}, "labels": {"a": "1"}},
    ]
    assert variables["swarm_host_local_networks"] == [{"name": "house", "subnet": "10.99.1.0/24"}]
    assert "swarm_gwbridge" not in variables


@pytest.mark.parametrize(
    ("section", "values", "note"),
    [
        ("HostConfig", {"PidMode": "host", "ShmSize": 1}, "the inventory has no option for PidMode, ShmSize"),
        ("HostConfig", {"AutoRemove": True}, "it is temporary"),
        ("Config", {"Labels": {"com.docker.compose.project": "a"}}, "`docker compose` manages it"),
    ],
)
def test_what_a_container_has_no_option_for_is_listed(section: str, values: dict[str, Any], note: str) -> None:
    engine = RecordedEngine()
    next(each for each in engine.answers.values() if isinstance(each, dict) and each.get("Name") == "/standalone")[section].update(values)
    assert adopt([host(engine)]).notes[-1].startswith(f"node1: container standalone: {note}")
