# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A container has containers_wait_timeout for its ports before the next one starts, which can need them."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks import read_causes
from fakes import containers
from fakes.container_host import Host

DB = {"name": "db", "image": "db:1", "publish": [{"published_port": 8031, "target_port": 8080}]}
APP = {"name": "app", "image": "app:1"}


@pytest.mark.parametrize("seconds", [30, 60])
def test_the_next_container_starts_after_a_slow_one_listens(run_module, monkeypatch, seconds):
    host, started, start = Host(run_module), {}, containers.start
    host.engine.on_this_host = True

    def db_listens():
        return "db:2" not in started or run_module.clock() - started["db:2"] >= seconds

    def starting(engine, name):
        result = start(engine, name)
        (container,) = [each for each in engine.containers.values() if name in (each["Id"], each["Name"][1:])]
        started.setdefault(container["Config"]["Image"], run_module.clock())
        # as many programs do, app exits if its database refuses the connection
        if container["Config"]["Image"] == "app:2" and not db_listens():
            container["State"].update(Status="exited", Running=False, ExitCode=1)
        return result

    monkeypatch.setattr(containers, "start", starting)
    monkeypatch.setattr(read_causes, "read_program_ports", lambda _engine, _id: {"8080/tcp": ["0.0.0.0"]} if db_listens() else {})
    assert not run_module("containers", host.engine, {"containers": [DB, APP], "_compares": True})["failed"]

    release = [{**DB, "image": "db:2"}, {**APP, "image": "app:2"}]
    result = run_module("containers", host.engine, {"containers": release, "_compares": True, "wait_timeout": 120})
    assert "app:2" in started
    assert (result["failed"], host["db"]["Config"]["Image"]) == (False, "db:2"), result.get("msg")
