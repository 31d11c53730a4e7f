# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""On macOS, a forked worker of Ansible must not call the resolver."""

import socket
import sys
from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins import plugin_utils
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.connections import connect


@pytest.fixture
def server(monkeypatch):
    with socket.create_server(("127.0.0.1", 0)) as listening:
        monkeypatch.setattr(sys, "platform", "darwin")
        monkeypatch.setattr(socket, "getaddrinfo", lambda *_arguments: pytest.fail("this can abort the process"))
        yield listening


@pytest.mark.parametrize("name", ["localhost", "127.0.0.1"])
def test_another_process_resolves_the_name(server, name):
    with connect(name, server.getsockname()[1], 60) as connection:
        assert connection.getpeername() == server.getsockname()


def test_an_invalid_name_is_an_error_of_the_connection(server):
    with pytest.raises(OSError, match="the name has no address"):
        connect("a..b", server.getsockname()[1], 60)


def test_no_code_of_the_controller_calls_the_resolver():
    plugins = Path(plugin_utils.__file__).parents[1]
    files = [file for file in plugins.rglob("*.py") if file.relative_to(plugins).parts[0] not in ("module_utils", "modules")]
    calls = ("getaddrinfo(", "gethostbyname", "getfqdn(", "create_connection(")
    assert files
    assert [(file.name, call) for file in files for call in calls if call in file.read_text()] == []
