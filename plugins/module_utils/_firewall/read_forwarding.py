# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads whether this host suits Docker's firewall backend nftables: its rules for forwarded packets, and its program nft."""

from __future__ import annotations

import glob
import re
import socket
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import replace
from pathlib import Path

from .._base.core.bridge_subnets import GWBRIDGE, bridge_interface
from .._base.core.commands import Command
from .._base.core.errors import SwarmError
from .._base.core.table import Document
from .._base.engine.plain import local_engine
from .._base.system.docker_process import docker_pid
from .._base.system.host import Host
from .._hosts.daemon.config_file import Settings
from .._hosts.daemon.firewall_backend import SWITCHES, BackendFacts, sets_policy
from .._hosts.settings.read_features import in_new_namespace
from .backends.apply_iptables import read_rules
from .backends.read_nftables_listing import HANDLES, JSON, list_ruleset
from .forwarding import forwards_in_iptables, judge_forwarding
from .ruleset.iptables import from_iptables
from .ruleset.model import Ruleset
from .ruleset.nftables import from_nft
from .ruleset.nftables_parse import read_ruleset

BOOT_FILES = {
    4: ("/etc/iptables/rules.v4", "/etc/sysconfig/iptables"),
    6: ("/etc/iptables/rules.v6", "/etc/sysconfig/ip6tables"),
}
BOOT_SCRIPTS = ("/etc/rc.local", "/etc/network/interfaces", "/etc/network/if-*up.d/*", "/etc/systemd/system/*.service")
LOCAL_NFT = ("/usr/local/sbin/nft", "/usr/local/bin/nft")
"""docker.service finds these before the program of the distribution."""
PORT, ADDRESS, TASK = 8080, "127.0.0.1", "127.0.0.2"
BALANCER = f"""table ip balancer {{
    map ports {{ typeof meta l4proto . th dport . numgen random mod 65536 : ip daddr; flags interval; counter; }}
    chain output {{ type nat hook output priority -100; dnat to meta l4proto . th dport . numgen random mod 65536 map @ports; }}
}}
add element ip balancer ports {{ tcp . {PORT} . 0-65535 : {TASK} }}
"""
"""A published port, as Docker looks it up in the routing mesh. The code that nft 1.0.6 makes of it does not work on Linux 7.3."""
EGRESS = "table netdev balancer { chain egress { type filter hook egress device lo priority 0; }; }\n"
_SAME_PORT = re.compile(r"Target: (\d+), Publish: \1")
_POLICY = re.compile(r"^[^#\n]*(:|(-P|--policy)\s+)FORWARD\s+DROP", re.MULTILINE)


def try_balancer(host: Host) -> str:
    """Return why a connection through such a rule fails, "" if it works. The test has its own network namespace."""
    nft = next(filter(host.exists, LOCAL_NFT), "nft")

    def connect() -> None:
        host.output(Command(("ip", "link", "set", "lo", "up")))
        host.output(Command((nft, "-f", "-"), BALANCER))
        with socket.create_server((TASK, PORT)):
            socket.create_connection((ADDRESS, PORT), timeout=5).close()

    try:
        in_new_namespace(connect)
    except SwarmError as error:
        return str(error)
    except OSError:
        version = " ".join(host.run(Command((nft, "--version"))).output.split()[:2])
        return f"with {version} and this kernel, its rule does not match a test connection"
    return ""


def lacks_dsr(host: Host, is_requested: bool) -> bool:
    """Return whether a network has the option dsr, and nft or the kernel refuses its hook. Docker then uses NAT. Raises SwarmError."""
    if not (is_requested or any("dsr" in (network.get("Options") or {}) for network in _networks(host, "overlay"))):
        return False
    nft = next(filter(host.exists, LOCAL_NFT), "nft")
    return host.run(Command((nft, "--check", "-f", "-"), EGRESS)).status != 0


def read_forwarding(host: Host, settings: Settings, stored: BackendFacts, needs_ipv6: bool = False) -> BackendFacts:
    """Add the rules and the bridges of the host. With `needs_ipv6`, a later task creates such a bridge. Raises SwarmError."""
    networks = _networks(host, "bridge")
    bridges = {GWBRIDGE, *map(bridge_interface, networks)}
    if not networks:
        bridges.add(str(settings.get("bridge") or "docker0"))
    has_ipv6 = settings.get("ipv6") or any(network.get("EnableIPv6") for network in networks) or SWITCHES[6][0] in (stored.drop_in or "")
    families = {}
    for family in (4, 6) if has_ipv6 or (needs_ipv6 and host.exists(SWITCHES[6][0])) else (4,):
        rules = read_all_rules(host, family)
        # once the table has replaced its policy, and Docker has left iptables, only another program sets one
        is_replaced = stored.filters(family) and not forwards_in_iptables(rules)
        is_stored = is_replaced or not sets_policy(settings) or _is_policy_stored(host, family)
        found = judge_forwarding(rules, family, bridges, is_stored)
        families[family] = replace(found, is_on=all(host.read(switch) == "1\n" for switch in SWITCHES[family]))
    # a stopped Engine does not name its bridges
    others = {path.parent.name for path in Path("/sys/class/net").glob("*/bridge")} - bridges
    return replace(stored, families=families, other_bridges=_named(others), named_bridges=_named(bridges))


def _named(bridges: Iterable[str]) -> list[str]:
    """Leave out the bridges that Docker names after an ID, and names that are not safe in a command."""
    return sorted(name for name in bridges if re.fullmatch(r"\w[\w.-]*", name) and not re.fullmatch("br-[0-9a-f]{12}", name))


def read_same_ports(host: Host) -> list[str]:
    """Return the ports of the routing mesh that equal their target port. The gossip brings them to workers, too. Raises SwarmError."""
    if not docker_pid(host):
        return []
    with local_engine() as engine:
        ingress = [network["Id"] for network in engine.get("/networks") or () if network.get("Ingress")]
        services = engine.get(f"/networks/{ingress[0]}", {"verbose": "true"}).get("Services") if ingress else None
    found = ((name, _SAME_PORT.fullmatch(port)) for name, service in (services or {}).items() for port in service.get("Ports") or ())
    return sorted({f"{same[1]} of service {name}" for name, same in found if same})


def read_all_rules(host: Host, family: int) -> Ruleset:
    """Return the rules of iptables and of nftables. Raises SwarmError."""
    of_nftables = from_nft(read_ruleset(list_ruleset(host, JSON)), list_ruleset(host, HANDLES)) if host.has("nft") else Ruleset()
    return from_iptables(read_rules(host, family)) + of_nftables


def _is_policy_stored(host: Host, family: int) -> bool:
    for path in (path for pattern in (*BOOT_FILES[family], *BOOT_SCRIPTS) for path in glob.glob(pattern)):
        with suppress(SwarmError):
            if _POLICY.search(host.read(path) or ""):
                return True
    return False


def _networks(host: Host, driver: str) -> list[Document]:
    # a connection to its socket would start a stopped Engine
    if not docker_pid(host):
        return []
    with local_engine() as engine:
        return list(engine.get("/networks", {"filters": {"driver": [driver]}}) or ())
