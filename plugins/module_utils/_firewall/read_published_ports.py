# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads Docker's own rules on this host, and finds those that a reload or flush has removed."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace

from .._base.core.bridge_subnets import GWBRIDGE
from .._base.core.commands import Command
from .._base.core.docker_names import DOCKER_TABLE, INGRESS_SANDBOX
from .._base.core.errors import SwarmError
from .._base.core.waiting import look_until
from .._base.engine.balancers import find_balancer, find_gwbridge
from .._base.kernel import netlink, nf_tables
from .._base.kernel.namespaces import namespace_path
from .._base.system.docker_process import IN_VAIN, OF_FIREWALL, docker_pid, read_unrepaired, writes_rules
from .._base.system.host import Host
from .._cluster.membership.ports import IPSEC_MARK
from .docker_copy.read_copy import read_closed, read_lacking, replaced_tables, unlisted_tables
from .encryption.docker_encryption import MARKING, RuleKey, encryption_rules
from .encryption.encryption_order import Correction, plan_corrections
from .guard_service.read_networks import read_encrypted_vnis
from .guard_service.read_overlays import read_ends, read_lost_tunnels, read_overlays, read_tunnels
from .published_ports import (
    ENCRYPTION,
    FORWARDING,
    IPSEC,
    DockerRules,
    Ports,
    parse_published,
    parse_rules,
    port_names,
    published_by,
    user_rules,
)
from .read_stale_targets import Misdirected, read_misdirected
from .read_taken_ports import mesh_services, read_taken
from .rules import guard
from .ruleset import docker_rules
from .ruleset.iptables import from_iptables
from .ruleset.nftables import from_nft
from .ruleset.nftables_parse import read_ruleset

CHANGE_SECONDS = 3.0
"""Docker completes the change of a tunnel or of a port within this time."""


def read_docker_rules(host: Host, firewalld: bool, nftables: Collection[str] = ()) -> DockerRules:
    """Read Docker's rules, and find those that are missing. `nftables` are the families in which Docker uses nftables.

    Runs one program if iptables is installed, one more if the host has IPv6, one more on nodes of a swarm, and one
    more for each address family in `nftables`. Raises CommandFailed.
    """
    bridge, lacking = find_gwbridge(host), tuple(read_lacking(host))
    found = DockerRules(missing=lacking)
    if host.has("iptables-save"):
        found, saved = _read_ipv4(host, bridge, firewalld, bool(nftables), lacking), _read_ipv6(host)
        found = replace(found, published_in_ipv6=parse_published(saved), corrections=found.corrections + _corrections(saved, 6))
    found = replace(found, runs=_docker_arguments(host, bridge) is not None, lacking=lacking, closed=tuple(read_closed(host)))
    if found.runs and _has_lost_ipsec(host):
        found = replace(found, missing=(*found.missing, IPSEC))
    if found.runs and nftables:
        found = replace(found, missing=(*found.missing, *_lost_tables()))
    if found.missing and set(found.missing) <= set(read_unrepaired(host).get(OF_FIREWALL, ())):
        warning = f"These rules of Docker were not found: {', '.join(found.missing)}. {IN_VAIN}."
        found = replace(found, missing=(), warnings=(*found.warnings, warning))
    ipv4, ipv6 = (_read_nftables(host, family) if family in nftables else frozenset() for family in ("ip", "ip6"))
    return replace(found, published=found.published | ipv4, published_in_ipv6=found.published_in_ipv6 | ipv6)


def _lost_tables() -> Iterator[str]:
    """Yield what Docker lacks with its backend nftables. After a flush, it restores each table only when it changes that one."""
    if nf_tables.family_with_rules(DOCKER_TABLE) != "ip":
        yield FORWARDING
    with suppress(SwarmError):
        # a task can bring the first encrypted network during the request
        if read_ends() and read_encrypted_vnis() and not nf_tables.family_with_rules(docker_rules.OVERLAY_TABLE):
            yield ENCRYPTION


def _read_nftables(host: Host, family: str) -> Ports:
    tables = read_ruleset(host.output(Command(("nft", "-j", "list", "table", family, DOCKER_TABLE))))
    return published_by(from_nft(tables))


def _corrections(saved: str, family: int) -> tuple[Correction, ...]:
    """Plan the corrections of Docker's rules for encryption. Without a tunnel, no packet needs these rules."""
    tunnels = read_tunnels(family) if encryption_rules(saved, family) else []
    return tuple(plan_corrections(saved, family, tunnels, {})) if tunnels else ()


def _read_ipv6(host: Host) -> str:
    """Read all tables: a kernel can lack the table nat for IPv6, and a command for this table would fail."""
    if not (host.exists("/proc/net/if_inet6") and host.has("ip6tables-save")):
        return ""
    return host.output(Command(("ip6tables-save",)))


def _read_ipv4(host: Host, bridge: str, firewalld: bool, nftables: bool, lacking: Sequence[str]) -> DockerRules:
    saved = host.output(Command(("iptables-save",)))
    writes = not nftables and _must_have_rules(host, bridge)
    unlisted = unlisted_tables(saved) if writes else []
    if replaced := replaced_tables(4, unlisted):
        return DockerRules(parse_published(saved), replaced=tuple(replaced))
    ruleset = from_iptables(saved)
    forwards = docker_rules.has_jumps(ruleset)
    # without the table nat, the ports of the routing mesh have nothing to be compared with
    mesh = _read_mesh(host, bridge) if (firewalld or writes) and "nat" not in unlisted else None
    found = parse_rules(saved, mesh, bridge or GWBRIDGE)
    if found.missing and forwards:
        # Docker writes the rules of a port one after the other, and from Engine 29.10 on that in the mesh first.
        found = look_until(lambda: _read_again(host, bridge), lambda rules: not rules.missing, CHANGE_SECONDS, pause=1.0)
    taken = read_taken(mesh_services(mesh or ""), found.missing) if writes else []
    # from Engine 29.8 on, Docker also gives up a port whose rule it cannot write
    taken = [service for service in taken if service.port or service.address or set(service.closed).isdisjoint(lacking)]
    missing = [name for name in dict.fromkeys((*found.missing, *lacking)) if not any(name in service.closed for service in taken)]
    misdirected = read_misdirected(host, saved, bridge) if writes and "nat" not in unlisted else Misdirected()
    missing += port_names(misdirected.lost)
    # Rules that a tool saved before the host joined have the jumps, but none for docker_gwbridge.
    # Without a routing mesh, the bridge can be a leftover that Docker does not know.
    lacks_gwbridge = mesh is not None and not docker_rules.forwards_gwbridge(ruleset, bridge)
    if writes and (lacks_gwbridge or not forwards) and {"filter", "nat"}.isdisjoint(unlisted):
        missing.append(FORWARDING)
    if writes and "mangle" not in unlisted and not docker_rules.marks_unknown_network(ruleset) and _has_lost_encryption(host, saved):
        missing.append(ENCRYPTION)
    others = found.others if firewalld else ()
    corrections = _corrections(saved, 4)
    return DockerRules(
        found.published,
        others=others,
        missing=tuple(missing),
        corrections=corrections,
        user_rules=user_rules(saved),
        forwards=forwards,
        warnings=tuple(map(str, (*taken, *map(guard.unlisted_problem, unlisted)))),
        stale=misdirected.stale,
    )


def _read_again(host: Host, bridge: str) -> DockerRules:
    mesh = _read_mesh(host, bridge)
    return parse_rules(host.output(Command(("iptables-save",))), mesh, bridge or GWBRIDGE)


def _must_have_rules(host: Host, bridge: str) -> bool:
    """Return whether Docker runs on a node of a swarm, and may write rules. Otherwise, a restart would not create any."""
    return _docker_arguments(host, bridge) is not None and writes_rules(host, docker_pid(host))


def _docker_arguments(host: Host, bridge: str) -> str | None:
    """Return the command line of Docker, if it runs on a node of a swarm."""
    process = docker_pid(host) if bridge else ""
    return host.read(f"/proc/{process}/cmdline") if process else None


def _has_lost_ipsec(host: Host) -> bool:
    """Return whether an encrypted network lacks the tunnel to a node, as after `ip xfrm policy flush`."""
    overlays = read_overlays()
    # A guard that runs has marked the encrypted networks. That saves a request to the Engine.
    encrypted = [overlay for overlay in overlays if overlay.marked]
    if overlays and (not host.exists(guard.RUNNING) or host.exists(guard.NO_MARKS)):
        with suppress(SwarmError):
            vnis = read_encrypted_vnis()
            encrypted = [overlay for overlay in overlays if overlay.vnis & vnis]
    return bool(look_until(lambda: read_lost_tunnels(encrypted), lambda lost: not lost, CHANGE_SECONDS))


def _read_mesh(host: Host, bridge: str) -> str | None:
    """Return the rules in the namespace of the routing mesh. The firewall of the host does not apply there."""
    is_running = _docker_arguments(host, bridge) is not None
    sandbox = namespace_path(find_balancer(INGRESS_SANDBOX) if is_running else INGRESS_SANDBOX)
    if not host.exists(sandbox):
        return None
    done = host.run(Command(("nsenter", f"--net={sandbox}", "iptables-save", "-t", "mangle")))
    # Without access to its namespace, the host has no routing mesh.
    return done.output if done.status == 0 else ""


def _has_lost_encryption(host: Host, saved: str) -> bool:
    """Return whether an encrypted network on this host has no rule that marks its packets for IPsec. Without the guard, it sends cleartext.

    The IPsec policies alone say nothing, because older Engines keep them after the last task has left.
    """
    marked = {key.vni for key in encryption_rules(saved, 4) if key.table == MARKING}
    try:
        if not any(policy["mark"] == IPSEC_MARK and ":" not in policy["to"] for policy in netlink.ipsec_policies()):
            return False
        unmarked = read_encrypted_vnis() - marked
    except (OSError, SwarmError):
        return False
    # A task can have brought its network to this host since the rules were read.
    again = encryption_rules(host.output(Command(("iptables-save",))), 4) if unmarked else {}
    return any(RuleKey(vni, MARKING, 4) not in again for vni in unmarked)
