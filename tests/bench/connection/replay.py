# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A connection to hosts that answer at once, as the members of a converged swarm do. Only the controller does any work."""

import json
import re
from typing import Any

from ansible.plugins.connection import ConnectionBase

DOCUMENTATION = """
name: replay
short_description: Replay the answers of hosts
description: The host hostN is the node N of a swarm with five managers.
options:
  hosts:
    description: The number of hosts.
    type: int
    vars:
      - name: replay_hosts
  remote_addr:
    description: The name of the host.
    vars:
      - name: inventory_hostname
"""
MANAGERS = 5
NO_STEPS: dict[str, Any] = {"steps": [], "problems": [], "warnings": [], "pending": [], "results": {}, "diff": []}


def address(number: int) -> str:
    return f"172.20.{number // 250}.{number % 250 + 1}"


def node(number: int) -> dict[str, Any]:
    """A node as a manager lists it."""
    role = {"role": "manager", "reachability": "reachable"} if number < MANAGERS else {"role": "worker", "reachability": ""}
    own = {"id": f"id{number}", "hostname": f"host{number}", "address": address(number), "leader": number == 0}
    return {**own, **role, "state": "ready", "availability": "active", "labels": {}}


def cluster_info(number: int, hosts: int) -> dict[str, Any]:
    """The first answer of a host."""
    own, manager = address(number), number < MANAGERS
    membership = {
        "state": "active",
        "role": node(number)["role"],
        "node_id": f"id{number}",
        "hostname": f"host{number}",
        "error": "",
        "node_addr": own,
        "listen_addr": "0.0.0.0:2377",
        "data_path_addr": own,
        "data_path_port": 4789 if manager else 0,
        "cluster_id": "swarm" if manager else "",
        "live_manager": manager,
        "engine_version": "28.5.2",
        "restart_needed": False,
        "managers": [f"{address(each)}:2377" for each in range(min(MANAGERS, hosts))],
    }
    host = {
        "clock": 0.0,
        "clock_offset": 0.0,
        "address_here": True,
        "address_interface": "eth0",
        "certificate": None,
        "routing_mesh": True,
        "manager_addr": f"{own}:2377" if manager else "",
        "manager_addr_here": manager or None,
    }
    addresses = {
        "networks": [{"name": "bridge", "interface": "docker0", "subnets": ["172.17.0.0/16"]}],
        "routes": [{"subnet": "0.0.0.0/0", "interface": "eth0"}, {"subnet": "172.20.0.0/16", "interface": "eth0"}],
        "addresses": [own, "172.17.0.1"],
        "nameservers": ["172.20.255.1"],
        "mtus": {"eth0": 1500, "docker0": 1500},
    }
    # each node knows the peers of the ingress network, which are all nodes
    overlays = {"peers": [address(each) for each in range(hosts)], "encrypted": []}
    nodes = {"nodes": [node(each) for each in range(hosts)]} if manager else {}
    return {"membership": membership, "host": host, "addresses": addresses, "overlays": overlays, **nodes}


class Connection(ConnectionBase):
    """Answers by the name of the module in the payload."""

    transport = "replay"
    has_pipelining = always_pipeline_modules = True

    def is_pipelining_enabled(self, wrap_async: bool = False) -> bool:
        return True

    def _connect(self) -> Connection:
        return self

    def exec_command(self, cmd: str, in_data: bytes | None = None, sudoable: bool = True) -> tuple[int, bytes, bytes]:
        payload = in_data or b""
        answer: dict[str, Any] = {"ping": "pong"}
        if b".modules.cluster_info" in payload:
            answer = cluster_info(int(self.get_option("remote_addr").removeprefix("host")), self.get_option("hosts"))
        elif b".modules._phases" in payload:
            names = re.findall(rb'"name": "(\w+)", "module"', payload)
            answer = {"outcomes": [{"plans": {name.decode(): NO_STEPS for name in names}}]}
        return 0, json.dumps(answer).encode(), b""

    def put_file(self, in_path: str, out_path: str) -> None:
        raise OSError("A replayed host has no files.")

    def fetch_file(self, in_path: str, out_path: str) -> None:
        raise OSError("A replayed host has no files.")

    def close(self) -> None:
        """There is nothing to close."""
