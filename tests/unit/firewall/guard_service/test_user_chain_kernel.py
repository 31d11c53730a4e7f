# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The guard restores DOCKER-USER. Real connections between network namespaces judge."""

import json
from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.commands import Command, Finished
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.docker_names import PID_FILE
from ansible_collections.meshwork.swarm.plugins.module_utils._base.kernel.netfilter import RulesWatch
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall import apply_guard
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.backends.apply_iptables import Iptables
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.docker_copy.read_copy import read_closed
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.rules import guard

from ...diagnosis.flows.node import ADDRESS, AGENT, CLIENT, STRANGER, shell
from .test_docker_rules_kernel import (
    BAN,
    FLUSH,
    IN_HOST_MODE,
    IN_MESH,
    LIMIT,
    NFTABLES,
    OUTGOING,
    SCRIPT,
    USER_RULES,
    Guarded,
    add_user_rules,
    flush,
    guarded,
    listed,
    pytestmark,
    rules_of_docker,
)

__all__ = ["guarded", "pytestmark"]

ALLOWED = (CLIENT, ADDRESS, 9100)
SET = f"ipset create office hash:ip; ipset add office {CLIENT}"
NEEDS_SET = f"-A DOCKER-USER -d {AGENT}/32 -m set ! --match-set office src -j DROP"


def user_rules() -> list[str]:
    return listed("iptables -S DOCKER-USER").splitlines()[1:]


@pytest.mark.parametrize("name", USER_RULES)
def test_each_client_gets_from_each_port_what_it_got_before(guarded: Guarded, name: str) -> None:
    expected, before = add_user_rules(guarded, name), rules_of_docker()
    flush(guarded)
    assert (guarded.connections(expected), rules_of_docker()) == (expected, before)
    assert guarded.check() == [] and read_closed(guarded) == []


def test_the_chain_returns_before_any_published_port(guarded: Guarded, monkeypatch: pytest.MonkeyPatch) -> None:
    run, states = guarded.run, []

    def watched(command: Command) -> Finished:
        if "DNAT" in (command.stdin or ""):
            states.append(user_rules())
        return run(command)

    shell(LIMIT)
    before = user_rules()
    monkeypatch.setattr(guarded, "run", watched)
    assert flush(guarded)[0] == "restored chain DOCKER-USER (IPv4)"
    assert states == [before]


def test_the_chain_returns_with_iptables_legacy_and_in_ipv6(guarded: Guarded) -> None:
    shell(f"{BAN}; iptables-save | grep -v 'MESHWORK' | iptables-legacy-restore; {FLUSH}")
    shell("ip6tables -N DOCKER-USER; ip6tables -A FORWARD -j DOCKER-USER; ip6tables -A DOCKER-USER -s 2001:db8::/32 -j DROP")
    guarded.iptables = "iptables-legacy"
    flush(guarded, f"{SCRIPT.replace('iptables', 'iptables-legacy')}; ip6tables -F; ip6tables -X")
    assert guarded.blocks(IN_HOST_MODE) and guarded.reaches(ALLOWED)
    assert "2001:db8::/32" in listed("ip6tables -S DOCKER-USER")


def test_the_rules_that_the_tool_has_loaded_count(guarded: Guarded) -> None:
    shell(LIMIT)
    flush(guarded, f"{FLUSH}; iptables -N DOCKER-USER; iptables -A DOCKER-USER -s {CLIENT} -j DROP")
    for _flush in range(2):
        assert guarded.reaches(IN_HOST_MODE) and guarded.blocks(ALLOWED)
        flush(guarded)


def test_a_chain_that_the_tool_has_loaded_stays_as_it_is(guarded: Guarded) -> None:
    shell(BAN)
    flush(guarded, f"{FLUSH}; iptables -N f2b-web; iptables -A f2b-web -s {CLIENT} -j DROP")
    assert guarded.reaches(IN_HOST_MODE) and guarded.blocks(ALLOWED)


@pytest.mark.parametrize("is_restarted", [False, True], ids=["alone", "before a restart of Docker"])
def test_a_flush_of_this_chain_alone_is_the_wish_of_its_owner(guarded: Guarded, is_restarted: bool) -> None:
    shell(LIMIT)
    guarded.check()
    guarded.files[PID_FILE] = "" if is_restarted else "7"
    shell("iptables -F DOCKER-USER")
    assert guarded.check() == []
    guarded.files[PID_FILE] = "8" if is_restarted else "7"
    assert flush(guarded) and user_rules() == [] and guarded.reaches(IN_HOST_MODE)


def test_a_saved_file_without_the_rule_removes_it(guarded: Guarded, tmp_path: Path) -> None:
    shell(f"iptables-save >{tmp_path}/saved; {LIMIT}")
    assert flush(guarded, f"iptables-restore <{tmp_path}/saved") == [] and guarded.reaches(IN_HOST_MODE)


@pytest.mark.parametrize("first", ["iptables -F DOCKER-USER", "iptables -F f2b-web"])
def test_a_script_that_flushes_one_chain_after_the_other(guarded: Guarded, first: str) -> None:
    shell(BAN)
    guarded.check()
    shell(first)
    guarded.docker.observe()
    shell(SCRIPT)
    guarded.check()
    assert guarded.blocks(IN_HOST_MODE)


@pytest.mark.parametrize("process", ["7", "8"], ids=["a reload of firewalld", "a restart"])
def test_the_chain_returns_if_docker_has_restored_its_own_rules(guarded: Guarded, process: str, tmp_path: Path) -> None:
    """Before Engine 28.2, Docker ends the chain with a RETURN."""
    shell(f"iptables-save >{tmp_path}/docker; {LIMIT}")
    guarded.check()
    shell(FLUSH)
    if process == "7":
        guarded.docker.observe()
    shell(f"iptables-restore <{tmp_path}/docker; iptables -A DOCKER-USER -j RETURN")
    guarded.files[PID_FILE] = process
    guarded.check()
    assert guarded.blocks(IN_HOST_MODE) and guarded.reaches(ALLOWED)


def test_the_chain_returns_while_docker_is_stopped(guarded: Guarded) -> None:
    shell(LIMIT)
    before = user_rules()
    guarded.check()
    guarded.files[PID_FILE] = ""
    for command in (FLUSH, "iptables -F"):
        shell(command)
        guarded.check()
        assert user_rules() == before


def test_docker_with_nftables_has_no_such_chain(guarded: Guarded) -> None:
    shell(f"{NFTABLES}\niptables -N DOCKER-USER; iptables -A FORWARD -j DOCKER-USER; {LIMIT}")
    assert flush(guarded) and "DOCKER-USER" not in listed()


def test_a_ban_and_its_end_are_changes(guarded: Guarded) -> None:
    shell(BAN)
    guarded.check()
    watch = RulesWatch([], apply_guard.OWN_WORDS)
    for command in ("-I", "-D"):
        before = watch.fingerprint(guarded.docker.copied_chains)
        shell(f"iptables {command} f2b-web -s {CLIENT} -j REJECT")
        assert watch.fingerprint(guarded.docker.copied_chains) != before


def lose_set(guarded: Guarded) -> list[str]:
    shell(f"{SET}; iptables -A DOCKER-USER -s 192.0.2.7 -j DROP; iptables {NEEDS_SET}")
    return flush(guarded, f"{SCRIPT}; ipset destroy office")


@pytest.mark.parametrize("fix", [SET, LIMIT], ids=["its set returns", "the chain is loaded again"])
def test_the_ports_stay_closed_while_the_copy_cannot_be_loaded(guarded: Guarded, fix: str) -> None:
    assert f"`{NEEDS_SET}`" in lose_set(guarded)[0]
    closed = {IN_HOST_MODE: False, ALLOWED: False, IN_MESH: False, OUTGOING: False}
    assert guarded.connections(closed) == closed
    assert guarded.check() == [] and guarded.docker.awaits_user_chain
    (problem,) = read_closed(guarded)
    assert NEEDS_SET in problem.reason and "office doesn't exist" in problem.reason
    shell(fix)
    guarded.check()
    expected = {IN_HOST_MODE: False, ALLOWED: True, IN_MESH: True, OUTGOING: True}
    assert guarded.connections(expected) == expected
    assert read_closed(guarded) == [] and "MESHWORK" not in listed("iptables -t mangle -S FORWARD")


def test_they_stay_closed_through_a_pause_a_flush_and_a_restart_of_docker(guarded: Guarded) -> None:
    lose_set(guarded)
    guarded.stop()
    assert guarded.blocks(IN_HOST_MODE)
    guarded.start()
    shell(FLUSH)
    guarded.check()
    guarded.files[PID_FILE] = "8"
    guarded.unpublish(9100, AGENT)
    shell("iptables -A DOCKER-USER -j RETURN")
    guarded.check()
    guarded.publish(9100, AGENT)
    guarded.publish(9101, AGENT)
    assert guarded.blocks(IN_HOST_MODE) and guarded.blocks((STRANGER, ADDRESS, 9101))
    del guarded.files[guard.WANTED_LINK]
    guarded.stop()
    assert guarded.reaches(IN_HOST_MODE)


ADMINS = f"nft 'add set ip filter admins {{ type ipv4_addr; elements = {{ {CLIENT} }}; }}'"
ALL_CLOSED = {IN_HOST_MODE: False, ALLOWED: False, IN_MESH: False, OUTGOING: False}
NOT_PRINTED = {
    "a set": "ip saddr @admins accept",
    "a set that drops": "ip saddr != @admins ip daddr 192.0.2.7 drop",
    "a list": "tcp dport { 81, 82 } accept",
    "a range": "ip saddr 192.0.2.1-192.0.2.9 drop",
    "a comparison": "ip saddr < 9.0.0.0 drop",
    "one field twice": "ip saddr 192.0.2.0/25 ip saddr != 192.0.2.7 drop",
    "a verdict map": "ip saddr vmap { 192.0.2.7 : drop }",
    "an incompatible rule": "meta l4proto tcp ct original proto-dst 81 drop",
    "a rule at which iptables fails": "ip dscp 5 drop",
}
"""Rules of nft that iptables prints wrongly, or not at all."""


def flush_with_nft(guarded: Guarded, chain: str, rule: str) -> list[str]:
    """The guard has a copy from before the rule."""
    shell(BAN)
    guarded.check()
    shell(f"{ADMINS}; nft 'insert rule ip filter {chain} {rule}'")
    assert "DOCKER-USER" not in str(guarded.check()) and read_closed(guarded) == []
    assert guarded.reaches(ALLOWED) and guarded.reaches(OUTGOING)
    shell(FLUSH)
    return guarded.check()


@pytest.mark.parametrize(
    ("chain", "name"), [*(("DOCKER-USER", name) for name in NOT_PRINTED), ("f2b-web", "a set"), ("f2b-web", "an incompatible rule")]
)
def test_a_chain_that_iptables_cannot_print_is_not_loaded(guarded: Guarded, chain: str, name: str) -> None:
    assert f"no copy of chain {chain}," in flush_with_nft(guarded, chain, NOT_PRINTED[name])[0]
    assert user_rules() == [] and guarded.connections(ALL_CLOSED) == ALL_CLOSED
    guarded.start()
    guarded.check()
    assert user_rules() == [] and len(read_closed(guarded)) == 1
    shell(f"{LIMIT}; {ADMINS}; nft 'add rule ip filter DOCKER-USER {NOT_PRINTED[name]}'")
    guarded.check()
    expected = {**dict.fromkeys(ALL_CLOSED, True), IN_HOST_MODE: False}
    assert guarded.connections(expected) == expected and read_closed(guarded) == []


@pytest.mark.parametrize(
    ("chain", "rule"),
    [
        ("DOCKER-USER", 'ip saddr 192.0.2.0/25 iifname eth0 tcp dport 81 drop comment "old office"'),
        ("INPUT", NOT_PRINTED["a set"]),
        ("INPUT", NOT_PRINTED["an incompatible rule"]),
    ],
)
def test_other_rules_of_nft_leave_the_copy_valid(guarded: Guarded, chain: str, rule: str) -> None:
    shell("iptables -A INPUT -p tcp --dport 81 -j DROP")
    assert flush_with_nft(guarded, chain, rule)[0].startswith("restored chain DOCKER-USER with f2b-web")
    assert guarded.blocks(IN_HOST_MODE) and guarded.reaches(ALLOWED)


def test_a_run_finds_its_own_rules_beside_an_incompatible_one(guarded: Guarded) -> None:
    shell("iptables -N MESHWORK-SWARM || true; iptables -A MESHWORK-SWARM -p tcp --dport 2377 -j DROP")
    shell("iptables -A INPUT -j MESHWORK-SWARM")
    before = Iptables(guarded).read()
    shell(f"nft 'insert rule ip filter DOCKER-USER {NOT_PRINTED['an incompatible rule']}'")
    assert Iptables(guarded).read().reading.saved == before.reading.saved


def test_the_tool_can_load_the_chain_that_has_no_copy(guarded: Guarded) -> None:
    rule = f"{ADMINS}; nft insert rule ip filter f2b-web ip saddr != @admins iifname eth0 ip daddr {AGENT} drop"
    shell(f"{BAN}; {rule}")
    flush(guarded, f"{FLUSH}; iptables -N f2b-web; {rule}")
    assert guarded.blocks(IN_HOST_MODE) and guarded.reaches(ALLOWED)


def test_a_flush_between_the_text_and_its_comparison_keeps_the_copy(guarded: Guarded, monkeypatch: pytest.MonkeyPatch) -> None:
    shell(LIMIT)
    guarded.check()
    run, flushes = guarded.run, [FLUSH]

    def flushed(command: Command) -> Finished:
        done = run(command)
        if command.argv == ("iptables-save",) and flushes:
            shell(flushes.pop())
        return done

    monkeypatch.setattr(guarded, "run", flushed)
    guarded.docker.observe()
    guarded.check()
    assert guarded.blocks(IN_HOST_MODE) and guarded.reaches(ALLOWED)


OF_3_0_0 = json.loads((Path(__file__).parents[2] / "released/guard_3_0_0.json").read_text())


def upgrade(guarded: Guarded, name: str) -> None:
    """Put the host into a state that the guard of 3.0.0 has left, and start this guard."""
    shell(f"{FLUSH}; iptables-restore", OF_3_0_0[name]["iptables"])
    guarded.files[guard.DOCKER_COPY[4]] = json.dumps(OF_3_0_0[name]["file"])
    guarded.start()
    guarded.docker.observe()


def test_the_copy_of_3_0_0_serves_a_flush_during_the_upgrade(guarded: Guarded) -> None:
    guarded.files[guard.DOCKER_COPY[4]] = json.dumps(OF_3_0_0["no flush"]["file"])
    shell(FLUSH)
    guarded.start()
    guarded.check()
    assert guarded.blocks(IN_HOST_MODE) and guarded.reaches(ALLOWED)


def test_the_chain_that_3_0_0_has_lost_replaces_its_closing_rules(guarded: Guarded) -> None:
    upgrade(guarded, "lost in DOCKER-USER")
    assert guarded.blocks(IN_HOST_MODE) and guarded.reaches(IN_MESH)
    assert guarded.check() == ["restored chain DOCKER-USER (IPv4)", "removed chain MESHWORK-CLOSED (IPv4)"]
    assert guarded.blocks(IN_HOST_MODE) and guarded.reaches(IN_MESH) and guarded.reaches(ALLOWED)
    assert read_closed(guarded) == []


@pytest.mark.parametrize(
    ("name", "rule", "fix"),
    [
        (
            "lost in FORWARD",
            "-A FORWARD -s 203.0.113.0/24",
            "iptables -I FORWARD -s 203.0.113.0/24 -p tcp -m conntrack --ctorigdstport 9100 -j DROP",
        ),
        ("lost with its set", NEEDS_SET, SET),
    ],
)
def test_the_closing_rules_of_3_0_0_stay_until_the_lost_rule_is_back(guarded: Guarded, name: str, rule: str, fix: str) -> None:
    upgrade(guarded, name)
    expected = {IN_HOST_MODE: False, IN_MESH: True, ALLOWED: name == "lost in FORWARD"}
    assert guarded.connections(expected) == expected
    assert rule in guarded.check()[0] and guarded.connections(expected) == expected
    flush(guarded)
    assert guarded.connections(expected) == expected
    (problem,) = read_closed(guarded)
    assert problem.item == "port 9100/tcp" and rule in problem.reason
    shell(fix)
    guarded.check()
    assert guarded.blocks(IN_HOST_MODE) and guarded.reaches(ALLOWED) and read_closed(guarded) == []
