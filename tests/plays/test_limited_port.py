# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A client outside of a limit never gets an answer while the port is moved and retired."""

import socket
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import pytest

from plays.hosts import run
from plays.scenarios import TREE, Ended, Stage, play_scenario
from plays.workload import Workload

pytestmark = [pytest.mark.playbook, pytest.mark.programs("unshare", "nsenter", "ip", "nft", "iptables-nft", "ipset")]
PORTS = (8081, 8082)
ROLES = [{"hosts": "swarm", "roles": ["meshwork.swarm.firewall", "meshwork.swarm.services"]}]


def inventory(published: int | None, limited: int | None) -> dict[str, Any]:
    return {
        "swarm_settings": {"default_addr_pool": ["10.200.0.0/16"]},
        "swarm_services": [{"name": "admin", "image": "admin:1", "publish": [f"{published}:80"] if published else []}],
        "swarm_published": [{"port": limited, "sources": ["peers"]}] if limited else [],
    }


def answers(address: str, port: int) -> bool:
    with socket.socket() as client:
        client.settimeout(0.05)
        return client.connect_ex((address, port)) == 0


@contextmanager
def outsider(address: str) -> Iterator[set[int]]:
    """Connect to the ports again and again, and collect those that answer."""
    reached: set[int] = set()
    has_ended = threading.Event()

    def connect() -> None:
        while not has_ended.wait(0.05):
            reached.update(port for port in PORTS if answers(address, port))

    thread = threading.Thread(target=connect)
    thread.start()
    try:
        yield reached
    finally:
        has_ended.set()
        thread.join()


def move_and_retire(stage: Stage) -> tuple[dict[str, Ended], set[int], bool]:
    with stage.hosts(workers=()):
        address = stage.swarm.engines["node1"].address
        run("ip", "address", "add", f"{address.rpartition('.')[0]}.200/24", "dev", "switch")
        with outsider(address) as reached:
            stage.prepare("site", inventory(8081, 8081))
            runs = {
                "away": stage.play(ROLES, inventory(8082, 8081)),
                "moved": stage.play("site", inventory(8082, 8082)),
                "retired": stage.play(ROLES, inventory(None, None)),
            }
        runs["public"] = stage.play("site", inventory(8082, None))
        return runs, reached, answers(address, 8082)


def test_a_limited_port_opens_only_on_purpose() -> None:
    runs, reached, is_public = play_scenario(TREE, move_and_retire)
    texts = {name: " ".join(ended.output.split()) for name, ended in runs.items()}

    assert {name: ended.returncode for name, ended in runs.items()} == {"away": 2, "moved": 0, "retired": 0, "public": 0}, texts
    assert (reached, is_public) == (set(), True)
    assert "it moves from the limited port 8081/tcp to 8082/tcp" in texts["away"]
    assert "remove the limit of 8081/tcp, after its port has closed" in texts["moved"] and "its limit stays" not in texts["moved"]
    assert "Port 8082/tcp: its limit stays" in texts["retired"] and "8081" not in texts["retired"]


def restore_a_retired_port(stage: Stage) -> tuple[Ended, Ended, list[bool]]:
    with stage.hosts(kind=Workload):
        addresses = [engine.address for engine in stage.swarm.engines.values()]
        stage.prepare("site", inventory(8081, None))
        stage.prepare("backup", inventory(8081, None), "-e", "backup_encrypt=false backup_allow_interruption=true")
        reached = [answers(address, 8081) for address in addresses]
        (archive,) = stage.project.glob("swarm-backups/*.tar.gz")
        stage.prepare([{"hosts": "node1", "tasks": [{"meshwork.swarm.membership": {"state": "left", "force": True}}]}], {})
        options = f"restore_node=node1 restore_archive={archive} restore_wait_timeout=20"
        restored = stage.play("restore", inventory(None, None), "-e", options)
        reached += [answers(address, 8081) for address in addresses]
        return restored, stage.play("site", inventory(None, None)), reached


@pytest.mark.programs("restic")
def test_a_restore_keeps_a_retired_port_closed() -> None:
    restored, applied, reached = play_scenario(TREE, restore_a_retired_port)
    assert (restored.returncode, applied.returncode, reached) == (0, 0, [True, True, False, False]), restored.output + applied.output
    assert "remove the limit of 8081/tcp, after its port has closed" in " ".join(applied.output.split()), applied.output
