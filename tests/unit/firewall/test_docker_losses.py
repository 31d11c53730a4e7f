# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module compares the rules of Docker before and after its change."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import reconcile
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.work import Outcome
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall import read_losses
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply import FirewallWork
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.published_ports import DockerRules

from .guard_service.test_guard import apply
from .test_limits import backend, limit, node

__all__ = ["backend", "node"]

SERVING = DockerRules(frozenset({(8081, "tcp")}), forwards=True)


@pytest.fixture
def work(host, options, backend, monkeypatch):
    apply(host, options, backend=backend, published=[])
    monkeypatch.setattr(read_losses, "SETTLE_SECONDS", 0)
    return FirewallWork({**options, "published": [limit(8082, "peers")]}, host)


def test_a_change_that_removes_the_rules_of_docker_fails(work):
    work._read_docker = iter([SERVING, DockerRules()]).__next__
    with pytest.raises(SwarmError, match=r"removed rules of Docker: 8081/tcp, forwarding\. Run `systemctl restart docker`"):
        reconcile(work, False, Outcome())
    assert work.apply_results() == {"lost_docker_rules": ["8081/tcp", "forwarding"]}


@pytest.mark.parametrize(("has_copy", "missing"), [(True, ()), (False, ("forwarding",))])
def test_a_run_right_after_a_flush_lets_the_guard_restore_the_rules(work, monkeypatch, has_copy, missing):
    monkeypatch.setattr(f"{FirewallWork.__module__}.can_restore", lambda _host: has_copy)
    work._read_docker = iter([DockerRules(missing=("forwarding",)), SERVING]).__next__
    assert work.results(work.read())["missing_docker_rules"] == list(missing)


def test_a_container_that_stops_meanwhile_is_no_loss(work):
    work._read_docker = iter([SERVING, DockerRules(forwards=True)]).__next__
    reconcile(work, False, Outcome())
    assert work.apply_results() == {}


def test_rules_that_return_after_a_reload_are_no_loss():
    read = iter([DockerRules(), SERVING]).__next__
    assert read_losses.read_losses(SERVING, read, reloaded=True, guarded=False) == []


@pytest.mark.parametrize(("guarded", "lost"), [(True, []), (False, ["encryption"])])
def test_only_the_guard_restores_the_encryption(guarded, lost, monkeypatch):
    monkeypatch.setattr(read_losses, "RELOAD_SECONDS", 0)
    monkeypatch.setattr(read_losses, "GUARD_SECONDS", 0)
    before = DockerRules(others=("encryption",), forwards=True)
    assert read_losses.read_losses(before, lambda: DockerRules(forwards=True), True, guarded) == lost
