# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""IPVS forgets idle connections through a virtual IP. The test shortens its timeout, and tries the remedies of the manual."""

import json
from collections.abc import Iterator

import pytest
from stories.machines import Machines, eventually

ECHO = "--detach --no-resolve-image --constraint node.role==manager --network idle --entrypoint nc meshwork-lab:1 -ll -p 5432 -e cat"
# after an answered keepalive, the kernel waits for at least tcp_keepalive_intvl. Its 75 s only matter for the shortened timeout
KEEPALIVES = "--sysctl net.ipv4.tcp_keepalive_time=5 --sysctl net.ipv4.tcp_keepalive_intvl=5"
CLIENT = """
import json, socket, sys, time
sockets = {name: socket.create_connection((address, 5432), 10) for name, address in json.loads(sys.argv[1]).items()}
sockets["keepalive"].setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
def answers(connection):
    try:
        connection.sendall(b"hello\\n")
        return connection.recv(20) == b"hello\\n"
    except OSError:
        return False
fresh = {name: answers(each) for name, each in sockets.items()}
time.sleep(30)
print(json.dumps([fresh, {name: answers(each) for name, each in sockets.items()}]))
"""


@pytest.fixture
def node(cluster: Machines) -> Iterator[str]:
    """The manager, with two services that return what they get, and a container with short keepalives."""
    lines = [
        "docker network create --driver overlay --attachable idle",
        f"docker service create --name vip --stop-grace-period 1s {ECHO}",
        f"docker service create --name dnsrr --stop-grace-period 1s --endpoint-mode dnsrr {ECHO}",
        f"docker run --detach --name client --network idle {KEEPALIVES} meshwork-lab:1",
    ]
    cluster.shell(cluster.manager, " && ".join(lines), timeout=240)
    yield cluster.manager
    cluster.shell(cluster.manager, "docker rm --force client; docker service rm vip dnsrr")
    remove = "docker network rm idle >/dev/null; docker network ls --quiet --filter name=idle"
    eventually(lambda: cluster.shell(cluster.manager, remove, check=False), lambda text: not text, 60, "the network is removed")


def test_keepalives_and_dnsrr_keep_an_idle_connection(machines: Machines, node: str) -> None:
    for service in ("vip", "dnsrr"):
        eventually(lambda name=service: machines.tasks(name), bool, 120, f"{service} runs")
    (vip,), (task,) = (machines.lookup(node, "client", name) - {"127.0.0.11"} for name in ("vip", "dnsrr"))
    balancer = f"nsenter --net=/var/run/docker/netns/lb_{machines.inspect('network', 'idle')['Id'][:9]} ipvsadm"
    assert machines.shell(node, f"{balancer} --list --timeout").split()[-3] == "900"
    machines.shell(node, f"{balancer} --set 15 0 0")

    inside = f"nsenter --net={machines.inspect('container', 'client')['NetworkSettings']['SandboxKey']}"
    addresses = json.dumps({"idle": vip, "keepalive": vip, "dnsrr": task})
    fresh, later = json.loads(machines.shell(node, f"{inside} python3 - '{addresses}'", stdin=CLIENT, timeout=120))
    assert fresh == {"idle": True, "keepalive": True, "dnsrr": True}
    assert later == {"idle": False, "keepalive": True, "dnsrr": True}
