# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A path on the nodes can get a variable of the controller's shell."""

import pytest
from fakes.stack_folder import load_folder


def files(source):
    return {"compose.yml": f"services: {{a: {{image: 'a:1', volumes: ['{source}/acme.json:/acme.json']}}}}", ".env": "HOME=/home/admin"}


@pytest.mark.parametrize("source", ["${HOME}", "~"])
def test_the_home_of_the_controller_is_refused(tmp_path, monkeypatch, source):
    monkeypatch.setenv("HOME", "/home/ci")
    (problem,) = map(str, load_folder(tmp_path, files(source), env={}).problems)
    assert "/home/ci/acme.json has ${HOME} of the controller" in problem and "`env` of the stack" in problem
    assert load_folder(tmp_path, files(source), env={}, ignore=["services.a.volumes"]).problems == ()


def test_env_of_the_stack_is_the_fix(tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", "/home/ci")
    (stack,) = load_folder(tmp_path, files("${HOME}"), env={"HOME": "/home/admin"}).stacks
    assert (stack.services[0]["mounts"][0]["source"], stack.problems) == ("/home/admin/acme.json", ())
