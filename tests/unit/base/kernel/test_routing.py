# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Routes, rules and paths in a network namespace of the test, compared with what `ip` shows."""

import json
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest

SETUP = """
link add eth0 type veth peer name wg0
address add 192.0.2.1/24 dev eth0
address add 10.0.0.1/32 dev wg0
address add fd00::1/64 dev wg0 nodad
link set eth0 up
link set wg0 mtu 1420 up
route add 10.0.0.2/32 dev wg0
route add 10.0.0.3/32 dev wg0 mtu 1300
route add 10.8.0.0/16 nexthop via 192.0.2.8 nexthop via 192.0.2.9
route add 10.7.0.0/16 via 192.0.2.7
route add blackhole 10.9.0.0/16
route add 100.64.0.2/32 dev wg0 table 51820
route add 198.51.100.0/24 dev wg0 table 7
rule add not fwmark 0xca6c lookup 51820 priority 100
rule add lookup main suppress_prefixlength 0 priority 99
rule add from 192.0.2.0/24 to 203.0.113.9 fwmark 8/0xff iif eth0 prohibit priority 98
"""
READ = """
import json, subprocess, sys
subprocess.run(["ip", "-batch", "-"], check=True)
from module_utils._base.kernel import host_network, routes, routing
found = {"routes": host_network.routes(), "gateways": host_network.gateways(), "paths": routes.paths(sys.argv[1:])}
found["imports pyroute2"] = "pyroute2" in sys.modules
found["rules"] = [rule[:3] for rule in routing.rules()]
found["ip rule"] = subprocess.check_output(["ip", "rule"], text=True)
for route in ("10.5.0.0/16 via inet6 fe80::5 dev eth0", "10.6.0.0/16 via 203.0.113.1 dev eth0 onlink metric 7 advmss 1200"):
    subprocess.run(["ip", "route", "add", *route.split()], check=True)
found["described"] = routing.described_routes()
for address in ("10.0.0.3", "100.64.0.2", "10.7.0.5", "10.5.0.5", "10.6.0.5"):
    routing.set_source(address, "192.0.2.1")
    found[address] = subprocess.check_output(["ip", "route", "show", "table", "all", address], text=True)
print(json.dumps(found))
"""
ADDRESSES = ("10.0.0.2", "10.0.0.3", "100.64.0.2", "192.0.2.7", "fd00::2", "198.51.100.1", "10.8.0.1", "10.9.0.1", "node1")


@pytest.fixture(scope="module")
def read() -> Any:
    namespace = ["unshare", "--map-root-user", "--net"]
    if subprocess.run([*namespace, "ip", "link", "add", "type", "veth"], capture_output=True, check=False).returncode:
        pytest.skip("this user cannot create a network namespace with a veth pair")
    command, plugins = [*namespace, sys.executable, "-c", READ, *ADDRESSES], Path(__file__).parents[4] / "plugins"
    return json.loads(subprocess.run(command, input=SETUP, cwd=plugins, stdout=subprocess.PIPE, text=True, check=True, timeout=60).stdout)


def test_routes_are_those_of_the_tables_that_rules_look_up(read: Any) -> None:
    tunnel = [["10.0.0.2/32", "wg0"], ["10.0.0.3/32", "wg0"]]
    card = [["10.7.0.0/16", "eth0"], ["10.8.0.0/16", "eth0"], ["192.0.2.0/24", "eth0"]]
    assert read["routes"] == [*tunnel, *card, ["fd00::/64", "wg0"], ["100.64.0.2/32", "wg0"]]


def test_gateways_are_the_first_hops_of_the_main_table(read: Any) -> None:
    direct = dict.fromkeys(("10.0.0.2/32", "10.0.0.3/32", "192.0.2.0/24"), "")
    assert read["gateways"] == {**direct, "10.7.0.0/16": "192.0.2.7", "10.8.0.0/16": "192.0.2.8"}


def test_what_each_run_reads_needs_no_pyroute2(read: Any) -> None:
    assert not read["imports pyroute2"]


@pytest.mark.parametrize(
    ("address", "route"),
    [
        ("10.0.0.3", "dev wg0 proto static src 192.0.2.1 mtu 1300"),
        ("100.64.0.2", "dev wg0 table 51820 proto static src 192.0.2.1"),
        ("10.7.0.5", "via 192.0.2.7 dev eth0 proto static src 192.0.2.1"),
        ("10.5.0.5", "via inet6 fe80::5 dev eth0 proto static src 192.0.2.1"),
        ("10.6.0.5", "via 203.0.113.1 dev eth0 proto static src 192.0.2.1 onlink"),
    ],
)
def test_a_new_source_address_keeps_the_way(read: Any, address: str, route: str) -> None:
    assert read[address].split() == [address, *route.split()]


def test_rules_are_as_ip_shows_them(read: Any) -> None:
    assert [f"{priority}: {text}" for priority, _table, text in read["rules"]] == [
        " ".join(line.split()) for line in read["ip rule"].splitlines()
    ]


def test_the_kernel_chooses_the_path_to_each_address(read: Any) -> None:
    assert read["paths"] == {
        "10.0.0.2": ["wg0", 1420, "main", "veth"],
        "10.0.0.3": ["wg0", 1300, "main", "veth"],
        "100.64.0.2": ["wg0", 1420, "51820", "veth"],
        "192.0.2.7": ["eth0", 1500, "main", "veth"],
        "10.8.0.1": ["eth0", 1500, "main", "veth"],
        "fd00::2": ["wg0", 1420, "main", "veth"],
    }


def test_routes_of_all_tables_and_types_are_described(read: Any) -> None:
    assert sorted(read["described"]) == [
        "10.0.0.2/32 dev wg0",
        "10.0.0.3/32 dev wg0 mtu 1300",
        "10.5.0.0/16 via fe80::5 dev eth0",
        "10.6.0.0/16 via 203.0.113.1 dev eth0 metric 7 advmss 1200",
        "10.7.0.0/16 via 192.0.2.7 dev eth0",
        "10.8.0.0/16 via 192.0.2.8 and 192.0.2.9",
        "100.64.0.2/32 dev wg0 table 51820",
        "192.0.2.0/24 dev eth0 src 192.0.2.1",
        "198.51.100.0/24 dev wg0 table 7",
        "blackhole 10.9.0.0/16",
    ]
