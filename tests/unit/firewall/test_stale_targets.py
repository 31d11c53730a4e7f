# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A restored rule of Docker that leads to the address of an earlier task."""

from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.read_stale_targets import read_misdirected

RULE = "*nat\n-A DOCKER ! -i docker_gwbridge -p tcp -m tcp --dport 9100 -j DNAT --to-destination 172.18.0.{}:8080\n"
OLD, NEW = RULE.format(4), RULE.format(6)
FOR_ONE_CLIENT = OLD.replace("DOCKER", "DOCKER -s 192.0.2.7/32")
SUBNET = "*nat\n-A POSTROUTING -s 172.18.0.0/16 ! -o docker_gwbridge -j MASQUERADE\n"
IN_MESH, OLD_IN_MESH = (SUBNET + rule.replace(" ! -i docker_gwbridge", "") for rule in (NEW, OLD))
ELSEWHERE = OLD_IN_MESH.replace("172.18.0.4", "192.0.2.4")
PROXY = "812 /usr/bin/docker-proxy -proto tcp -host-ip 0.0.0.0 -host-port 9100 -container-ip 172.18.0.6 -container-port 8080\n"


@pytest.mark.parametrize(
    ("before", "proxies", "after", "stale", "is_lost"),
    [
        (OLD, PROXY, OLD, [], True),
        (OLD + NEW, PROXY, OLD + NEW, ["172.18.0.4"], False),
        (NEW, PROXY, NEW, [], False),
        (OLD, PROXY, NEW, [], False),
        (OLD, "", OLD, [], False),
        (FOR_ONE_CLIENT + NEW, PROXY, FOR_ONE_CLIENT + NEW, [], False),
        (OLD_IN_MESH, PROXY, OLD_IN_MESH, [], True),
        (OLD_IN_MESH + IN_MESH, PROXY, OLD_IN_MESH + IN_MESH, ["172.18.0.4"], False),
        (OLD + IN_MESH, PROXY, OLD + IN_MESH, ["172.18.0.4"], False),
        (IN_MESH, PROXY, IN_MESH, [], False),
        (ELSEWHERE, PROXY, ELSEWHERE, [], False),
    ],
    ids=[
        "restored",
        "in front of the new rule",
        "current",
        "replaced meanwhile",
        "without a proxy",
        "of an administrator",
        "restored in the mesh of 29.10",
        "in front of the mesh",
        "host mode in front of the mesh",
        "current in the mesh",
        "to another host",
    ],
)
def test_a_rule_must_lead_to_the_container_of_its_proxy(before, proxies, after, stale, is_lost):
    host = SimpleNamespace(has=lambda _program: True, run=lambda _command: SimpleNamespace(output=proxies), output=lambda _command: after)
    found = read_misdirected(host, before)
    assert [each.rule.to.address for each in found.stale] == stale
    assert found.lost == ({(9100, "tcp")} if is_lost else set())
