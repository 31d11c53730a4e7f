# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The task of a module has no comparison at its end, and tests its new ports itself."""

import socket

import pytest
from fakes.releases import CheckedStack, http_server


@pytest.mark.parametrize("has_check", [True, False])
def test_the_retry_of_a_module_fails_for_the_same_dead_port(run_module, tmp_path, has_check):
    with http_server() as server, socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        stack = CheckedStack(run_module, server, tmp_path, on_failure="fail")
        if not has_check:
            del stack.web["deploy"]["labels"]
        assert not stack.deploy("1")["failed"]
        stack.web["ports"].append(f"{closed.getsockname()[1]}:81")
        assert "does not answer" in stack.deploy("1")["msg"]
        assert stack.deploy("1")["failed"]


def test_a_module_tests_the_ports_of_a_new_service(run_module, tmp_path):
    with http_server() as server, socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        stack = CheckedStack(run_module, server, tmp_path, on_failure="fail")
        stack.web["ports"].append(f"{closed.getsockname()[1]}:81")
        assert all("does not answer" in stack.deploy("1")["msg"] for _run in range(2))
        stack.web["ports"].pop()
        assert not stack.deploy("1")["failed"]


def test_a_new_image_does_not_excuse_the_dead_port_of_an_unverified_release(run_module, tmp_path):
    with http_server() as server, socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        stack = CheckedStack(run_module, server, tmp_path, on_failure="fail")
        stack.web["ports"].append(f"{closed.getsockname()[1]}:81")
        assert all("does not answer" in stack.deploy(tag)["msg"] for tag in ("1", "2", "2"))


@pytest.mark.parametrize("mode", ["replicated-job", "global-job"])
def test_a_module_does_not_wait_for_the_port_of_a_job(run_module, tmp_path, mode):
    with http_server() as server, socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        stack = CheckedStack(run_module, server, tmp_path, on_failure="fail")
        stack.services["admin"] = {"image": "admin:1", "ports": [f"{closed.getsockname()[1]}:81"], "deploy": {"mode": mode}}
        result = stack.deploy("1")
        assert not result["failed"], result["msg"]
