# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The guard closes the ports on the kernel's event, before its check. Real connections between network namespaces judge."""

import fcntl
import os
import socket
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.kernel.netfilter import DeletionWatch
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.backends.apply_iptables_boot import WANTED_LINK
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.guard_service.apply_guard_closing import CLOSING_WORDS, Closing
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.guard_service.apply_guard_lock import GuardLock, open_lock, try_lock
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.rules import guard

from ...diagnosis.flows.node import ADDRESS, CLIENT, PEER, STRANGER, shell
from .test_docker_rules_kernel import FLUSH, IN_HOST_MODE, LIMIT, NEIGHBOR6, Guarded, guarded, listed, pytestmark
from .test_guard import apply

__all__ = ["guarded", "pytestmark"]

SCRIPT = "for table in mangle filter; do iptables -t $table -F; done"
LIMITS = [{"port": "5430-5439", "protocol": "tcp", "sources": ["10.99.0.0/24", "peers"]}]
FLOWS = {
    (STRANGER, ADDRESS, 5432): False,
    (CLIENT, ADDRESS, 5432): True,
    (PEER, ADDRESS, 5432): True,
    (ADDRESS, ADDRESS, 5432): True,
    (CLIENT, ADDRESS, 7946): False,
    (NEIGHBOR6, "fd97::13", 7946): False,
    (PEER, ADDRESS, 7946): True,
    (STRANGER, ADDRESS, 9100): True,
}


class Watched:
    """The thread of the guard, one event at a time."""

    def __init__(self, node: Guarded) -> None:
        self.closing = Closing(node, GuardLock())
        self._events = iter(DeletionWatch(CLOSING_WORDS))

    def after(self, command: str) -> list[str]:
        shell(command)
        return list(self.closing.close(next(self._events)))


@pytest.fixture
def node(guarded: Guarded, host: Any, options: dict[str, Any], monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> Iterator[Guarded]:
    """A node with the files of a run. Its own sockets serve port 9100, as docker-proxy does, and the gossip."""
    monkeypatch.setattr(guard, "LOCK", str(tmp_path / "lock"))
    apply(host, options, peers=[PEER, ADDRESS], published=LIMITS)
    guarded.files.update({**host.files, WANTED_LINK: ""})
    guarded.check()
    with socket.create_server(("", 9100)), socket.create_server(("::", 7946), family=socket.AF_INET6, dualstack_ipv6=True):
        yield guarded


def run_can_start() -> bool:
    lock = open_lock()
    is_free = try_lock(lock, fcntl.LOCK_SH)
    os.close(lock)
    return is_free


@pytest.mark.parametrize("command", [FLUSH, SCRIPT])
def test_the_event_of_a_flush_closes_what_our_rules_have_closed(node: Guarded, command: str) -> None:
    watched = Watched(node)
    assert node.connections(FLOWS) == FLOWS
    assert watched.after(f"{command}; iptables -P FORWARD ACCEPT")
    assert node.connections(FLOWS) == FLOWS and not run_can_start()
    node.check()
    assert list(watched.closing.end(watched.closing.flushes))
    assert node.connections(FLOWS) == FLOWS and run_can_start() and "meshwork_closing" not in listed()


def test_the_rest_of_a_script_works_and_a_saved_ruleset_loads(node: Guarded, tmp_path: Path) -> None:
    watched = Watched(node)
    assert watched.after(SCRIPT)
    shell(f"iptables -X; iptables -t mangle -X; nft list table inet meshwork_closing >{tmp_path}/saved")
    shell(f"{FLUSH}; nft -f {tmp_path}/saved")
    assert node.connections(FLOWS) == FLOWS


def test_a_second_flush_opens_nothing(node: Guarded) -> None:
    watched = Watched(node)
    watched.after(FLUSH)
    first = watched.closing.flushes
    watched.after(FLUSH)
    assert list(watched.closing.end(first)) == []
    assert node.connections(FLOWS) == FLOWS


def test_published_ports_wait_for_docker_user(node: Guarded) -> None:
    shell(LIMIT)
    node.check()
    Watched(node).after(FLUSH)
    assert node.blocks(IN_HOST_MODE)


def test_other_changes_and_those_of_a_run_close_nothing(node: Guarded) -> None:
    watched = Watched(node)
    assert watched.after(f"{LIMIT}; iptables -F DOCKER-USER; iptables -t nat -F") == []
    lock = open_lock()
    assert try_lock(lock, fcntl.LOCK_SH)
    assert watched.after("iptables -t mangle -F") == []
    os.close(lock)
    assert "meshwork_closing" not in listed()


def test_thousands_of_sources_fit_into_the_table(node: Guarded, new_host: Any, options: dict[str, Any]) -> None:
    host, sources = new_host(), [f"100.64.{number // 100}.{2 * (number % 100)}" for number in range(1500)]
    apply(host, options, published=[{"port": 5432, "protocol": "tcp", "sources": [*sources, CLIENT]}])
    node.files.update(host.files)
    watched = Watched(node)
    assert watched.after(FLUSH)
    watched.after("true")
    assert watched.closing.flushes == 1, "the notifications about the table itself are no flush"
    assert node.reaches((CLIENT, ADDRESS, 5432)) and node.blocks((STRANGER, ADDRESS, 5432))
