# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A real HAProxy with the configuration of version 1.7.0, in front of tasks on loopback addresses."""

import http.client
import http.server
import re
import socket
import subprocess
import tempfile
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import CommandFailed
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.waiting import look_until
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system import host
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.haproxy import apply_reload, model, send
from ansible_collections.meshwork.swarm.plugins.plugin_utils._edge.follow import Edge
from fakes.edge import OF_1_7, node, service, swarm

pytestmark = [pytest.mark.programs("haproxy"), pytest.mark.slow]
NODES = [node(number, address=f"127.97.0.1{number}") for number in range(1, 10)]


class Task(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(self.server.server_address[0].encode())

    def log_message(self, *_words):
        pass


class Proxy:
    """HAProxy and the tasks of `api` have the same port, on different addresses."""

    def __init__(self, folder, stack):
        self.stack = stack
        self.file = folder / "haproxy.cfg"
        self.port = 0
        self.first_task = self.start_task(3)
        self.port = self.first_task.server_port
        text = OF_1_7.replace("/run/meshwork-swarm-edge", str(folder)).replace("10.97.", "127.97.").replace(":8082", f":{self.port}")
        text = re.sub(r"    (user |group |bind \[|server .*:8081).*\n", "", text).replace("0.0.0.0:80", f"127.97.0.1:{self.port}")
        self.file.write_text(text)
        process = stack.enter_context(subprocess.Popen(["haproxy", "-W", "-db", "-f", self.file], stdout=subprocess.DEVNULL))
        stack.callback(process.terminate)
        (folder / "systemctl").write_text(f"#!/bin/sh\nkill -USR2 {process.pid}\n")
        (folder / "systemctl").chmod(0o755)
        assert look_until(send.running_digest, bool, 60)

    def start_task(self, number):
        task = self.stack.enter_context(http.server.ThreadingHTTPServer((f"127.97.0.1{number}", self.port), Task))
        task.socket.listen(128)
        threading.Thread(target=task.serve_forever, args=(0.01,), daemon=True).start()
        self.stack.callback(task.shutdown)
        return task

    def drop_connections(self, number):
        """The kernel drops new connections to a full queue, as a firewall does."""
        listener = self.stack.enter_context(socket.create_server((f"127.97.0.1{number}", self.port), backlog=0))
        self.stack.enter_context(socket.create_connection(listener.getsockname()))

    def follow(self, nodes=NODES, **options):
        configured = model.parse(self.file.read_text())
        backends = Edge(configured, swarm(service("api", self.port, "host", host="api.test"), nodes=nodes), {}).backends()
        update = {"digest": configured.digest, "backends": backends, "swarm": "swarm1", "addresses": {}, **options}
        work = apply_reload.ReloadWork(SimpleNamespace(params={"update": update, "seconds": 60}))
        (step,) = work.plan(work.read()).steps
        work.apply(step)
        assert not work.plan(work.read()).steps

    def get(self):
        with closing(http.client.HTTPConnection("127.97.0.1", self.port, timeout=60)) as connection:
            connection.request("GET", "/", headers={"Host": "api.test"})
            return connection.getresponse().read().decode()


@pytest.fixture
def proxy(monkeypatch):
    with ExitStack() as stack:
        # the path of a socket must be short
        folder = stack.enter_context(tempfile.TemporaryDirectory())
        paths = {"RUN": folder, "FOLDER": folder, "FILE": f"{folder}/haproxy.cfg", "STATE_FILE": f"{folder}/servers.state"}
        for module in (apply_reload, model, send):
            for name in set(paths).intersection(vars(module)):
                monkeypatch.setattr(module, name, paths[name])
        monkeypatch.setattr(host, "SEARCH_PATH", f"{folder}:{host.SEARCH_PATH}")
        yield Proxy(Path(folder), stack)


def test_the_takeover_sends_no_request_to_a_node_without_a_task(proxy):
    proxy.drop_connections(1)
    ended = threading.Event()

    def client():
        answers = []
        while not ended.wait(0.005):
            answers.append(proxy.get())
        return [*answers, *(proxy.get() for _node in NODES)]

    with ThreadPoolExecutor(4) as pool:
        clients = [pool.submit(client) for _client in range(4)]
        try:
            proxy.follow()
        finally:
            ended.set()
    assert {answer for each in clients for answer in each.result()} == {"127.97.0.13"}
    assert [row["svname"] for row in send.server_rows() if row["lbtot"] != "0"] == ["node3"]


def test_a_route_fails_without_a_task_and_finds_the_next_one_without_a_run(proxy):
    proxy.follow()
    assert "service:api" not in send.failing_backends(proxy.file.read_text())
    proxy.first_task.shutdown()
    proxy.first_task.server_close()
    assert "status 503" in send.failing_backends(proxy.file.read_text())["service:api"]
    proxy.start_task(7)
    assert look_until(proxy.get, "127.97.0.17".__eq__, 60) == "127.97.0.17"


def test_a_node_in_maintenance_stays_out_until_it_is_enabled(proxy):
    send.ask("set server service:api/node3 state maint")
    proxy.follow()
    assert [row["svname"] for row in send.server_rows() if row["status"] == "MAINT"] == ["node3"]
    send.ask("set server service:api/node3 state ready")
    assert look_until(proxy.get, "127.97.0.13".__eq__, 60) == "127.97.0.13"


@pytest.mark.parametrize(("options", "error"), [({"digest": "older"}, "another run"), ({"backends": {"service:api": ["bnid"]}}, "haproxy")])
def test_a_refused_update_changes_nothing(proxy, options, error):
    before = proxy.file.read_text()
    with pytest.raises(CommandFailed, match=error):
        proxy.follow(**options)
    assert (proxy.file.read_text(), proxy.get()) == (before, "127.97.0.13")
