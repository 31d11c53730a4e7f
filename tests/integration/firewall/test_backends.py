# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module on each backend, tested with connections and with the output of the firewall's own programs."""

import threading
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from test_hosts.base import ITSELF, OTHER, PEERS, FirewallHost
from test_hosts.traffic import CLOSED, OPEN, REFUSED, SILENT

SWARM = [("tcp", 2377), ("tcp", 7946), ("udp", 7946), ("udp", 4789)]


def published(host: FirewallHost) -> list[dict[str, Any]]:
    """A port behind the host for one peer, and one of the host itself for all peers."""
    return [
        {"port": 8080, "protocol": "tcp", "sources": [host.address(PEERS[0]), f"{host.address(PEERS[0], 6)}/128"]},
        {"port": 9090, "protocol": "tcp", "sources": ["peers"]},
    ]


def answers(host: FirewallHost, who: str, ports: list[tuple[str, int]] | None = None, family: int = 4) -> set[str]:
    """The different results of connections to the ports of the swarm."""
    return {host.connect(who, protocol, port, family) for protocol, port in ports or SWARM}


def test_peers_reach_the_ports_of_the_swarm(host: FirewallHost) -> None:
    host.run()
    for who in PEERS:
        assert [answers(host, who, family=family) for family in (4, 6)] == [{OPEN}, {OPEN}]
        assert host.receives_esp(who)


def test_other_hosts_are_blocked(host: FirewallHost) -> None:
    before = {family: host.connect(OTHER, "tcp", 22, family) for family in (4, 6)}
    host.run()
    assert [answers(host, OTHER, family=family) for family in (4, 6)] == [{REFUSED}, {REFUSED}]
    assert {family: host.connect(OTHER, "tcp", 22, family) for family in (4, 6)} == before == {4: OPEN, 6: OPEN}


def test_esp_of_other_hosts_is_not_blocked(host: FirewallHost) -> None:
    host.run()
    assert host.receives_esp(OTHER) == host.open_by_default


def test_the_host_reaches_itself(host: FirewallHost) -> None:
    host.run(peers=[host.address(PEERS[0])], published=published(host))
    assert answers(host, ITSELF, [*SWARM, ("tcp", 9090)]) == {OPEN}


def test_port_2377_is_blocked_on_a_worker(host: FirewallHost) -> None:
    host.run(role="worker")
    assert host.connect(PEERS[0], "tcp", 2377) == REFUSED
    assert answers(host, PEERS[0], SWARM[1:]) == {OPEN}


def test_without_block_others_nothing_changes_for_other_hosts(host: FirewallHost) -> None:
    before = answers(host, OTHER)
    host.run(block_others=False)
    assert answers(host, PEERS[0]) == {OPEN}
    assert answers(host, OTHER) == before


def test_the_second_run_changes_nothing(host: FirewallHost) -> None:
    planned = host.run(checking=True, published=published(host), persistent=True)
    before = host.ruleset()
    first = host.run(published=published(host), persistent=True)
    assert planned.changed
    assert planned.descriptions == first.descriptions
    assert before != host.ruleset()
    applied = host.ruleset()
    again = host.run(published=published(host), persistent=True)
    assert (again.changed, again.descriptions) == (False, ())
    assert host.ruleset() == applied


def test_damage_is_repaired(host: FirewallHost) -> None:
    host.run(published=published(host))
    whole = host.ruleset()
    for name in host.damages():
        host.damage(name)
        assert host.ruleset() != whole, name
        assert host.run(published=published(host)).changed, name
        assert (answers(host, PEERS[0]), answers(host, OTHER, SWARM[:2])) == ({OPEN}, {REFUSED}), name
        assert not host.run(published=published(host)).changed, name


def test_a_removed_peer_is_blocked(host: FirewallHost) -> None:
    host.run()
    removal = host.run(peers=[host.address(PEERS[0])])
    assert any("remove peer" in text for text in removal.descriptions)
    assert answers(host, PEERS[0]) == {OPEN}
    assert answers(host, PEERS[1]) == {REFUSED}


def test_a_new_peer_is_allowed(host: FirewallHost) -> None:
    host.run(peers=[host.address(PEERS[0])])
    assert answers(host, PEERS[1]) == {REFUSED}
    host.run()
    assert answers(host, PEERS[1]) == {OPEN}


def test_a_change_never_interrupts_the_rules(host: FirewallHost) -> None:
    host.run()
    results: dict[str, list[str]] = {PEERS[0]: [], OTHER: []}
    ended = threading.Event()
    watched = 0

    def watch(who: str) -> None:
        while not ended.is_set():
            # UDP packets are not sent again. A slow host answers late, a firewall that drops the packet never.
            results[who].append(host.connect(who, "udp", 7946, timeout=20))

    watchers = [threading.Thread(target=watch, args=(who,)) for who in results]
    for each in watchers:
        each.start()
    try:
        # Change the rules until both clients have sent enough packets during the changes.
        for peers in (1, 2) * 30:
            count = len(results[PEERS[0]])
            assert host.run(peers=[host.address(who) for who in PEERS[:peers]]).changed
            watched += len(results[PEERS[0]]) > count
            if watched >= 10 and min(len(each) for each in results.values()) > 50:
                break
    finally:
        ended.set()
        for each in watchers:
            each.join()
    assert set(results[PEERS[0]]) == {OPEN}
    assert OPEN not in results[OTHER], "refused, or silent after the rate limit of the kernel"
    assert watched >= 10 and min(len(each) for each in results.values()) > 50


def test_rules_of_others_stay(host: FirewallHost) -> None:
    before = host.ruleset()
    host.add_foreign_rules()
    foreign = host.ruleset()
    assert foreign != before
    host.run(published=published(host))
    host.run(role="worker", peers=[host.address(PEERS[0])], encrypted=False, published=[])
    assert not missing_lines(foreign, host.ruleset())
    host.run(state="absent")
    host.settle()
    assert host.ruleset() == foreign


def missing_lines(before: str, after: str) -> list[str]:
    """The lines that are in `before` and not in `after`."""
    left = after.splitlines()
    missing = []
    for line in before.splitlines():
        if line in left:
            left.remove(line)
        else:
            missing.append(line)
    return missing


def test_absent_removes_only_the_rules_of_the_module(host: FirewallHost) -> None:
    before = host.ruleset()
    host.run(published=published(host), persistent=True)
    assert host.run(state="absent").changed
    host.settle()
    assert host.ruleset() == before
    assert not host.run(state="absent").changed


def test_only_the_sources_reach_a_published_port(host: FirewallHost) -> None:
    reached = {port: host.connect(OTHER, "tcp", port) for port in (8080, 9090)}
    assert reached == {8080: OPEN, 9090: OPEN}
    done = host.run(published=published(host))
    assert any("block 8080/tcp and 9090/tcp for other clients" in text for text in done.descriptions)
    assert {who: host.connect(who, "tcp", 8080) for who in (*PEERS, OTHER)} == {"first": OPEN, "second": SILENT, "other": SILENT}
    assert {who: host.connect(who, "tcp", 9090) for who in (*PEERS, OTHER)} == {"first": OPEN, "second": OPEN, "other": SILENT}
    assert {who: host.connect(who, "tcp", 9090, 6) for who in (PEERS[0], OTHER)} == {"first": OPEN, "other": SILENT}
    assert host.connect(OTHER, "tcp", 22) == OPEN
    host.run(published=[{"port": 8080, "protocol": "tcp", "sources": []}])
    assert {who: host.connect(who, "tcp", 8080) for who in (*PEERS, OTHER)} == dict.fromkeys((*PEERS, OTHER), SILENT)
    assert host.connect(OTHER, "tcp", 9090) == OPEN
    host.run(published=[{"port": 8080, "protocol": "tcp", "sources": ["0.0.0.0/0", "10.0.0.0/8", "::/0"]}])
    assert host.connect(OTHER, "tcp", 8080) == OPEN
    host.run()
    assert host.connect(OTHER, "tcp", 8080) == OPEN


def test_an_unconfirmed_change_is_rolled_back(host: FirewallHost) -> None:
    host.run(role="worker", peers=[host.address(PEERS[0])], encrypted=False, published=published(host))
    before = host.ruleset()
    done = host.run(published=published(host)[1:], confirm_within=1)
    assert any("unless a new SSH connection confirms" in text for text in done.descriptions)
    host.wait_for_rollback()
    assert host.ruleset() == before
    assert answers(host, PEERS[1], SWARM[:2]) == {REFUSED}
    assert not host.run(role="worker", peers=[host.address(PEERS[0])], encrypted=False, published=published(host)).changed


def test_the_rules_survive_a_reload_of_the_firewall(host: FirewallHost) -> None:
    host.run(published=published(host), persistent=True)
    applied = host.ruleset()
    host.reload()
    assert host.ruleset() == applied
    assert (answers(host, PEERS[0]), answers(host, OTHER)) == ({OPEN}, {REFUSED})
    assert {who: host.connect(who, "tcp", 8080) for who in (PEERS[0], OTHER)} == {"first": OPEN, "other": SILENT}
    assert not host.run(published=published(host), persistent=True).changed


def test_the_rules_load_at_boot(host: FirewallHost) -> None:
    host.run(published=published(host), persistent=True)
    applied = host.ruleset()
    host.reboot()
    assert host.ruleset() == applied
    assert not host.run(published=published(host), persistent=True).changed
    assert (answers(host, PEERS[0]), answers(host, OTHER)) == ({OPEN}, {REFUSED})
    host.run(state="absent")
    host.settle()
    bare = host.ruleset()
    host.reboot()
    assert host.ruleset() == bare


def test_rules_that_are_not_persistent_do_not_load_at_boot(host: FirewallHost) -> None:
    host.run(persistent=True)
    descriptions = host.run(persistent=False).descriptions
    assert descriptions == ("no longer load rules at boot",)
    host.reboot()
    assert host.connect(PEERS[0], "tcp", 2377) in ((OPEN,) if host.open_by_default else (REFUSED, SILENT, CLOSED))
    assert host.run(persistent=False).changed


def test_an_invalid_option_changes_nothing(host: FirewallHost) -> None:
    before = host.ruleset()
    with pytest.raises(SwarmError, match="peers"):
        host.run(peers=["10.99.0.0/24"])
    assert host.ruleset() == before
