# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Chooses the fix for a rule. A command of its owner comes first, because that change survives a reload.

A rule of another program stays, since it can also serve other clients. An exception before it covers only the packets of Docker.
No command leads a client past another rule that chooses clients.
"""

from __future__ import annotations

import re
import shlex
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from ..._base.core.docker_names import DOCKER_TABLE
from ..._firewall.removal.commands import allow_commands
from ..._firewall.removal.verdicts import End
from ..._firewall.ruleset.docker_rules import PORT_CHAINS, USER_CHAIN, port_chains
from ..._firewall.ruleset.matches import all_hold
from ..._firewall.ruleset.model import NFT, Place, Rule, Ruleset
from ..._firewall.ruleset.packet import Packet
from ..._firewall.ruleset.walk import translate
from .exceptions import between_nodes, exceptions, for_peer, for_port
from .follow import Stop, before_dnat
from .model import DENIED, EGRESS, MISDIRECTED, NODE, Fix, Flow
from .neighbor_rules import choosing_rule, is_stray
from .owners import CROWDSEC, FAIL2BAN, FIREWALLD, UFW, Installed, owner_of_rule
from .rule_edits import deletion, exception_target, insertion, only_closes_port

UFW_FORWARD = "ufw-user-forward"
OF_UFW_COMMAND = ("ufw-user-", "ufw6-user-")
_FIREWALLD_CHAIN = re.compile(r"(?:filter|nat|mangle)_(?:FWD|PRE)_(policy_)?(.+?)(?:_pre|_deny|_allow|_post)?")


def rule_fix(flow: Flow, stop: Stop, place: Place, ruleset: Ruleset, installed: Installed) -> tuple[Fix, Place, str]:
    """Return the fix, the place that it changes, and the target that the packet then has there ("" for none)."""
    owner = owner_of_rule(place)
    if flow.kind == NODE and stop.packet.original and not stop.is_selective:
        # the rule closes the port for all, and the limits come before the DNAT
        flow = replace(flow, sources="")
    if stop.packet.port is None and not stop.packet.destination:
        flow = replace(flow, kind=EGRESS)
    if stop.entry.ipset and stop.entry.covered:
        advice = "Exempt the subnets of Docker from the set. To keep the change, also make it in the script that fills the set"
        commands = [shlex.join(("ipset", "-exist", "add", stop.entry.ipset, own, "nomatch")) for own in stop.entry.covered]
        return Fix(advice, commands), place, ""
    # an exception must come before the rule at which the packet has left the base chain
    before = place if place.rule else stop.left_at or place
    lifted = _unban(owner, flow.source if flow.is_inbound else flow.destination, installed)
    if lifted and place.rule:
        return lifted, place, ""
    if owner == FIREWALLD:
        return _firewalld(flow, stop, place), before, "ACCEPT"
    if "ufw" in installed.programs and _follows_ufw(stop, place, ruleset):
        # only a rule of the user needs an exception at the top
        skipped = [rule for rule in place.chain.rules if rule is not place.rule] if place.chain.name.startswith(OF_UFW_COMMAND) else []
        fix = _without_exception(flow, stop, place, skipped, ruleset)
        return fix or Fix("Allow these packets in ufw", _ufw(flow, stop, place)), before, "ACCEPT"
    if place.rule and is_stray(place, ruleset):
        return deletion(place, place.rule, installed), place, ""
    if stop.kind == DENIED:
        fix = _without_exception(flow, stop, before, before.chain.rules[before.position :] if before.rule else (), ruleset)
        return fix or insertion(before, exceptions(flow, stop), installed), before, exception_target(before)
    if place.rule and (place.chain.name in PORT_CHAINS or place.chain.table.endswith(DOCKER_TABLE)):
        return deletion(place, place.rule, installed), place, ""
    before = next(_entrances(ruleset, place, stop.packet, stop.hook), place)
    if flow.is_inbound and place.chain.nat:
        return _to_docker(flow, stop, place, before, ruleset, installed), before, ""
    if stop.hook == "POSTROUTING":
        return insertion(before, exceptions(flow, stop), installed, "MASQUERADE", "Translate these packets first"), before, "MASQUERADE"
    return insertion(before, exceptions(flow, stop), installed), before, "ACCEPT"


def _without_exception(flow: Flow, stop: Stop, place: Place, skipped: Sequence[Rule], ruleset: Ruleset) -> Fix | None:
    """Return advice without a command if an exception would admit clients that one of the `skipped` rules keeps out."""
    rule = choosing_rule(ruleset, place.chain, skipped, stop.packet) if flow.is_inbound and not stop.packet.is_reply else None
    return Fix(f"Change or delete this rule. An exception before it would also skip `{rule.text}`") if rule else None


def _entrances(ruleset: Ruleset, place: Place, packet: Packet, hook: str) -> Iterator[Place]:
    """Yield the rules of base chains that lead a packet to a place. Programs such as kube-proxy rewrite their own chains."""
    for base in ruleset.at(hook, packet.family):
        if (base.program, base.table) != (place.chain.program, place.chain.table):
            continue
        for position, rule in enumerate(base.rules, 1):
            called = ruleset.called(base, rule)
            leads_there = rule is place.rule or (called and place.chain.name in {chain.name for chain in ruleset.reachable(called)})
            if leads_there and all_hold(rule.matches, packet, ruleset.sets) is not False:
                yield Place(base, position, rule)


def _to_docker(flow: Flow, stop: Stop, place: Place, before: Place, ruleset: Ruleset, installed: Installed) -> Fix:
    """Lead one port past the NAT of another program. A jump to the chain of Docker stays right when a task is replaced."""
    packet = stop.packet
    of_docker = (chain for chain in port_chains(ruleset) if chain.program == place.chain.program != NFT and chain.name != place.chain.name)
    target = next((chain.name for chain in of_docker if any(rule.value("port") == str(flow.port) for rule in chain.rules)), "")
    # the other program can use the same port on more addresses of the host
    of_any_address = translate(ruleset, replace(packet, destination=""), stop.hook).plain.translated_by
    at_one_address = bool(of_any_address and of_any_address.rule is not place.rule)
    terms = [for_port(flow if stop.is_selective else replace(flow, sources=""), packet, at_one_address)]
    action = f"{_claim(place)}, or lead it past the rule" if stop.kind == MISDIRECTED else "Lead the port past the rule"
    # at the boot, the saved rules cannot jump to a chain of Docker
    files = Installed() if target else installed
    of_host = next(_entrances(ruleset, place, replace(packet, incoming=""), "OUTPUT"), None)
    fixes = [insertion(each, terms, files, target, action) for each in (before, of_host) if each]
    return Fix(f"{action}. This lasts until the next boot" if target else fixes[0].advice, [line for fix in fixes for line in fix.commands])


def _claim(place: Place) -> str:
    return f"Docker and {owner_of_rule(place) or 'another program'} both claim the port. Change it in one of them"


def peer_fix(packet: Packet, place: Place, installed: Installed) -> Fix:
    """Return the fix for a rule that keeps a packet from another node, or to it."""
    lifted = _unban(owner_of_rule(place), packet.destination if packet.from_host else packet.source, installed)
    if lifted:
        return lifted
    # an exception would also lead past the later rules for encryption
    hides_encryption = any(rule.on("vni", "policy") for rule in place.chain.rules[place.position :])
    if place.rule and (hides_encryption or (only_closes_port(place.rule) and not owner_of_rule(place))):
        return deletion(place, place.rule, installed)
    return insertion(place, [for_peer(before_dnat(packet))], installed)


def source_fix(packet: Packet, place: Place, source: str, own_addresses: Collection[str], installed: Installed) -> Fix:
    """Return the fix for a rule that gives the packets to another node this `source`. Running connections would keep it."""
    forget = f"conntrack -D --reply-dst {source}"
    if place.rule and source not in own_addresses and not owner_of_rule(place):
        fix = deletion(place, place.rule, installed)
    else:
        fix = insertion(place, [between_nodes(packet)], installed)
        forget += f" --orig-dst {packet.destination}"
    advice = fix.advice if "conntrack" in installed.programs else f"Install the program conntrack. {fix.advice}"
    # it fails if no connection matches
    return Fix(advice, [*fix.commands, f"{forget} || true"])


def _unban(owner: str, address: str, installed: Installed) -> Fix | None:
    if owner == FAIL2BAN and "fail2ban-client" in installed.programs:
        return Fix("Lift the ban, and add the address to ignoreip in /etc/fail2ban/jail.local", [f"fail2ban-client unban {address}"])
    if owner == CROWDSEC and "cscli" in installed.programs:
        return Fix("Lift the ban, and add the address to an allowlist of CrowdSec", [f"cscli decisions delete --ip {address}"])
    return None


def _follows_ufw(stop: Stop, place: Place, ruleset: Ruleset) -> bool:
    """Return whether the packet has passed the rules that the command ufw manages."""
    if stop.kind != DENIED or stop.packet.is_reply or place.chain.name.startswith(("ufw-before", "ufw6-before")):
        return False
    if owner_of_rule(place) == UFW:
        return True
    for chain in ruleset.find("filter", USER_CHAIN):
        earlier = chain.rules[: place.position] if place.chain.name == USER_CHAIN else chain.rules
        if place.chain.name.startswith((USER_CHAIN, "ufw")) and any(rule.calls == UFW_FORWARD for rule in earlier):
            return True
    return False


def _ufw(flow: Flow, stop: Stop, place: Place) -> Sequence[str]:
    if stop.hook != "FORWARD":
        return _for_host(UFW, flow, stop, place)
    packet = stop.packet
    if flow.is_inbound:
        # ufw sees the port of the container, whose address changes with each task
        match = f"out on {packet.outgoing} proto {flow.protocol} from {flow.sources or 'any'} to any port {packet.port}"
    elif flow.kind == EGRESS:
        match = f"in on {flow.incoming} out on {packet.outgoing}"
    else:
        match = f"in on {flow.incoming} proto {flow.protocol} to {flow.destination} port {flow.port}"
    # at the end, it stays behind the bans of the user
    verb = "prepend allow" if place.chain.name.startswith(OF_UFW_COMMAND) else "allow"
    return [shlex.join(f"ufw route {verb} {match}".split())]


def _for_host(firewall: str, flow: Flow, stop: Stop, place: Place) -> Sequence[str]:
    packet = replace(stop.packet, source=flow.sources or ("::/0" if flow.is_ipv6 else flow.source))
    return allow_commands(firewall, packet, End("DROP", place.chain.name, place.position))


def _firewalld(flow: Flow, stop: Stop, place: Place) -> Fix:
    """Only firewalld can change its table."""
    rule = place.rule or Rule("")
    if stop.hook in ("INPUT", "OUTPUT"):
        return Fix("Allow these packets in firewalld", _for_host(FIREWALLD, flow, stop, place))
    # the match for DNAT can be on the jump to the rule
    if any(passed and passed.rule and passed.rule.on("nat") for passed in (place, stop.left_at)):
        setting = "sed -i s/^StrictForwardPorts=.*/StrictForwardPorts=no/ /etc/firewalld/firewalld.conf"
        return Fix("Let firewalld pass the ports that Docker publishes", [shlex.join(setting.split()), "firewall-cmd --reload"])
    found = _FIREWALLD_CHAIN.fullmatch(place.chain.name)
    is_policy = bool(found and found[1])
    scope = [f"--{'policy' if is_policy else 'zone'}={found[2]}"] if found else []
    if stop.kind != DENIED:
        parts = {"port": rule.value("port"), "proto": flow.protocol, "toport": rule.to.port, "toaddr": rule.to.address}
        forward = ":".join(f"{name}={value}" for name, value in parts.items() if value)
        return Fix(f"{_claim(place)}, or remove the forward port from firewalld", _twice(*scope, f"--remove-forward-port={forward}"))
    # the rich rules of a zone apply only to packets for the host
    if is_policy:
        everyone = "::/0" if flow.is_ipv6 else "0.0.0.0/0"
        server = "" if flow.kind == EGRESS else f" port port={stop.packet.port} protocol={flow.protocol}"
        rich = f"rule priority=-32768 family=ipv{stop.packet.family} source address={flow.sources or everyone}{server} accept"
        return Fix("Allow these packets in firewalld", _twice(*scope, f"--add-rich-rule={rich}"))
    if flow.is_inbound:
        return Fix("Add a policy to firewalld that accepts these packets for the zone docker")
    return Fix("Move the bridge back to the zone docker", _twice("--zone=docker", f"--change-interface={flow.incoming}"))


def _twice(*options: str) -> list[str]:
    """Return a command for now and one for the boot, since a reload can remove rules of Docker."""
    return [shlex.join(("firewall-cmd", *permanent, *options)) for permanent in ((), ("--permanent",))]
