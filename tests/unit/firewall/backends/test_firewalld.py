# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module on a host with firewalld."""

from typing import Any
from xml.etree import ElementTree

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import reconcile
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.work import Outcome
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply import FirewallWork
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.backends import firewalld_policy


@pytest.fixture
def firewalld(host: Any) -> Any:
    return host.start_firewalld()


def run(host: Any, options: dict[str, Any], checking: bool = False) -> Outcome:
    outcome = Outcome()
    reconcile(FirewallWork(options, host), checking, outcome)
    return outcome


def descriptions(outcome: Outcome) -> list[str]:
    return [step.description for step in outcome.steps]


def own_rules(firewalld: Any) -> dict[str, Any]:
    return {
        "policy": {**firewalld.policies["meshwork-swarm"], "rich rules": sorted(firewalld.policies["meshwork-swarm"]["rich rules"])},
        "sets": firewalld.sets,
    }


def test_only_the_first_run_reloads_firewalld(host: Any, firewalld: Any, options: dict[str, Any]) -> None:
    first = run(host, options)
    words = (
        "allow 2377/tcp, 4789/udp, 7946/tcp, 7946/udp and ESP from 3 peers; "
        "block 2377/tcp, 4789/udp, 7946/tcp and 7946/udp for other hosts; apply these rules to incoming packets"
    )
    assert descriptions(first) == [f"permanent: {words}", f"reload firewalld: {words}"]
    assert "before Engine 29" in first.steps[1].impact
    assert firewalld.reloads == 1
    assert firewalld.sets == {"meshwork-swarm-4": ["10.9.0.11", "10.9.0.12"], "meshwork-swarm-6": ["fd00:9::11"]}
    assert descriptions(run(host, options)) == []
    assert firewalld.reloads == 1


def test_the_module_waits_for_a_slow_reload(host: Any, firewalld: Any, options: dict[str, Any]) -> None:
    firewalld.zones["public"]["ports"].append("8080/tcp")
    firewalld.slow = 3
    assert len(descriptions(run(host, options))) == 2
    assert firewalld.reloads == 1 and firewalld.zones["public"]["ports"] == ["8080/tcp"]
    assert [command for command in host.commands if command.endswith("--state")] == ["firewall-cmd --state"] * 3
    assert descriptions(run(host, options)) == []


def test_the_module_fails_if_firewalld_does_not_answer(host: Any, firewalld: Any, options: dict[str, Any]) -> None:
    firewalld.slow = 9
    with pytest.raises(SwarmError, match=r"`firewall-cmd --reload` failed .* Did not receive a reply"):
        run(host, options)


def test_check_mode_returns_the_same_steps_and_changes_nothing(new_host: Any, options: dict[str, Any]) -> None:
    dry, real = new_host(), new_host()
    dry.start_firewalld()
    real.start_firewalld()
    assert run(dry, options, checking=True).shown(True) == run(real, options).shown(False)
    assert (dry.files, dry.firewalld.policies, dry.firewalld.reloads) == ({}, {}, 0)


def test_runtime_settings_of_zones_survive_the_reload(host: Any, firewalld: Any, options: dict[str, Any]) -> None:
    firewalld.zones["public"]["ports"] += ["8080/tcp", "8081/tcp"]
    firewalld.zones["public"]["services"].remove("ssh")
    firewalld.zones["public"]["rich rules"].append('rule family="ipv4" source address="192.0.2.1" drop')
    firewalld.zones["docker"]["interfaces"].append("docker0")
    before = {zone: dict(fields) for zone, fields in firewalld.zones.items()}
    first = run(host, options)
    assert descriptions(first)[1].endswith("restore the runtime settings of zones public, docker")
    assert firewalld.zones == before


def test_a_new_peer_needs_no_reload_and_no_new_rule(host: Any, firewalld: Any, options: dict[str, Any]) -> None:
    run(host, options)
    host.commands.clear()
    assert descriptions(run(host, {**options, "peers": [*options["peers"], "10.9.0.13"]})) == [
        "permanent: add peer 10.9.0.13",
        "IPv4: add peer 10.9.0.13",
    ]
    assert [command for command in host.commands if "--add" in command] == ["firewall-cmd --ipset=meshwork-swarm-4 --add-entry=10.9.0.13"]
    assert firewalld.reloads == 1
    run(host, {**options, "peers": ["10.9.0.13"]})
    assert firewalld.sets == {"meshwork-swarm-4": ["10.9.0.13"], "meshwork-swarm-6": []}


def damage_runtime_rule(host: Any) -> None:
    rules = host.firewalld.policies["meshwork-swarm"]["rich rules"]
    rules.remove(next(rule for rule in rules if '"2377"' in rule and "ipv4" in rule and "accept" in rule))


def damage_runtime_port(host: Any) -> None:
    host.firewalld.policies["meshwork-swarm"]["ports"].append("7/tcp")


def damage_runtime_set(host: Any) -> None:
    host.firewalld.sets["meshwork-swarm-6"].append("fd00:9::bad")


def damage_permanent_rule(host: Any) -> None:
    lines = host.files[firewalld_policy.POLICY_FILE].splitlines(keepends=True)
    host.files[firewalld_policy.POLICY_FILE] = "".join(line for line in lines if "esp" not in line)


def damage_permanent_set(host: Any) -> None:
    del host.files[firewalld_policy.SET_FILE[4]]


def damage_set_type(host: Any) -> None:
    host.files[firewalld_policy.SET_FILE[4]] = host.files[firewalld_policy.SET_FILE[4]].replace("hash:ip", "hash:net")


def damage_priority(host: Any) -> None:
    host.firewalld.policies["meshwork-swarm"]["priority"] = ["100"]


DAMAGE = [
    (damage_runtime_rule, "runtime: allow 2377/tcp from 3 peers", 1),
    (damage_runtime_port, "runtime: remove the unknown rule 'port 7/tcp'", 1),
    (damage_runtime_set, "IPv6: remove peer fd00:9::bad", 1),
    (damage_permanent_rule, "permanent: allow ESP from 3 peers", 1),
    (damage_permanent_set, "permanent: restore policy meshwork-swarm and its ipsets", 1),
    (damage_set_type, "permanent: restore policy meshwork-swarm and its ipsets", 1),
    (damage_priority, "reload firewalld: apply these rules to incoming packets", 2),
]


@pytest.mark.parametrize(("damage", "description", "reloads"), DAMAGE)
def test_damage_is_repaired_with_the_smallest_change(
    new_host: Any, options: dict[str, Any], damage: Any, description: str, reloads: int
) -> None:
    host, whole = new_host(), new_host()
    for each in (host, whole):
        each.start_firewalld()
        run(each, options)
    damage(host)
    assert descriptions(run(host, options)) == [description]
    assert own_rules(host.firewalld) == own_rules(whole.firewalld)
    assert host.files == whole.files
    assert host.firewalld.reloads == reloads


def test_peers_are_allowed_before_other_hosts_are_blocked(host: Any, firewalld: Any, options: dict[str, Any]) -> None:
    run(host, options)
    firewalld.policies["meshwork-swarm"]["rich rules"].clear()
    adding = run(host, options).steps[0].call.actions[0].argv
    accepts = [index for index, word in enumerate(adding) if word.endswith("accept")]
    rejects = [index for index, word in enumerate(adding) if "reject" in word]
    assert max(accepts) < min(rejects)
    removing = run(host, {**options, "state": "absent"}).steps[0].call.actions[0].argv
    accepts = [index for index, word in enumerate(removing) if word.endswith("accept")]
    rejects = [index for index, word in enumerate(removing) if "reject" in word]
    assert max(rejects) < min(accepts)


def test_absent_removes_the_rules_without_a_reload(host: Any, firewalld: Any, options: dict[str, Any]) -> None:
    host.files["/etc/firewalld/policies/other.xml"] = "<policy/>"
    run(host, options)
    host.files[f"{firewalld_policy.POLICY_FILE}.old"] = "<policy/>"
    run(host, {**options, "state": "absent"})
    assert host.files == {"/etc/firewalld/policies/other.xml": "<policy/>"}
    assert firewalld.policies["meshwork-swarm"]["rich rules"] == []
    assert firewalld.sets == {"meshwork-swarm-4": [], "meshwork-swarm-6": []}
    assert firewalld.reloads == 1
    assert descriptions(run(host, {**options, "state": "absent"})) == []
    firewalld.answer(("firewall-cmd", "--reload"))
    assert descriptions(run(host, {**options, "state": "absent"})) == []


def test_absent_changes_nothing_on_a_host_without_rules(host: Any, firewalld: Any, options: dict[str, Any]) -> None:
    assert descriptions(run(host, {**options, "state": "absent"})) == []


@pytest.mark.parametrize(
    ("changed", "files", "message"),
    [
        ({"persistent": False}, {}, "persistent: all policies of firewalld are permanent. Set persistent=true"),
        ({}, {firewalld_policy.SET_FILE[4]: "<ipset"}, "/etc/firewalld/ipsets/meshwork-swarm-4.xml is not valid XML"),
    ],
)
def test_problems(host: Any, firewalld: Any, options: dict[str, Any], changed: dict[str, Any], files: dict[str, str], message: str) -> None:
    host.files.update(files)
    with pytest.raises(SwarmError, match=message):
        run(host, {**options, **changed})
    assert firewalld.reloads == 0


def test_the_module_fails_if_firewalld_does_not_support_policies(
    host: Any, firewalld: Any, options: dict[str, Any], monkeypatch: pytest.MonkeyPatch
) -> None:
    def usage(argv: tuple[str, ...]) -> str:
        raise error(2, "usage: see firewall-cmd man page")

    error = type(firewalld).answer.__globals__["Refused"]
    monkeypatch.setattr(firewalld, "answer", usage)
    with pytest.raises(SwarmError, match=r"firewalld: this version does not support policies. Upgrade firewalld to 0.9.0"):
        run(host, options)


HOOK = "! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL"
WEB = {"port": 8080, "protocol": "tcp", "sources": ["peers", "10.0.0.0/8"]}
FOREIGN = ["ipv4", "filter", "INPUT", "0", "-p", "tcp", "--dport", "7", "-j", "DROP"]


def test_published_ports_are_direct_rules_that_survive_a_reload(host: Any, firewalld: Any, options: dict[str, Any]) -> None:
    firewalld.answer(("firewall-cmd", "--permanent", "--direct", "--add-rule", *FOREIGN))
    run(host, options)
    options["published"] = [WEB]
    sentence = "allow 8080/tcp from peers and 8080/tcp from 10.0.0.0/8; block 8080/tcp for other clients"
    assert descriptions(run(host, options)) == [f"permanent: {sentence}", f"runtime: {sentence}"]
    assert firewalld.reloads == 1
    rules = [" ".join(rule) for rule in firewalld.direct]
    assert rules == [
        " ".join(FOREIGN),
        f"ipv4 mangle PREROUTING 0 -s 10.9.0.11,10.9.0.12 {HOOK} -p tcp -m tcp --dport 8080 "
        "-m comment --comment meshwork.swarm: published, peers -j RETURN",
        f"ipv4 mangle PREROUTING 0 -s 10.0.0.0/8 {HOOK} -p tcp -m tcp --dport 8080 "
        "-m comment --comment meshwork.swarm: published -j RETURN",
        f"ipv6 mangle PREROUTING 0 -s fd00:9::11 {HOOK} -p tcp -m tcp --dport 8080 "
        "-m comment --comment meshwork.swarm: published, peers -j RETURN",
        *(
            f"ipv{family} mangle PREROUTING 1 {HOOK} -p tcp -m tcp --dport 8080 "
            "-m comment --comment meshwork.swarm: published, other clients -j DROP"
            for family in (4, 6)
        ),
    ]
    firewalld.answer(("firewall-cmd", "--reload"))
    assert [" ".join(rule) for rule in firewalld.direct] == rules
    assert descriptions(run(host, options)) == []
    del firewalld.direct[2]
    assert descriptions(run(host, options)) == ["runtime: allow 8080/tcp from 10.0.0.0/8"]
    run(host, {**options, "state": "absent"})
    assert firewalld.direct == [FOREIGN]
    assert [rule.get("chain") for rule in ElementTree.fromstring(host.files["/etc/firewalld/direct.xml"])] == ["INPUT"]


def test_the_rule_for_local_vxlan_is_a_direct_rule(host: Any, firewalld: Any, options: dict[str, Any]) -> None:
    options["published"] = [WEB]
    run(host, options)
    before = list(firewalld.direct)
    sentence = "block programs on this host from sending to 4789/udp"
    assert descriptions(run(host, {**options, "block_local_vxlan": True})) == [f"permanent: {sentence}", f"runtime: {sentence}"]
    assert [" ".join(rule) for rule in firewalld.direct if rule not in before] == [
        f"ipv{family} filter OUTPUT 0 -p udp -m udp --dport 4789 -m owner --socket-exists "
        "-m comment --comment meshwork.swarm: programs -j DROP"
        for family in (4, 6)
    ]
    assert descriptions(run(host, {**options, "block_local_vxlan": True})) == []
    assert descriptions(run(host, options)) == []
    run(host, {**options, "block_local_vxlan": False})
    assert firewalld.direct == before


def test_the_first_reload_drops_no_direct_rule_of_the_user(host: Any, firewalld: Any, options: dict[str, Any]) -> None:
    rule = "ipv4 mangle PREROUTING 0 -p tcp --dport 9100 -j DROP"
    firewalld.direct.append(rule.split())
    with pytest.raises(SwarmError, match=f"would drop these direct rules: `--add-rule {rule}`"):
        run(host, options)
    assert firewalld.reloads == 0
    firewalld.answer(("firewall-cmd", "--permanent", "--direct", "--add-rule", *rule.split()))
    run(host, options)
    assert (firewalld.reloads, firewalld.direct) == (1, [rule.split()])


def test_the_first_reload_drops_no_passthrough_of_the_user(host: Any, firewalld: Any, options: dict[str, Any]) -> None:
    firewalld.passthroughs = "ipv4 -A INPUT -s 192.0.2.10 -j DROP\n"
    with pytest.raises(SwarmError, match="--add-passthrough ipv4 -A INPUT"):
        run(host, options)
    assert firewalld.reloads == 0
