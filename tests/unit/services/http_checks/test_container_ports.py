# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A new standalone container must serve its ports, in each run until it does."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._services.containers import apply_answers
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks import read_causes
from fakes.container_host import WEB, Host

WRONG_TARGET = "of container web does not answer: the program listens on 8080/tcp, not on 80/tcp"


class Program:
    """It listens on its `port` from the time `listens_at` on."""

    def __init__(self, run_module):
        self.host, self.clock = Host(run_module), run_module.clock
        self.host.engine.on_this_host = True
        self.port, self.listens_at = 8080, 0.0

    def sockets(self, _engine, _container):
        return {f"{self.port}/tcp": ["0.0.0.0"]} if self.clock.now >= self.listens_at else {}

    def deploy(self, *targets, image="shop:1", required=True):
        entry = {**WEB, "image": image, "publish": [{"target_port": target} for target in targets]}
        return self.host.run("containers", self.host.engine, {"containers": [entry], "_requires_answer": required})


@pytest.fixture
def program(run_module, monkeypatch, tmp_path):
    monkeypatch.setattr(apply_answers, "FOLDER", str(tmp_path))
    running = Program(run_module)
    monkeypatch.setattr(read_causes, "read_program_ports", running.sockets)
    return running


def test_a_dead_port_fails_each_retry_and_each_release_until_it_answers(program):
    for image in ("shop:1", "shop:1", "shop:2"):
        started = program.clock.now
        assert WRONG_TARGET in program.deploy(80, image=image)["msg"] and program.clock.now - started < 50
    program.port = 80
    assert not program.deploy(80, image="shop:2")["failed"]
    assert program.deploy(80, image="shop:2")["steps"] == []


def test_an_unused_port_of_an_older_release_is_named_once_and_fails_no_later_deploy(program):
    assert WRONG_TARGET in program.deploy(8080, 80, required=False)["_silent_ports"][0]
    assert program.deploy(8080, 80)["steps"] == []
    assert not program.deploy(8080, 80, image="shop:2")["failed"]
    message = program.deploy(8080, 80, 90, image="shop:3")["msg"]
    assert "not on 90/tcp" in message and WRONG_TARGET not in message


@pytest.mark.parametrize(("seconds", "fails"), [(100, False), (500, True)])
def test_a_program_that_listens_nowhere_gets_the_whole_timeout_and_keeps_running(program, seconds, fails):
    program.listens_at = program.clock.now + seconds
    assert program.deploy(8080)["failed"] == fails
    assert program.host["web"]["State"]["Running"]
