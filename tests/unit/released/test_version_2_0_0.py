# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What version 2.0.0 stores in new formats. Never edit the texts."""

import base64

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.own_keys import own_settings
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.own_labels import of_others, without_record
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.own_keys import read_record
from ansible_collections.meshwork.swarm.plugins.module_utils._services.containers import apply_answers

from ..services.test_whole_entries import FULL, WEB, Swarm


def test_the_keys_of_daemon_json():
    record = read_record('{"format_version": 1, "keys": {"debug": "b5bea41b"}, "previous": {}}')
    assert own_settings({"debug": True, "mtu": 1400}, record) == {"debug": True}


def test_the_labels_of_a_node():
    assert without_record(of_others({"io.meshwork.swarm.labels": '["zone"]', "zone": "a", "rack": "1"})) == {"rack": "1"}


def test_the_unused_ports_of_a_container(tmp_path, monkeypatch):
    (tmp_path / "web").write_text('{"format_version": 1, "ports": ["port 80/tcp of container web, target 80"]}')
    asked = []
    monkeypatch.setattr(apply_answers, "FOLDER", str(tmp_path))
    monkeypatch.setattr(apply_answers, "find_silent_ports", lambda *given: asked.append(given[-1]) or [])
    apply_answers.owed_ports(None, [apply_answers.Item("web")], 0, 0)
    assert asked == [{"port 80/tcp of container web, target 80"}]


def test_the_record_of_a_takeover(run_module):
    swarm = Swarm(run_module)
    swarm.task(FULL)
    content = f'{{"defined_by": {{"{swarm.document()["ID"]}": "inventory"}}, "format_version": 2}}'
    config = {"Name": "meshwork.swarm.release.takeover-0123456789abcdef", "Labels": {"io.meshwork.swarm.takeover": "true"}}
    swarm.engine.do(Call("POST", "/configs/create", body={**config, "Data": base64.b64encode(content.encode()).decode()}))
    assert not swarm.site(WEB)["failed"] and "publish" not in swarm.options()
