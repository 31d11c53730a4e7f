# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The repair that calls other nodes leaves daemon.json and the diagnostic server as they were."""

import json
import socket
import subprocess
from http.server import BaseHTTPRequestHandler, HTTPServer
from threading import Thread

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.commands import Finished
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import Host
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.repair import apply_gossip
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.repair.apply import RepairWork, parse_repairs
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.findings.cases import CONNECT, PATH, Case, fold
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.findings.model import Finding
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.findings.repairs import gossip_join, link_up


class ReloadingHost(Host):
    """Each reload turns the diagnostic server on or off, as the file says. With `is_stuck`, it stays on."""

    server = timer = None

    def __init__(self, file, answer=b"OK\n", flags="", is_stuck=False):
        super().__init__()
        self.file, self.flags, self.is_stuck, self.paths = str(file), flags, is_stuck, []
        paths = self.paths

        class Handler(BaseHTTPRequestHandler):
            def do_GET(self):
                paths.append(self.path)
                self.wfile.write(b"HTTP/1.0 200 OK\r\n\r\n" + answer)

        self.handler = Handler

    def run(self, command):
        if command.argv[0] == "systemd-run" or command.argv[1] == "stop":
            self.timer = command.argv[-3:] if command.argv[0] == "systemd-run" else None
        if command != apply_gossip.RELOAD:
            return Finished(0, f"ExecStart=argv[]=dockerd --config-file={self.file} {self.flags} ; ignore_errors=no", "")
        port = json.loads(self.read(self.file) or "{}").get(apply_gossip.KEY)
        if port:
            self.when_open = self.timer, self.read(self.file)
            self.server = HTTPServer(("127.0.0.1", port), self.handler)
            Thread(target=self.server.serve_forever, args=(0.01,), daemon=True).start()
        elif not self.is_stuck:
            self.stop()
        return Finished(0, "", "")

    def stop(self):
        self.server.shutdown()
        self.server.server_close()
        self.server = None

    def failures(self):
        repair = {"name": "F46", "commands": [["join-gossip", "192.0.2.2", "192.0.2.3"]], "undo": []}
        work = RepairWork(parse_repairs({"repairs": [repair]}), self)
        work.apply(work.plan(work.read()).steps[0])
        return work.apply_results()["failures"]


@pytest.fixture
def file(tmp_path, monkeypatch):
    monkeypatch.setattr(apply_gossip, "SYNC_SECONDS", 0)
    return tmp_path / "daemon.json"


@pytest.mark.parametrize(
    ("original", "answer", "failures"),
    [(None, b"OK\n", []), ('{ "mtu":1400 }', b"FAIL\nno route", ["F46: Docker cannot call the other nodes: FAIL no route"])],
)
def test_the_engine_calls_the_nodes_and_nothing_remains(file, original, answer, failures):
    if original:
        file.write_text(original)
    host = ReloadingHost(file, answer)
    assert host.failures() == failures and host.paths == ["/join?members=192.0.2.2%2C192.0.2.3"]
    assert host.read(str(file)) == original and host.server is None and host.timer is None


@pytest.mark.parametrize("has_port", [True, False], ids=["during the reload", "during the call"])
def test_a_timer_closes_the_server_of_a_killed_module(file, has_port):
    file.write_text('{"mtu": 1400}')
    host = ReloadingHost(file)
    host.failures()
    (*shell, script), with_port = host.when_open
    if has_port:
        file.write_text(with_port)
    ended = subprocess.run([*shell, f'systemctl() {{ echo "$@"; }}; {script}'], capture_output=True, text=True, check=True, timeout=60)
    assert ended.stdout == "reload docker.service\n"
    assert json.loads(file.read_text()) == {"mtu": 1400, **({apply_gossip.KEY: 0} if has_port else {})}


def test_a_key_in_the_file_does_not_keep_the_server_on(file):
    with socket.socket() as unused:
        unused.bind(("127.0.0.1", 0))
        original = json.dumps({apply_gossip.KEY: unused.getsockname()[1]})
    file.write_text(original)
    host = ReloadingHost(file)
    assert host.failures() == [] and host.server is None and file.read_text() == original


def test_a_server_that_stays_open_is_a_failure(file, monkeypatch):
    monkeypatch.setattr(apply_gossip, "RELOAD_SECONDS", 0.1)
    host = ReloadingHost(file, is_stuck=True)
    (failure,) = host.failures()
    host.stop()
    assert "is still open" in failure


def test_no_reload_drops_an_authorization_plugin(file):
    host = ReloadingHost(file, flags="--authorization-plugin opa")
    assert "--authorization-plugin" in host.failures()[0] and not host.paths and not file.exists()


def test_no_repair_from_before_the_join_follows_it():
    def case(kind, repair):
        return Case(Finding("F46", "m1", kind, "", "", "", "", "", repair), kind, frozenset({"m1"}), causes=frozenset({PATH}))

    join = gossip_join(["192.0.2.2"])
    (cause,) = fold([case(CONNECT, join), case(PATH, link_up("vxlan0"))])
    assert cause.finding.repair == join
