# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options of the module, and the errors that do not depend on the host."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import InvalidOption
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.rules.model import OPTIONS, Published, parse_firewall, parse_peers
from hypothesis import given
from hypothesis import strategies as st


def subjects(options: dict[str, Any]) -> list[str]:
    return [rule.subject for rule in parse_firewall(options).rules]


def test_port_2377_is_open_on_managers_only(options: dict[str, Any]) -> None:
    options["encrypted"] = False
    assert subjects(options) == ["2377/tcp", "7946/tcp", "7946/udp", "4789/udp"]
    assert subjects({**options, "role": "worker"}) == ["7946/tcp", "7946/udp", "4789/udp"]


def test_encrypted_networks_need_esp_and_decrypted_vxlan(options: dict[str, Any]) -> None:
    assert subjects({**options, "role": "worker", "data_path_port": 4790}) == [
        "7946/tcp",
        "7946/udp",
        "ESP",
        "4790/udp inside IPsec",
        "4790/udp",
    ]


def test_port_2377_is_also_blocked_on_workers(options: dict[str, Any]) -> None:
    worker = parse_firewall({**options, "role": "worker"})
    assert set(worker.restricted) == {("tcp", 2377), ("tcp", 7946), ("udp", 7946), ("udp", 4789)}
    assert parse_firewall({**options, "block_others": False}).restricted == ()


def test_published_ports_and_their_sources_are_sorted(options: dict[str, Any]) -> None:
    options["published"] = [
        {"port": 8443, "protocol": "udp", "sources": ["peers", "fd00:9::/64"]},
        {"port": 8080, "protocol": "tcp", "sources": ["192.0.2.7/32", "10.0.0.0/8", "192.0.2.7", "0.0.0.0/0"]},
    ]
    assert parse_firewall(options).published == (
        Published("tcp", 8080, {4: ("0.0.0.0/0", "10.0.0.0/8", "192.0.2.7"), 6: ()}),
        Published("udp", 8443, {4: (), 6: ("fd00:9::/64",)}, peers=True),
    )


def test_absent_needs_no_other_option() -> None:
    spec = {name: row.get("default") for name, row in OPTIONS.items()}
    assert parse_firewall({**spec, "state": "absent"}).rules == ()


SOURCE = "published[0].sources[0]"
HOST_ADDRESS = "Use the address from which the host connects to the other hosts."
DATA_PATH_PORT = "Use a port from 1024 to 49151, as for `docker swarm init --data-path-port`."


def web(port: int, *sources: str) -> dict[str, Any]:
    return {"port": port, "protocol": "tcp", "sources": list(sources)}


@pytest.mark.parametrize(
    ("changed", "message"),
    [
        (
            {"published": [web(8080, "10.0.0.1/8")]},
            f"{SOURCE}: '10.0.0.1/8' is not valid. Use an address, a subnet such as 10.0.0.0/24, "
            'or "peers" for all hosts of the cluster. 10.0.0.1/8 has host bits set.',
        ),
        (
            {"published": [web(80), web(80, "peers")]},
            "published[1].port: '80/tcp' is not valid. Use each port only once. List all its sources in one entry.",
        ),
        ({"published": [web(0)]}, "published[0].port: 0 is not valid. Use a port from 1 to 65535, or a range such as 8000-8009."),
        ({"peers": []}, "peers: [] is not valid. Use the addresses of all hosts of the cluster."),
        (
            {"peers": ["10.9.0.11", "10.9.0.300"]},
            "peers[1]: '10.9.0.300' is not valid. Use one IPv4 or IPv6 address. Firewalls do not resolve host names.",
        ),
        ({"peers": ["node1"]}, "peers[0]: 'node1' is not valid. Use one IPv4 or IPv6 address. Firewalls do not resolve host names."),
        (
            {"peers": ["10.9.0.0/24"]},
            "peers[0]: '10.9.0.0/24' is not valid. Use one IPv4 or IPv6 address. List each host with its own address.",
        ),
        ({"peers": ["127.0.0.1"]}, f"peers[0]: '127.0.0.1' is not valid. {HOST_ADDRESS}"),
        ({"peers": ["0.0.0.0"]}, f"peers[0]: '0.0.0.0' is not valid. {HOST_ADDRESS}"),
        ({"peers": ["fe80::1%eth0"]}, f"peers[0]: 'fe80::1%eth0' is not valid. {HOST_ADDRESS}"),
        ({"data_path_port": 1023}, f"data_path_port: 1023 is not valid. {DATA_PATH_PORT}"),
        ({"data_path_port": 49152}, f"data_path_port: 49152 is not valid. {DATA_PATH_PORT}"),
        ({"data_path_port": 7946}, "data_path_port: 7946 is not valid. Use a port other than 7946, which the nodes use to communicate."),
        ({"confirm_within": -1}, "confirm_within: -1 is not valid. Use a number of seconds, or 0 to turn the rollback off."),
        ({"role": None}, "role: null is not valid. Use manager or worker."),
    ],
)
def test_an_invalid_option_has_a_message_with_a_fix(options: dict[str, Any], changed: dict[str, Any], message: str) -> None:
    with pytest.raises(InvalidOption) as raised:
        parse_firewall({**options, **changed})
    assert str(raised.value) == message


@given(st.lists(st.ip_addresses().filter(lambda a: not (a.is_loopback or a.is_multicast or a.is_unspecified)), min_size=1))
def test_peers_are_sorted_and_unique(addresses: list[Any]) -> None:
    peers = parse_peers([address.exploded for address in addresses])
    assert parse_peers([str(address) for address in reversed(addresses)] * 2) == peers
    assert {*peers[4], *peers[6]} == {str(address) for address in addresses}
    assert parse_peers([*peers[6], *peers[4]]) == peers
