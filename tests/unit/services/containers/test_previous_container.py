# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rollback of a container whose new version is broken."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks import read_causes
from fakes import containers
from fakes.container_host import WEB, Host


@pytest.mark.parametrize("previous", ["stopped by the user", "starting after a reboot"])
def test_a_good_container_is_not_deleted_for_one_that_hangs(run_module, monkeypatch, previous):
    host = Host(run_module)
    assert not run_module("containers", host.engine, {"containers": [WEB]})["failed"]
    if previous == "stopped by the user":
        assert not run_module("containers", host.engine, {"containers": [{**WEB, "state": "stopped"}]})["failed"]
    old, read = host["web"]["Id"], containers.read

    def with_health(*arguments):
        found = read(*arguments)
        if isinstance(found, dict) and "Config" in found and "State" in found and found["State"]["Running"]:
            found["State"]["Health"] = {"Status": "starting"}
        return found

    monkeypatch.setattr(containers, "read", with_health)
    result = run_module("containers", host.engine, {"containers": [{**WEB, "image": "web:2"}]})
    assert result["failed"] and host["web"]["Id"] == old, result["msg"]


def test_a_lost_port_returns_after_one_timeout(run_module, monkeypatch):
    host, web = Host(run_module), {**WEB, "publish": [{"published_port": 8031, "target_port": 8080}]}
    host.engine.on_this_host = True

    def sockets(_engine, container):
        return {} if host[container]["Config"]["Image"] == "web:2" else {"8080/tcp": ["0.0.0.0"]}

    monkeypatch.setattr(read_causes, "read_program_ports", sockets)
    assert not run_module("containers", host.engine, {"containers": [web], "_compares": True})["failed"]
    start = run_module.clock()
    result = run_module("containers", host.engine, {"containers": [{**web, "image": "web:2"}], "_compares": True, "wait_timeout": 120})
    assert result["failed"] and "is restored" in result["msg"]
    assert run_module.clock() - start < 150
