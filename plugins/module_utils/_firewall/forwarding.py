# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the rules of a host do with forwarded packets, once Docker has left iptables. Pure."""

from __future__ import annotations

from collections.abc import Collection

from .._hosts.daemon.firewall_backend import IPTABLES, Forwarding
from .ruleset.docker_rules import PREFIX, USER_CHAIN
from .ruleset.model import NFT, Chain, Place, Ruleset
from .ruleset.packet import Packet
from .ruleset.walk import Outcome, walk

ANY_ADDRESS = {4: "", 6: "2001:db8::1"}
"""A packet without any address counts as IPv4."""


def judge_forwarding(ruleset: Ruleset, family: int, bridges: Collection[str], is_stored: bool) -> Forwarding:
    """Return the facts of one family. `bridges` are those of Docker. `is_stored`: the policy of FORWARD is known to be the user's."""
    forward = next(iter(ruleset.find("filter", "FORWARD")), None)
    drops = bool(forward and forward.policy == "DROP")
    user_chain = next(iter(ruleset.find("filter", USER_CHAIN)), None)
    user_rule = next((rule.text for rule in ruleset.select("filter", USER_CHAIN) if rule.target != "RETURN"), "")
    user_rules_decide = bool(user_chain and user_rule and (drops or ruleset.can_deny(user_chain)))
    others = ruleset.without(_is_up_to_docker)
    accepting = _accepting(others, bridges)
    closed = _closed(others, family, bridges)
    # a user who has opened the bridges wants the policy
    is_dockers_policy = drops and bool(closed and ruleset.find("filter", f"{PREFIX}*")) and not (is_stored or accepting)
    if forward and is_dockers_policy:
        closed = _closed(others.with_target(Place(forward), "ACCEPT"), family, bridges)
    return Forwarding(
        drops=drops,
        is_dockers_policy=is_dockers_policy,
        accepting=accepting,
        closing=next(map(_describe, closed.values()), ""),
        opening=[command for bridge, place in closed.items() for command in _opening(others, place, family, bridge)],
        user_rule=user_rule,
        user_rules_decide=user_rules_decide,
    )


def forwards_in_iptables(ruleset: Ruleset) -> bool:
    """Return whether the chain FORWARD calls chains of Docker. The call of DOCKER-USER also stays with nftables."""
    return any(rule.calls.startswith(PREFIX) and rule.calls != USER_CHAIN for rule in ruleset.select("filter", "FORWARD"))


def closing_rule(ruleset: Ruleset, bridge: str) -> str:
    """Return what certainly denies each IPv4 connection to the published ports on a bridge, "" if one can pass."""
    place = _to_container(ruleset.without(_is_up_to_docker), 4, bridge).denied_by
    return _describe(place) if place else ""


def _describe(place: Place) -> str:
    return f"the rule `{place}` denies them" if place.rule else str(place)


def _is_up_to_docker(chain: Chain) -> bool:
    """Return whether Docker removes a chain, or opens it with both backends, as it does with firewalld."""
    if chain.program == NFT:
        return chain.table.split()[-1].startswith(("docker", "firewalld"))
    return chain.name.startswith(PREFIX) or (chain.name == "FORWARD" and any(rule.calls.startswith("FORWARD_") for rule in chain.rules))


def _accepting(ruleset: Ruleset, bridges: Collection[str]) -> str:
    """Return a rule of iptables that forwards other packets than those of Docker."""
    rules = (rule for base in ruleset.find("filter", "FORWARD") for chain in ruleset.reachable(base) for rule in chain.rules)
    accepting = (rule for rule in rules if rule.target == "ACCEPT")
    return next((rule.text for rule in accepting if rule.value("incoming") not in bridges and rule.value("outgoing") not in bridges), "")


def _to_container(ruleset: Ruleset, family: int, bridge: str) -> Outcome:
    packet = Packet("tcp", None, "", ANY_ADDRESS[family], None, bridge, to_host=False, original=("", None))
    return walk(ruleset, packet, ["FORWARD"])


def _closed(ruleset: Ruleset, family: int, bridges: Collection[str]) -> dict[str, Place]:
    """Return what denies new connections to the published ports, for each bridge."""
    closed = {}
    for bridge in sorted(bridges):
        outcome = _to_container(ruleset, family, bridge)
        place = outcome.plain.decided_by
        # In iptables, Docker's own rules have decided so far. A rule for the clients of a VPN does not replace them.
        exceptions = [assumed.rule for way in outcome.ways if not way.denied for assumed in way.assumed]
        is_opened = any(rule and rule.on("outgoing") for rule in exceptions)
        if place and outcome.plain.denied and (outcome.denied or not (place.chain.program == NFT or is_opened)):
            closed[bridge] = place
    return closed


def _opening(ruleset: Ruleset, place: Place, family: int, bridge: str) -> list[str]:
    if place.chain.program == NFT:
        return [f"nft insert rule {place.chain.title} {side}name {bridge} accept" for side in ("iif", "oif")]
    if ruleset.find("filter", "ufw*-user-forward"):
        return [f"ufw route allow {side} on {bridge}" for side in ("in", "out")]
    return [f"{IPTABLES[family]} -t {place.chain.table} -I FORWARD {side} {bridge} -j ACCEPT" for side in ("-i", "-o")]
