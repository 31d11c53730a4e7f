# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The record of the labels of a node, and the owners of services and containers, as the versions 3.0.0 and 3.1.0 store them."""

import base64

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.own_keys import Place
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.own_labels import left_by, own_labels
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec import container_owners
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.read_container_owners import read_taken_over

from ..services.test_whole_entries import FULL, WEB, Swarm


def test_the_labels_of_a_node():
    record = '{"disk": "ac8d8342", "zone": "ac8d8342"}'
    assert own_labels({"io.meshwork.swarm.labels": record, "zone": "a", "disk": "changed", "rack": "a"}) == {"zone": "a"}


def test_the_labels_from_beside_a_playbook():
    labels = {"io.meshwork.swarm.labels": '{"zone": ["ac8d8342", "plays"]}', "zone": "a"}
    assert (own_labels(labels), left_by({}, labels, Place())) == ({"zone": "a"}, {"zone": "plays"})


def test_a_part_of_a_stack(run_module):
    swarm = Swarm(run_module)
    swarm.task(FULL)
    (service,) = swarm.engine.managed().services.values()
    service["Spec"]["Labels"]["io.meshwork.swarm.defined-by"] = "part of stack"
    assert not run_module("services", swarm.engine, {"services": [{**WEB, "_defined_by": "stack"}]})["failed"]
    assert "publish" not in swarm.options()


@pytest.mark.parametrize(("label", "file"), [("inventory", "group_vars/all.yml"), ("entry:role blog", "roles/blog/vars/main.yml")])
def test_the_owner_in_the_label_of_a_service_deletes_a_line_in_its_first_run(run_module, label, file):
    swarm = Swarm(run_module)
    swarm.task(FULL)
    (service,) = swarm.engine.managed().services.values()
    service["Spec"]["Labels"]["io.meshwork.swarm.defined-by"] = label
    assert not swarm.in_file(file, WEB)["failed"] and "publish" not in swarm.options()


def test_the_record_of_a_moved_entry(run_module):
    swarm = Swarm(run_module)
    swarm.converge(FULL)
    identity = swarm.document()["ID"]
    content = f'{{"defined_by": {{"{identity}": "entry:file site.yml"}}, "format_version": 2, "labels": {{"{identity}": "inventory"}}}}'
    config = {"Name": "meshwork.swarm.release.takeover-0", "Labels": {"io.meshwork.swarm.takeover": "true"}}
    swarm.engine.do(Call("POST", "/configs/create", body={**config, "Data": base64.b64encode(content.encode()).decode()}))
    assert swarm.site(WEB)["failed"] and not swarm.in_file("site.yml", WEB)["failed"]


def test_the_owners_of_containers(tmp_path, monkeypatch):
    file = tmp_path / "container-owners.json"
    file.write_text('{"containers": {"web": {"defined_by": "entry:role blog", "id": "c1"}}, "format_version": 1}')
    monkeypatch.setattr(container_owners, "OWNERS_FILE", str(file))
    labels = {"io.meshwork.swarm.defined-by": "inventory"}
    owners = [container_owners.container_definer("web", identity, labels, read_taken_over()).owner for identity in ("c1", "c2")]
    assert owners == ["role blog", "inventory"]
