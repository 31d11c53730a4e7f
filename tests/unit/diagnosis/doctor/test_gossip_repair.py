# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The repair that calls other nodes leaves daemon.json and the diagnostic server as they were."""

from __future__ import annotations

import json
from http.server import BaseHTTPRequestHandler, HTTPServer
from threading import Thread

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import Host
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.repair import apply_gossip
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.repair.apply import RepairWork, parse_repairs
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.findings.cases import CONNECT, PATH, Case, fold
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.findings.model import Finding
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.findings.repairs import gossip_join, link_up


class ReloadingHost(Host):
    """Each reload turns the diagnostic server on or off, as the file says."""

    server = None

    def __init__(self, handler):
        super().__init__()
        self.handler = handler

    def output(self, command):
        port = json.loads(self.read(apply_gossip.DEFAULT_FILE) or "{}").get(apply_gossip.KEY)
        if port:
            self.server = HTTPServer(("127.0.0.1", port), self.handler)
            Thread(target=self.server.serve_forever, args=(0.01,), daemon=True).start()
        else:
            self.server.shutdown()
            self.server.server_close()
            self.server = None
        return ""


@pytest.mark.parametrize(
    ("original", "answer", "failures"),
    [(None, b"OK\n", []), ('{ "mtu":1400 }', b"FAIL\nno route", ["F46: Docker cannot call the other nodes: FAIL no route"])],
)
def test_the_engine_calls_the_nodes_and_nothing_remains(tmp_path, monkeypatch, original, answer, failures):
    paths = []

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            paths.append(self.path)
            self.wfile.write(b"HTTP/1.0 200 OK\r\n\r\n" + answer)

    file = tmp_path / "daemon.json"
    if original:
        file.write_text(original)
    monkeypatch.setattr(apply_gossip, "DEFAULT_FILE", str(file))
    monkeypatch.setattr(apply_gossip, "SYNC_SECONDS", 0)
    host = ReloadingHost(Handler)
    repair = {"name": "F46", "commands": [["join-gossip", "192.0.2.2", "192.0.2.3"]], "undo": []}
    work = RepairWork(parse_repairs({"repairs": [repair]}), host)
    work.apply(work.plan(work.read()).steps[0])
    assert paths == ["/join?members=192.0.2.2%2C192.0.2.3"] and work.apply_results() == {"failures": failures}
    assert host.read(str(file)) == original and host.server is None


def test_no_repair_from_before_the_join_follows_it():
    def case(kind, repair):
        return Case(Finding("F46", "m1", kind, "", "", "", "", "", repair), kind, frozenset({"m1"}), causes=frozenset({PATH}))

    join = gossip_join(["192.0.2.2"])
    (cause,) = fold([case(CONNECT, join), case(PATH, link_up("vxlan0"))])
    assert cause.finding.repair == join
