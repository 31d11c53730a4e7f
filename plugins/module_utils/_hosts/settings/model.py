# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The kernel modules, kernel features and kernel parameters that Docker needs for a swarm, each with its reason."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from ..._base.core.errors import InvalidOption, SwarmError
from ..._base.core.values import text
from .sysctl import canonical, dotted

OPTIONS: dict[str, Any] = {
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    "encrypted": {"type": "bool", "default": False},
    "nodes": {"type": "int"},
    "rp_filter": {"type": "int", "choices": [0, 1, 2]},
    "sysctls": {"type": "dict"},
    "interfaces_unmanaged": {"type": "bool"},
    "offload_workaround": {"type": "str", "choices": ["auto", "always", "never"]},
    "prune_days": {"type": "int"},
}

MAX_DAYS = 3650
ENDPOINTS_PER_NODE = 1024
"""A Linux bridge has 1024 ports, so no node has more endpoints on an overlay network (BR_PORT_BITS in net/bridge/br_private.h)."""
DOCKER_NEIGHBORS = 65536
"""The value to which Docker's overlay driver raises gc_thresh3 of IPv4 (moby, libnetwork/drivers/overlay/ostweaks_linux.go)."""

FAULTY_DRIVER = "vmxnet3"
OFFLOADS = ("tx-checksum-ip-generic", "tx-udp_tnl-segmentation", "tx-udp_tnl-csum-segmentation")
"""The offloads of a network card that change packets inside VXLAN, by their names in ethtool (moby/moby#41775)."""
REQUESTED = "requested by the option sysctls"
"""The comment above such a parameter in our file."""


@dataclass(frozen=True)
class Module:
    """A kernel module, and why Docker needs it. Some are only for encrypted networks, or for hosts with IPv6."""

    name: str
    reason: str
    encrypted: bool = False
    ipv6: bool = False


MODULES = (
    Module("bridge", "docker_gwbridge and the bridge of each overlay network"),
    Module("br_netfilter", "iptables rules on bridged packets, which isolate containers on docker_gwbridge"),
    Module("veth", "the interfaces of containers"),
    Module("vxlan", "overlay networks"),
    Module("nf_conntrack", "address translation of published ports"),
    Module("ip_vs", "VIPs of services and the routing mesh"),
    Module("ip_vs_rr", "the scheduler of VIPs"),
    Module("xt_ipvs", "address translation for VIPs"),
    Module("xt_mark", "the firewall marks of IPVS services"),
    Module("esp4", "IPsec between the nodes", encrypted=True),
    Module("esp6", "IPsec between the nodes over IPv6", encrypted=True, ipv6=True),
    Module("xfrm_user", "IPsec policies of Docker", encrypted=True),
    Module("xfrm_algo", "the algorithms of IPsec", encrypted=True),
    Module("xt_policy", "the rule that drops unencrypted packets of encrypted networks", encrypted=True),
    Module("xt_bpf", "the rules that match an encrypted network by its VNI", encrypted=True),
)


@dataclass(frozen=True)
class Feature:
    """A kernel feature that Docker needs. The module tests it in a temporary network namespace.

    Each of `tests` is a list of commands that must all succeed (`IPVS` stands for the creation of an IPVS service). One successful list is
    enough. `option` is the configuration option of the kernel, `impact` what does not work without the feature.
    """

    name: str
    description: str
    option: str
    impact: str
    tests: tuple[tuple[str, ...], ...]
    encrypted: bool = False


@dataclass(frozen=True)
class FeatureError:
    """Why the test of a kernel feature failed. `program` is set if the host does not have this program."""

    message: str
    program: str = ""


IPVS = "ipvs"
# the shortest BPF program, since its content does not matter for the test
BPF = "iptables -w -A OUTPUT -p udp --dport 4789 -m bpf --bytecode '1,6 0 0 1' -j ACCEPT"
U32 = "iptables -w -A OUTPUT -p udp --dport 4789 -m u32 --u32 '0>>22&0x3C@12&0xFFFFFF00=4096' -j ACCEPT"
STATE = (
    "ip xfrm state add src 192.0.2.1 dst 192.0.2.2 proto esp spi 0x1001 reqid 13681891 mode transport"
    " aead 'rfc4106(gcm(aes))' 0x0123456789abcdef0123456789abcdef01234567 64"
)
POLICY = (
    "ip xfrm policy add src 192.0.2.1/32 dst 192.0.2.2/32 proto udp dport 4789 dir out mark 13681891"
    " tmpl src 192.0.2.1 dst 192.0.2.2 proto esp spi 0x1001 reqid 13681891 mode transport"
)
FEATURES = (
    Feature("veth", "pairs of virtual interfaces", "CONFIG_VETH", "no container gets a network", (("ip link add type veth",),)),
    Feature("bridge", "bridges", "CONFIG_BRIDGE", "no container gets a network", (("ip link add type bridge",),)),
    Feature(
        "vxlan",
        "VXLAN interfaces",
        "CONFIG_VXLAN",
        "no task on an overlay network starts (error creating vxlan interface)",
        (("ip link add type vxlan id 4096 dstport 4789 learning proxy l2miss l3miss",),),
    ),
    Feature(
        "ipvs",
        "IPVS services by firewall mark with the scheduler rr",
        "CONFIG_IP_VS and CONFIG_IP_VS_RR",
        "VIPs of services and the routing mesh do not answer",
        ((IPVS,),),
    ),
    Feature(
        "mark",
        "the iptables target MARK",
        "CONFIG_NETFILTER_XT_TARGET_MARK and CONFIG_IP_NF_MANGLE",
        "VIPs of services and the routing mesh do not answer",
        (("iptables -w -t mangle -A INPUT -d 192.0.2.1/32 -j MARK --set-mark 256",),),
    ),
    Feature(
        "ipvs_match",
        "the iptables match ipvs",
        "CONFIG_NETFILTER_XT_MATCH_IPVS",
        "VIPs of services and the routing mesh do not answer",
        (("iptables -w -t nat -A POSTROUTING -d 192.0.2.0/24 -m ipvs --ipvs -j SNAT --to-source 192.0.2.2",),),
    ),
    Feature(
        "redirect",
        "address translation with iptables",
        "CONFIG_IP_NF_NAT and CONFIG_NETFILTER_XT_TARGET_REDIRECT",
        "ports published through the routing mesh do not reach their tasks",
        (("iptables -w -t nat -A PREROUTING -p tcp --dport 80 -j REDIRECT --to-ports 8080",),),
    ),
    Feature(
        "addrtype",
        "the iptables matches addrtype and conntrack, and the target MASQUERADE",
        "CONFIG_NETFILTER_XT_MATCH_ADDRTYPE, CONFIG_NETFILTER_XT_MATCH_CONNTRACK and CONFIG_NETFILTER_XT_TARGET_MASQUERADE",
        "containers have no access to other networks, and published ports do not answer",
        (
            (
                "iptables -w -t nat -A POSTROUTING -o lo -m addrtype --src-type LOCAL -j MASQUERADE",
                "iptables -w -A FORWARD -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT",
            ),
        ),
    ),
    Feature(
        "esp",
        "IPsec (ESP in transport mode with AES-GCM)",
        "CONFIG_INET_ESP, CONFIG_XFRM_USER and CONFIG_CRYPTO_GCM",
        "no task on an encrypted network starts (required modules to install IPSEC rules are missing)",
        ((STATE, POLICY),),
        encrypted=True,
    ),
    Feature(
        "policy_match",
        "the iptables match policy",
        "CONFIG_NETFILTER_XT_MATCH_POLICY",
        "no task on an encrypted network starts, since Docker cannot drop unencrypted packets",
        (("iptables -w -A INPUT -m policy --dir in --pol none -p udp --dport 4789 -j DROP",),),
        encrypted=True,
    ),
    Feature(
        "vni_match",
        "the iptables match bpf, or u32 with Engines before 24.0",
        "CONFIG_NETFILTER_XT_MATCH_BPF",
        "no task on an encrypted network starts (with Engines before 20.10.24 and 23.0.3, its packets are not encrypted)",
        ((BPF,), (U32,)),
        encrypted=True,
    ),
)


@dataclass(frozen=True)
class Parameter:
    """A kernel parameter (sysctl), and why it is set.

    `minimum` says that a higher value is correct, too, and stays. The parameter exists only after the kernel module `module` is loaded. An
    `optional` parameter is omitted if the kernel does not have it.
    """

    key: str
    value: str
    reason: str
    minimum: bool = False
    module: str = ""
    optional: bool = False


FORWARDING = Parameter(canonical("net.ipv4.ip_forward"), "1", "Docker forwards packets to containers, VIPs and published ports")
"""Not set at boot if dockerd turns it on, since only then it also sets the policy of the chain FORWARD to DROP (moby: setupIPForwarding).
Otherwise, the host would be a router between all its networks."""
REQUIRED = (
    FORWARDING,
    Parameter(
        canonical("net.bridge.bridge-nf-call-iptables"),
        "1",
        "without it, docker_gwbridge does not isolate the containers of different networks",
        module="br_netfilter",
    ),
)


MODULE_OF = {
    "net/bridge/": "br_netfilter",
    "net/netfilter/nf_conntrack": "nf_conntrack",
    "net/nf_conntrack": "nf_conntrack",
    "net/ipv4/vs/": "ip_vs",
}
"""The kernel module that creates a parameter, by the start of its key."""


def _module_of(key: str) -> str:
    return next((module for start, module in MODULE_OF.items() if key.startswith(start)), "")


def neighbor_parameters(nodes: int) -> tuple[Parameter, ...]:
    """Return the sizes of the neighbor tables for a cluster with this number of nodes.

    Each node has a permanent entry for each remote endpoint of its overlay networks. The limits apply to all its namespaces together.
    Docker's overlay driver raises only the limits of IPv4. The proportions here are those of Docker.
    """
    limit = max(DOCKER_NEIGHBORS, nodes * ENDPOINTS_PER_NODE)
    sizes = (("gc_thresh1", limit // 8), ("gc_thresh2", limit // 4 * 3), ("gc_thresh3", limit))
    reason = f"space in the neighbor table for the endpoints of {max(nodes, DOCKER_NEIGHBORS // ENDPOINTS_PER_NODE)} nodes"
    return tuple(
        Parameter(canonical(f"net.{family}.neigh.default.{name}"), str(size), reason, minimum=True, optional=family == "ipv6")
        for family in ("ipv4", "ipv6")
        for name, size in sizes
    )


@dataclass(frozen=True)
class Desired:
    """The requested state. An option that is None is not managed."""

    present: bool
    encrypted: bool = False
    nodes: int | None = None
    rp_filter: int | None = None
    sysctls: Mapping[str, str] = field(default_factory=dict)
    unmanaged: bool | None = None
    offload: str | None = None
    prune_days: int | None = None

    @property
    def features(self) -> tuple[Feature, ...]:
        """Return the kernel features that this host needs."""
        return tuple(feature for feature in FEATURES if self.encrypted or not feature.encrypted) if self.present else ()

    def modules(self, ipv6: bool) -> tuple[Module, ...]:
        """Return the kernel modules for a host with or without IPv6."""
        return tuple(module for module in MODULES if (self.encrypted or not module.encrypted) and (ipv6 or not module.ipv6))

    @property
    def parameters(self) -> tuple[Parameter, ...]:
        """Return the kernel parameters that do not depend on the interfaces of the host. Those of the option `sysctls` have precedence."""
        sized = neighbor_parameters(self.nodes) if self.nodes is not None else ()
        defaults = [row for row in REQUIRED + sized if row.key not in self.sysctls]
        own = tuple(Parameter(key, value, REQUESTED, module=_module_of(key)) for key, value in self.sysctls.items())
        return (*defaults, *own)


def parse_host(options: Mapping[str, Any]) -> Desired:
    """Return the requested state from the options of the module. Raises SwarmError."""
    nodes = options.get("nodes")
    if nodes is not None and nodes < 1:
        raise InvalidOption("nodes", "a number of nodes, 1 or more", nodes)
    days = options.get("prune_days")
    if days is not None and not 0 <= days <= MAX_DAYS:
        raise InvalidOption("prune_days", f"a number of days up to {MAX_DAYS}, or 0 to remove the timer", days)
    return Desired(
        present=options["state"] == "present",
        encrypted=bool(options["encrypted"]),
        nodes=nodes,
        rp_filter=options.get("rp_filter"),
        sysctls=_sysctls(options.get("sysctls") or {}),
        unmanaged=options.get("interfaces_unmanaged"),
        offload=options.get("offload_workaround"),
        prune_days=days,
    )


def _sysctls(written: Mapping[str, Any]) -> dict[str, str]:
    required = {row.key: row for row in REQUIRED}
    found: dict[str, str] = {}
    for name, content in written.items():
        where = f"sysctls[{name}]"
        try:
            key = canonical(str(name))
        except ValueError as error:
            raise InvalidOption("sysctls", str(error), name) from None
        try:
            # the kernel expects 1 and 0, not true and false
            value = " ".join(text(int(content) if isinstance(content, bool) else content).split())
        except ValueError as error:
            raise InvalidOption(where, str(error), content) from None
        if not value:
            raise InvalidOption(where, "a value that is not empty", content)
        if key in found:
            raise SwarmError(f"{where}: the parameter {dotted(key)} is defined twice. Remove one of the entries.")
        if key in required and value != required[key].value:
            raise InvalidOption(where, required[key].value, value, required[key].reason)
        found[key] = value
    return found
