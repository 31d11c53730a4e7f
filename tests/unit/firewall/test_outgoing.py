# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each outgoing port opens only where the swarm uses it. The rules are real, in a network namespace of the test."""

import contextlib
import socket
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall import read_blocked
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply import FirewallWork
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.backends import firewalld_outgoing
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.blocked import routed_part
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.rules.peers import Uses, uses

from .guard_service.test_guard import apply, planned, repaired
from .guard_service.test_guard_kernel import node, pytestmark, shell
from .test_blocked_interfaces import IN_TUNNEL, ONLY_IN_TUNNEL, TAILSCALE
from .test_blocked_kernel import EGRESS_POLICY, NO_OUTPUT, OUTPUT_CHAIN, PEER, can_send, each_backend
from .test_limits import deploy, limit

__all__ = ["node", "pytestmark"]

WORKER = "10.9.0.13"
TUNNEL = "ip link add wg0 up type bridge; ip address add 10.8.0.11/24 dev wg0"
USES = {"nodes": ["10.9.0.11", PEER, WORKER], "managers": [PEER], "data_path": ["10.8.0.11", IN_TUNNEL]}
KNOWN = {"_site": {"uses": USES}}
each_caller = pytest.mark.parametrize("known", [KNOWN, {}], ids=["role", "module"])


@pytest.fixture(autouse=True)
def network(node: Any, options: dict[str, Any]) -> None:
    shell(f"ip link add eth0 up type bridge; ip address add 10.9.0.11/24 dev eth0; ip route add default via 10.9.0.1; {TUNNEL}")
    options.update(role="worker", encrypted=False, peers=[*USES["nodes"], *USES["data_path"]])


def can_connect(address: str) -> bool:
    """A UDP socket reports a dropped packet, and a TCP socket does not. So a later chain counts the packets that have passed."""
    shell("nft 'add table inet seen; add chain inet seen out { type filter hook postrouting priority 0; }; flush chain inet seen out'")
    shell("nft add rule inet seen out tcp dport 2377 counter")
    with socket.socket() as client:
        client.setblocking(False)
        client.connect_ex((address, 2377))
    return "packets 0 " not in shell("nft list table inet seen")


def store_as_1_9_0(node: Any, options: dict[str, Any]) -> None:
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(read_blocked.Output, "plan", lambda _self, _desired: read_blocked.Outgoing(None))
        apply(node, options, opens_output=True)


@each_backend
def test_each_port_opens_on_its_own_network(node: Any, options: dict[str, Any], backend: str) -> None:
    options.update(KNOWN, backend=backend)
    shell(NO_OUTPUT[backend])
    work = FirewallWork(options, node)
    assert [text for _action, text in work.summary(work.plan(work.read()))][1:] == [
        f"allow outgoing 4789/udp to {IN_TUNNEL} on wg0",
        f"allow outgoing 2377/tcp, 7946/tcp and 7946/udp to {PEER} and {WORKER} on eth0",
    ]
    apply(node, options)
    assert can_send(IN_TUNNEL, 4789) and can_send(PEER) and can_connect(PEER)
    assert not can_send(PEER, 4789) and not can_send(IN_TUNNEL) and not can_connect(IN_TUNNEL)
    assert can_connect(WORKER), "`docker node promote` needs no run"
    again = planned(node, options)
    assert (again.steps, again.warnings) == ((), ())


@each_backend
@each_caller
def test_a_run_without_the_tunnel_opens_no_detour(node: Any, options: dict[str, Any], backend: str, known: Any) -> None:
    options.update(known, backend=backend)
    shell(NO_OUTPUT[backend])
    apply(node, options)
    shell("ip link delete wg0")
    assert not can_send(IN_TUNNEL, 4789)
    assert "only on an interface that is missing" in str(planned(node, options).warnings)
    apply(node, options)
    assert not can_send(IN_TUNNEL, 4789)
    shell(TUNNEL)
    assert can_send(IN_TUNNEL, 4789)


@each_backend
@each_caller
def test_a_first_run_before_the_tunnel_opens_no_detour(node: Any, options: dict[str, Any], backend: str, known: Any) -> None:
    shell(f"ip link delete wg0; {ONLY_IN_TUNNEL[backend]}")
    apply(node, options, backend=backend, **known)
    assert not can_send(IN_TUNNEL, 4789)


@each_backend
@each_caller
def test_the_next_run_narrows_the_rules_of_1_9_0(node: Any, options: dict[str, Any], backend: str, known: Any) -> None:
    options.update(known, backend=backend)
    shell(ONLY_IN_TUNNEL[backend])
    store_as_1_9_0(node, options)
    released = yaml.safe_load((Path(__file__).parents[1] / "released/outgoing_rules.yml").read_text())[backend]["files"]
    gossip = [entry.text for entry in planned(node, options).before.runtime[4].outgoing if entry.subject == "7946/udp to peers"]
    assert gossip[0] in "".join(released.values())
    assert deploy(node, limit(9000, "peers")).problems == ()
    assert can_send(PEER, 4789), "a deploy only adds limits"

    apply(node, options)

    assert can_send(IN_TUNNEL, 4789) and not can_send(PEER, 4789)
    assert planned(node, options).steps == ()
    shell(f"ip link delete wg0; nft flush ruleset; {ONLY_IN_TUNNEL[backend]}")
    repaired(node)
    assert not can_send(IN_TUNNEL, 4789), "the stored rules are narrow, too"


@each_backend
def test_the_stored_rules_of_1_10_0_stay_narrow_without_their_tunnel(node: Any, options: dict[str, Any], backend: str) -> None:
    node.files.update(yaml.safe_load((Path(__file__).parents[1] / "released/version_1_10_0.yml").read_text())["outgoing"][backend])
    shell(f"ip link delete wg0; {NO_OUTPUT[backend]}")
    apply(node, options, backend=backend, **KNOWN)
    assert can_send(PEER) and not can_send(IN_TUNNEL, 4789)
    shell(TUNNEL)
    assert can_send(IN_TUNNEL, 4789) and not can_send(PEER, 4789)


@each_backend
def test_a_new_manager_opens_and_a_worker_stays_closed(node: Any, options: dict[str, Any], backend: str) -> None:
    only_manager = {
        "iptables": f"iptables -A OUTPUT ! -d {PEER} -p tcp --dport 2377 -j DROP; iptables -A OUTPUT -p udp -j DROP",
        "nftables": f"{OUTPUT_CHAIN}; nft 'add rule inet own output ip daddr != {PEER} tcp dport 2377 drop; "
        "add rule inet own output meta l4proto udp drop'",
    }
    shell(only_manager[backend])
    apply(node, options, backend=backend, **KNOWN)
    assert can_send(WORKER) and not can_connect(WORKER)
    apply(node, options, backend=backend, _site={"uses": {**USES, "managers": [PEER, WORKER]}})
    assert can_connect(WORKER)


def test_the_module_asks_its_engine_which_way_is_in_use(node: Any, options: dict[str, Any], monkeypatch: Any) -> None:
    """The host admits all on eth0, and the data path on wg0 depends on our rule."""
    info = {"Swarm": {"LocalNodeState": "active", "NodeID": "w", "NodeAddr": "10.9.0.11"}}
    monkeypatch.setattr(read_blocked, "local_engine", lambda: contextlib.nullcontext(SimpleNamespace(get=lambda _path: info)))
    monkeypatch.setattr(read_blocked, "joined_with", lambda _info: {"DataPathAddr": "10.8.0.11"})
    has = node.has
    node.has = lambda program: program == "dockerd" or has(program)
    shell("iptables -P OUTPUT DROP; iptables -A OUTPUT -o eth0 -j ACCEPT")
    apply(node, options)
    assert can_send(IN_TUNNEL, 4789) and not can_send(IN_TUNNEL, 7946)


@pytest.mark.parametrize("own", ["10.7.0.11", "198.51.100.11"], ids=["on lo", "behind NAT"])
def test_an_address_that_is_not_on_the_uplink_survives_a_new_one(node: Any, options: dict[str, Any], own: str) -> None:
    source = "src 10.7.0.11" if own == "10.7.0.11" else ""
    shell(f"ip address add 10.7.0.11 dev lo; ip route add 10.7.0.12 via 10.9.0.1 {source}; iptables -P OUTPUT DROP")
    addresses = [own, "10.7.0.12"]
    apply(node, options, peers=addresses, _site={"uses": {"nodes": addresses, "data_path": addresses}})
    shell(f"ip route replace 10.7.0.12 via 10.8.0.1 {source}")
    assert can_send("10.7.0.12") and can_send("10.7.0.12", 4789)


def test_a_renamed_interface_and_a_new_peer_get_their_rules(node: Any, options: dict[str, Any]) -> None:
    shell(NO_OUTPUT["iptables"])
    apply(node, options, **KNOWN)
    shell("ip link set eth0 down; ip link set eth0 name ens5 up")
    apply(node, options, peers=[*options["peers"], "10.9.0.14"], **KNOWN)
    assert can_send(PEER) and can_send("10.9.0.14")


def test_firewalld_gets_no_rule_for_a_data_path_that_passes(node: Any, options: dict[str, Any]) -> None:
    """Its rule would apply on all interfaces."""
    daemon = node.start_firewalld()
    node.firewalld_backend = "nftables"
    node.files["/etc/firewalld/policies/egress.xml"] = EGRESS_POLICY
    apply(node, options)
    shell("nft 'add table inet firewalld; add chain inet firewalld filter_OUTPUT { type filter hook output priority 10; policy drop; }'")
    shell("nft add rule inet firewalld filter_OUTPUT oifname wg0 accept")
    apply(node, options, **KNOWN)
    rules = str(daemon.policies[firewalld_outgoing.POLICY]["rich rules"])
    assert f'address="{PEER}" port port="7946"' in rules and "4789" not in rules and IN_TUNNEL not in rules


def test_a_tailnet_that_the_host_blocks_still_gets_its_warning(node: Any, options: dict[str, Any]) -> None:
    shell(f"{TAILSCALE}iptables -I ts-input -p tcp --dport 9100 -j DROP")
    with socket.create_server(("", 9100)):
        (warning,) = planned(node, options, published=[limit(9100, "100.64.0.0/10")]).warnings
    assert "blocks 100.64.0.0/10" in warning


@pytest.mark.parametrize(
    ("source", "part"),
    [
        ("100.64.0.0/10", "100.101.0.7/32"),
        ("fd7a:115c::/32", "fd7a:115c:a1e0::/48"),
        ("10.0.0.0/8", "10.0.0.0/8"),
        ("172.16.0.0/12", "172.16.0.0/12"),
        ("192.168.0.0/16", "192.168.0.0/16"),
        ("0.0.0.0/0", "0.0.0.0/0"),
    ],
)
def test_only_a_route_on_another_interface_shows_where_the_clients_are(source: str, part: str) -> None:
    routes = [("0.0.0.0/0", "eth0"), ("10.9.0.0/24", "eth0"), ("172.17.0.0/16", "docker0"), ("192.168.0.0/16", "eth1")]
    routes += [("192.168.7.0/24", "wg0"), ("100.101.0.7/32", "tailscale0"), ("fd7a:115c:a1e0::/48", "tailscale0")]
    assert routed_part(source, routes) == part


def test_the_inventory_and_the_swarm_say_what_each_address_is_for() -> None:
    def host(name: str, address: str, data_path: str | None, **membership: Any) -> dict[str, Any]:
        report = {"membership": membership, "interfaces": {"wg0": ["10.8.0.2"]}} if membership else None
        return {"inventory_hostname": name, "swarm_address": address, "swarm_data_path_addr": data_path, "live_manager_info": report}

    hosts = [
        host("moving", "10.9.0.1:2377", "10.8.0.1", node_addr="10.7.0.1", data_path_addr="10.7.0.1", managers=["10.7.0.1:2377"]),
        host("new", "10.9.0.2", "wg0", state="inactive"),
        host("plain", "10.9.0.3", None, node_addr="10.9.0.3"),
        host("unread", "10.9.0.4", "10.8.0.4"),
    ]
    assert uses(hosts, ["new"]) == Uses(
        nodes=["10.7.0.1", "10.9.0.1", "10.9.0.2", "10.9.0.3"],
        managers=["10.7.0.1", "10.9.0.2"],
        data_path=["10.7.0.1", "10.8.0.1", "10.8.0.2", "10.9.0.3"],
    )


@each_backend
@each_caller
def test_a_run_while_the_tunnel_is_down_opens_no_detour(node: Any, options: dict[str, Any], backend: str, known: Any) -> None:
    options.update(known, backend=backend)
    shell(NO_OUTPUT[backend])
    apply(node, options)
    shell("ip link set wg0 down")
    assert "only on an interface that is missing" in str(planned(node, options).warnings)
    apply(node, options)
    assert not can_send(IN_TUNNEL, 4789)
    shell("ip link set wg0 up")
    assert can_send(IN_TUNNEL, 4789)
