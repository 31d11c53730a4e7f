# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The network configuration of a host as facts that are equal on equal hosts: without its own addresses, counters and containers."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from ..._base.core.commands import Command
from ..._base.core.docker_names import PROXY
from ..._base.core.errors import CommandFailed
from ..._base.kernel import routing
from ..._base.kernel.namespaces import in_namespace
from ..._base.system.host import Host
from ..._cluster.membership.ports import IPSEC_MARK
from ..._firewall.backends.read_nftables_listing import HANDLES, list_ruleset
from ..._firewall.ruleset.docker_rules import PREFIX, USER_CHAIN
from ..._firewall.ruleset.iptables import SavedChain, split_tables
from ..._firewall.ruleset.nftables import split_listing
from .cluster import GWBRIDGE, addresses_of
from .namespaces import balancer_of
from .read_host import text_of

Shown = dict[str, Any]
Facts = Iterator[tuple[str, str]]
"""Names with their values. The value is "" if the name says everything, as for a rule."""
OWN = "OWN-ADDRESS"
SYSCTLS = Path("/proc/sys")
OF_CONTAINERS = re.compile(r"\b(?:veth\w+|br-[0-9a-f]{12}|vx-[\w-]+|docker0)\b")
_OF_DOCKER = re.compile(r"--bytecode|--u32|meshwork|--dport 2377 .*-j ACCEPT|-s (\S+) -d \1 .*-j MASQUERADE")
"""Rules that depend on the tasks and the role of a node. The checks follow packets through them."""
_OF_ONE_CONTAINER = re.compile(r"-A PREROUTING -d \S+/(?:32|128) ! -i (?:docker_gwbridge|lo -p \w+ -m \w+ --dport \d+) -j DROP")
"""Since Engine 28, the table raw has such a rule for each container, and for each port on 127.0.0.1."""
_OF_MESH = re.compile(r"-j MARK |--ipvs -j SNAT |-j DOCKER_")
_VARYING = re.compile(r"_key$|secret|_count$|/base_reachable_time$|/retrans_time$")
"""Keys, counters, and old names of other parameters."""
_SHOWN = re.compile(r"ip6? (?:filter|nat|mangle|raw|security) (?:[A-Z]|ufw)|.*(?:meshwork|docker-)")
"""The chains that iptables shows, and those of Docker and of the playbook site."""
_OF_IPTABLES = re.compile(r"\[(\d+):\d+\] (-A .* -j (?:DROP|REJECT)\b.*)")
_POLICY = re.compile(r":(\S+) DROP \[(\d+):\d+\]")
_COUNTER = re.compile(r"counter packets (\d+) bytes \d+ (?=.*\b(?:drop|reject)\b)")


def lines(host: Host, *command: str) -> list[str]:
    """Return the output of a program. Empty if it is missing or fails."""
    try:
        return host.output(Command(command)).splitlines()
    except CommandFailed:
        return []


def _cards(evidence: Shown) -> Shown:
    return {name: link for name, link in evidence["kernel"]["links"].items() if not OF_CONTAINERS.match(name)}


def _general(text: str, evidence: Shown) -> str:
    """Return a text without the first address of each interface."""
    own = {address for name, link in _cards(evidence).items() if name not in ("lo", GWBRIDGE) for address in addresses_of(link)[:1]}
    return re.sub(r"\d+\.\d+\.\d+\.\d+", lambda found: OWN if found[0] in own else found[0], text)


def rules(host: Host, evidence: Shown) -> Facts:
    """Yield the rules and policies of all tables of iptables and nftables, and the policies of IPsec that are not Docker's."""
    for rule in (*_iptables(host), *_nftables(host), *_of_mesh(host, evidence)):
        if not OF_CONTAINERS.search(rule):
            yield f"rule `{_general(rule, evidence)}`", ""
    for policy in lines(host, "ip", "-o", "xfrm", "policy"):
        if f"mark {IPSEC_MARK:#x}" not in policy and "socket" not in policy:
            yield "IPsec policy `{}`".format(_general(" ".join(policy.replace("\\", " ").split()), evidence)), ""


def _iptables_programs(host: Host) -> list[str]:
    if not host.has("iptables-nft-save"):
        return ["iptables", "ip6tables"]
    # iptables-legacy-save would load its kernel modules
    legacy = [f"{name}tables-legacy" for name in ("ip", "ip6") if text_of(f"/proc/net/{name}_tables_names")]
    return [*legacy, "iptables-nft", "ip6tables-nft"]


def _of_mesh(host: Host, evidence: Shown) -> list[str]:
    """Return the rules in the ingress sandbox, without those that Docker writes there."""
    names = [balancer_of(network) for network in evidence["networks"].values() if network["ingress"]]
    if not names or names[0] not in evidence["namespaces"]:
        return []
    with in_namespace(names[0]):
        return [f"{rule} in the ingress sandbox" for rule in _iptables(host) if not _OF_MESH.search(rule)]


def _iptables(host: Host) -> Iterator[str]:
    for program in _iptables_programs(host):
        for table, chains in split_tables("\n".join(lines(host, f"{program}-save"))).items():
            for name, chain in chains.items():
                yield from (f"{program} -t {table} {line}" for line in _own_lines(table, name, chain))


def _own_lines(table: str, name: str, chain: SavedChain) -> Iterator[str]:
    if chain.policy == "DROP":
        yield f"-P {name} DROP"
    if name.startswith(PREFIX) and name != USER_CHAIN:
        return
    for line in chain.lines:
        of_one_container = table == "raw" and _OF_ONE_CONTAINER.fullmatch(line)
        if not of_one_container and not _OF_DOCKER.search(line):
            yield line


def _nftables_listing(host: Host) -> str:
    try:
        return list_ruleset(host, HANDLES)
    except CommandFailed:
        return ""


def _nftables(host: Host) -> Iterator[str]:
    for table, chain, _handle, text in split_listing(_nftables_listing(host)):
        if not text.endswith("policy accept;") and not _SHOWN.match(f"{table} {chain}"):
            yield f"nft {table} {chain}: {text}"


def read_drops(host: Host) -> Counter[str]:
    """Return how many packets each rule and policy has dropped. What rises while the nodes test each other can be on their path."""
    drops: Counter[str] = Counter()
    for program in _iptables_programs(host):
        table = ""
        for line in lines(host, f"{program}-save", "-c"):
            table = line[1:] if line.startswith("*") else table
            if rule := _OF_IPTABLES.fullmatch(line):
                drops[f"{program} -t {table} {rule[2]}"] += int(rule[1])
            elif policy := _POLICY.fullmatch(line):
                drops[f"{program} -t {table} -P {policy[1]} DROP"] += int(policy[2])
    # split_listing removes the counters
    for table, chain, _handle, text in split_listing(_COUNTER.sub(r"<\1> ", _nftables_listing(host))):
        count = re.search(r"<(\d+)> ", text)
        if count and not _SHOWN.match(f"{table} {chain}"):
            drops[f"nft {table} {chain}: {text.replace(count[0], '')}"] += int(count[1])
    return drops


def routes(host: Host, evidence: Shown) -> Facts:
    """Yield the routes of all tables, the rules that select a table, and permanent neighbors."""
    for rule in evidence["kernel"]["rules"]:
        yield f"routing rule `{_general(rule, evidence)}`", ""
    yield from ((f"route `{_general(route, evidence)}`", "") for route in routing.described_routes() if not OF_CONTAINERS.search(route))
    yield from ((f"neighbor `{line.strip()}`", "") for line in lines(host, "ip", "neighbor", "show", "nud", "permanent"))


def interfaces(host: Host, evidence: Shown) -> Facts:
    """Yield the state, addresses, queues, filters and offloads of each interface."""
    shown = {line.split()[1].rstrip(":").partition("@")[0]: line for line in lines(host, "ip", "-o", "link", "show")}
    queues = [re.sub(r" [0-9a-f]+:(?= )| refcnt [0-9]+| seed [0-9]+", "", line).strip() for line in lines(host, "tc", "qdisc", "show")]
    for name, link in _cards(evidence).items():
        yield f"interface {name}", f"{'up' if link['up'] and link['carrier'] else 'down'} with MTU {link['mtu']}"
        # a floating address is on one host by nature
        fixed = [address for address in link["addresses"] if ":" not in address and address.partition("/")[0] not in evidence["floating"]]
        yield f"the address list of {name}", _general(", ".join(fixed), evidence) or "empty"
        yield from ((f"{word} on {name}", "") for word in re.findall(r"\b(?:NOARP|xdp\w*)\b", shown.get(name, "")))
        yield from ((f"`{queue}`", "") for queue in queues if f" dev {name} " in queue)
        sides = ("ingress", "egress") if name in evidence["kernel"]["shaped"] else ()
        for side in sides:
            found = " ".join(" ".join(lines(host, "tc", "filter", "show", "dev", name, side)).split())
            if found:
                yield f"tc {side} on {name}: `{found}`", ""
        offloads = () if name in ("lo", GWBRIDGE) or not link["up"] else lines(host, "ethtool", "-k", name)
        for feature, value in re.findall(r"^\s*([\w-]+): (on|off)", "\n".join(offloads), re.M):
            yield f"offload {feature} of {name}", value


def sysctls(*patterns: str) -> Facts:
    """Yield the kernel parameters whose files match."""
    for pattern in patterns:
        for file in sorted(SYSCTLS.glob(pattern)):
            if _VARYING.search(str(file)):
                continue
            value = " ".join(text_of(file).split())
            if value:
                yield str(file.relative_to(SYSCTLS)).replace("/", "."), value


def parameters(_host: Host, evidence: Shown) -> Facts:
    """Return the kernel parameters of the network, without those of the interfaces of containers."""
    names = ("all", "default", *_cards(evidence))
    own = (f"net/ipv4/{kind}/{name}/*" for name in names for kind in ("conf", "neigh"))
    return sysctls("net/ipv4/*", *own, "net/core/*", "net/bridge/*", "net/netfilter/*", "net/ipv4/vs/*", "net/ipv6/conf/all/disable_ipv6")


def listeners(host: Host, evidence: Shown) -> Facts:
    """Yield the programs that listen on the ports of the swarm and on published ports. Only managers listen on 2377."""
    published = {port.partition("/")[0] for port in evidence["firewall"].get("published") or ()}
    ports = {"2377", "7946", str(evidence["membership"].get("data_path_port") or 4789), *published}
    for words in map(str.split, host.output(Command(("ss", "-Hlntup"))).splitlines()):
        port, program = words[4].rpartition(":")[2], "".join(re.findall(r'"([^"]+)"', " ".join(words[6:]))[:1]) or "the kernel"
        if port in ports and program != PROXY and (port, program) != ("2377", "dockerd"):
            yield f"a socket of {program} on {_general(words[4], evidence)}/{words[0]}", ""
