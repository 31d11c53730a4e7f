# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module on a host with iptables."""

import re
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import CommandFailed, SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import reconcile
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.work import Outcome
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply import FirewallWork
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.backends import apply_iptables_boot
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.backends.iptables_chain import PUBLISHED, SWARM
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.rules.guard import unit_text as guard_unit_text
from hypothesis import given
from hypothesis import strategies as st

FOREIGN = ["-p tcp -m tcp --dport 8080 -j DROP", "-j FOREIGN"]


def run(host: Any, options: dict[str, Any], checking: bool = False) -> Outcome:
    outcome = Outcome()
    reconcile(FirewallWork(options, host), checking, outcome)
    return outcome


def descriptions(outcome: Outcome) -> list[str]:
    return [step.description for step in outcome.steps]


def test_the_second_run_changes_nothing(host: Any, options: dict[str, Any]) -> None:
    first = run(host, options)
    assert descriptions(first) == [
        "IPv4: add peers 10.9.0.11 and 10.9.0.12",
        "IPv6: add peer fd00:9::11",
        *(
            f"IPv{family}: allow 2377/tcp, 7946/tcp, 7946/udp, ESP, 4789/udp inside IPsec and 4789/udp from 3 peers; "
            "block 2377,7946/tcp and 4789,7946/udp for other hosts; allow 2377,7946/tcp and 4789,7946/udp from this host; "
            "apply these rules to incoming packets"
            for family in (4, 6)
        ),
        "load the rules and 3 peers at boot, before Docker starts",
    ]
    assert host.tables[4].chains["INPUT"] == ['-m comment --comment "meshwork.swarm: ports of the swarm" -j MESHWORK-SWARM']
    assert len(host.tables[4].chains[SWARM.name]) == 10
    again = run(host, options)
    assert (descriptions(again), again.shown(False)["changed"], again.diff) == ([], False, [])


def test_check_mode_returns_the_same_steps_and_changes_nothing(new_host: Any, options: dict[str, Any]) -> None:
    dry, real = new_host(), new_host()
    checked, done = run(dry, options, checking=True), run(real, options)
    assert checked.shown(True) == done.shown(False)
    assert (dry.sets, dry.files, dry.tables[4].save()) == ({}, {}, new_host().tables[4].save())


@pytest.mark.parametrize("firewalld", [False, True])
@pytest.mark.parametrize("state", ["present", "absent"])
def test_the_plan_is_complete(host: Any, options: dict[str, Any], firewalld: bool, state: str) -> None:
    if firewalld:
        host.start_firewalld()
    for found in ("nothing", "something"):
        work = FirewallWork({**options, "state": state, "peers": ["10.9.0.99"]}, host)
        plan = work.plan(work.read())
        assert work.plan(plan.after).steps == (), found
        run(host, options)


def test_a_new_peer_changes_the_set_and_no_rule(host: Any, options: dict[str, Any]) -> None:
    run(host, options)
    host.commands.clear()
    grown = run(host, {**options, "peers": [*options["peers"], "10.9.0.13"]})
    assert descriptions(grown) == ["IPv4: add peer 10.9.0.13", "load the rules and 4 peers at boot, before Docker starts"]
    assert not [command for command in host.commands if "tables-restore" in command or "systemctl enable" in command]


def test_a_deleted_peer_is_removed(host: Any, options: dict[str, Any]) -> None:
    run(host, options)
    run(host, {**options, "peers": ["10.9.0.11"]})
    assert host.sets["meshwork-swarm-4"][1] == ["10.9.0.11"]
    assert host.sets["meshwork-swarm-6"][1] == []
    assert host.files[apply_iptables_boot.SETS_FILE[4]].endswith("add meshwork-swarm-4 10.9.0.11\ndel meshwork-swarm-4 10.9.0.12\n")


@pytest.mark.parametrize("firewalld", [False, True])
def test_nothing_is_blocked_while_no_manager_can_list_the_nodes(host: Any, options: dict[str, Any], firewalld: bool) -> None:
    if firewalld:
        host.start_firewalld()
    run(host, options)
    fewer = {**options, "peers": ["10.9.0.13"], "encrypted": False, "exclusive": False}
    grown = run(host, fewer)
    assert any("add peer 10.9.0.13" in text for text in descriptions(grown)) and "no longer" not in " ".join(descriptions(grown))
    assert grown.returned["peers"] == ["10.9.0.11", "10.9.0.12", "10.9.0.13", "fd00:9::11"]
    assert descriptions(run(host, fewer)) == []
    blocked = run(host, {**fewer, "exclusive": True})
    assert "no longer allow ESP" in " ".join(descriptions(blocked)) and blocked.returned["peers"] == ["10.9.0.13"]


def damage_rule(host: Any) -> None:
    del host.tables[4].chains[SWARM.name][3]


def damage_order(host: Any) -> None:
    host.tables[6].chains[SWARM.name].reverse()


def damage_set(host: Any) -> None:
    host.sets["meshwork-swarm-4"][1].append("203.0.113.9")


def damage_jump(host: Any) -> None:
    host.tables[6].chains["INPUT"].clear()


def damage_jumps(host: Any) -> None:
    host.tables[4].chains["INPUT"].append("-j MESHWORK-SWARM")


def damage_foreign_rule(host: Any) -> None:
    host.tables[4].chains[SWARM.name].insert(0, "-s 203.0.113.9/32 -j ACCEPT")


def damage_file(host: Any) -> None:
    host.files[apply_iptables_boot.RULES_FILE[6]] += "-A OTHER -j DROP\n-A MESHWORK-SWARM -j ACCEPT\n"


def damage_disabled(host: Any) -> None:
    host.paths.discard(apply_iptables_boot.WANTED_LINK)


def damage_unit(host: Any) -> None:
    host.files[apply_iptables_boot.UNIT_FILE] += "ExecStart=true\n"


def damage_peers_unit(host: Any) -> None:
    del host.files[apply_iptables_boot.PEERS_UNIT_FILE]


def damage_flush(host: Any) -> None:
    for table in host.tables.values():
        table.chains = {"INPUT": [], "FORWARD": [], "OUTPUT": []}
    host.sets.clear()


DAMAGE = [
    (damage_rule, "IPv4: allow 7946/tcp from 3 peers"),
    (damage_order, "IPv6: restore the order of the rules"),
    (damage_set, "IPv4: remove peer 203.0.113.9"),
    (damage_jump, "IPv6: apply these rules to incoming packets"),
    (damage_jumps, "IPv4: apply these rules to incoming packets"),
    (damage_foreign_rule, "IPv4: remove the unknown rule '-A MESHWORK-SWARM -s 203.0.113.9/32 -j ACCEPT'"),
    (damage_file, "load the rules and 3 peers at boot, before Docker starts"),
    (damage_disabled, "load the rules and 3 peers at boot, before Docker starts"),
    (damage_unit, "load the rules and 3 peers at boot, before Docker starts"),
    (damage_peers_unit, "load the rules and 3 peers at boot, before Docker starts"),
]


def without_removed_peers(files: dict[str, str]) -> dict[str, str]:
    return {path: re.sub(r"(?m)^del .*\n", "", text) for path, text in files.items()}


@pytest.mark.parametrize(("damage", "description"), DAMAGE)
def test_damage_is_repaired(new_host: Any, options: dict[str, Any], damage: Any, description: str) -> None:
    host, whole = new_host(), new_host()
    for each in (host, whole):
        run(each, options)
    damage(host)
    remembered = ["load the rules and 3 peers at boot, before Docker starts"] if damage is damage_set else []
    assert descriptions(run(host, options)) == [description, *remembered]
    assert host.tables == whole.tables
    assert without_removed_peers(host.files) == whole.files
    assert {name: set(members) for name, (_kind, members) in host.sets.items()} == {
        name: set(members) for name, (_kind, members) in whole.sets.items()
    }
    assert apply_iptables_boot.WANTED_LINK in host.paths


@given(
    st.lists(st.sampled_from([damage for damage, _description in DAMAGE]), max_size=4, unique=True),
    st.booleans(),
    st.sampled_from(["manager", "worker"]),
)
def test_any_damage_and_change_end_in_the_same_rules(made: Any, damages: list[Any], flushed: bool, role: str) -> None:
    make, options = made
    host, whole = make(), make()
    run(host, options)
    for damage in damages:
        damage(host)
    if flushed:
        damage_flush(host)
    requested = {**options, "role": role, "peers": ["10.9.0.12", "fd00:9::13"]}
    run(host, requested)
    run(whole, requested)
    assert host.tables == whole.tables
    assert without_removed_peers(host.files) == whole.files


def test_rules_of_others_and_of_docker_stay(host: Any, options: dict[str, Any]) -> None:
    host.tables[4].chains.update({"INPUT": list(FOREIGN), "FOREIGN": ["-j RETURN"], "DOCKER-USER": ["-j RETURN"]})
    host.sets["foreign"] = ("hash:ip family inet", ["192.0.2.1"])
    before = host.tables[4].save(), dict(host.sets)
    run(host, options)
    assert host.tables[4].chains["INPUT"][1:] == FOREIGN
    run(host, {**options, "role": "worker", "peers": ["10.9.0.11"]})
    run(host, {**options, "state": "absent"})
    assert (host.tables[4].save(), host.sets) == before


def test_absent_removes_all_rules_of_the_module(host: Any, options: dict[str, Any]) -> None:
    before = host.tables[4].save(), host.tables[6].save()
    run(host, options)
    gone = run(host, {**options, "state": "absent"})
    assert len(gone.steps) == 3
    assert (host.tables[4].save(), host.tables[6].save(), host.sets, host.files) == (*before, {}, {})
    assert apply_iptables_boot.WANTED_LINK not in host.paths
    assert descriptions(run(host, {**options, "state": "absent"})) == []


@pytest.mark.parametrize("change", [{"state": "absent"}, {"persistent": False}])
def test_the_saved_rules_of_the_administrator_load_without_the_peers(host: Any, options: dict[str, Any], change: dict[str, Any]) -> None:
    """`netfilter-persistent save` has also saved the rules of this module. Without their sets, the host would boot without a firewall."""
    host.tables[4].chains["INPUT"] = list(FOREIGN)
    before = host.tables[4].save()
    run(host, {**options, "published": [{"port": 80, "protocol": "tcp", "sources": ["peers"]}]})
    host.files["/etc/iptables/rules.v4"] = host.tables[4].save()
    assert run(host, {**options, **change}).steps[-1].description == "no longer load rules at boot"
    assert host.files == {"/etc/iptables/rules.v4": before}
    assert descriptions(run(host, {**options, **change})) == []


def test_rules_that_are_not_persistent_do_not_load_at_boot(host: Any, options: dict[str, Any]) -> None:
    run(host, options)
    assert descriptions(run(host, {**options, "persistent": False})) == ["no longer load rules at boot"]
    assert host.files == {}
    assert descriptions(run(host, {**options, "persistent": False})) == []


def test_a_host_without_ipv6_has_one_family(host: Any, options: dict[str, Any]) -> None:
    host.paths.discard("/proc/net/if_inet6")
    with pytest.raises(
        SwarmError,
        match=r"peers: fd00:9::11 is an IPv6 address, and IPv6 is disabled .*\. Enable IPv6, or use IPv4 addresses",
    ):
        run(host, options)
    run(host, {**options, "peers": ["10.9.0.11"]})
    assert list(host.sets) == ["meshwork-swarm-4"]
    assert "ip6tables-restore" not in host.files[apply_iptables_boot.UNIT_FILE]


def test_a_missing_package_is_a_step_in_check_mode_and_an_error_in_a_real_run(host: Any, options: dict[str, Any]) -> None:
    host.programs.discard("ipset")
    checked = run(host, options, checking=True)
    assert descriptions(checked)[0] == "install package ipset"
    assert checked.returned["missing_packages"] == ["ipset"]
    outcome = Outcome()
    with pytest.raises(SwarmError, match="Package ipset is not installed on this host"):
        reconcile(FirewallWork(options, host), False, outcome)
    assert outcome.shown(False)["missing_packages"] == ["ipset"]
    assert (outcome.done, host.sets) == (0, {})
    assert descriptions(run(host, {**options, "state": "absent"})) == []


def test_rules_at_boot_need_systemd(host: Any, options: dict[str, Any]) -> None:
    host.paths.discard("/run/systemd/system")
    with pytest.raises(SwarmError, match=r"persistent: the rules load at boot through systemd, .*\. Set persistent=false"):
        run(host, options)
    run(host, {**options, "persistent": False})
    assert host.files == {}


def test_an_ipset_of_another_type_is_a_problem(host: Any, options: dict[str, Any]) -> None:
    host.sets["meshwork-swarm-4"] = ("hash:net family inet", ["10.0.0.0/8"])
    with pytest.raises(SwarmError, match="meshwork-swarm-4: an ipset with this name exists, and its type is not hash:ip family inet"):
        run(host, options)
    assert host.sets["meshwork-swarm-4"][1] == ["10.0.0.0/8"]


WEB = {"port": 8080, "protocol": "tcp", "sources": ["peers", "10.0.0.0/8", "fd00::7"]}
CLOSED = {"port": 53, "protocol": "udp", "sources": []}


def test_rules_for_published_ports_come_before_docker(host: Any, options: dict[str, Any]) -> None:
    run(host, options)
    options["published"] = [WEB, CLOSED]
    assert descriptions(run(host, options)) == [
        "IPv4: allow 8080/tcp from peers and 8080/tcp from 10.0.0.0/8; block 53/udp and 8080/tcp for other clients",
        "IPv6: allow 8080/tcp from peers and 8080/tcp from fd00::7; block 53/udp and 8080/tcp for other clients",
        "load the rules and 3 peers at boot, before Docker starts",
    ]
    hook = "! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL"
    hook += ' -m comment --comment "meshwork.swarm: published ports"'
    assert host.tables[4].mangle == {
        "PREROUTING": [f"{hook} -j MESHWORK-PUBLISHED"],
        "MESHWORK-PUBLISHED": [
            '-p udp -m udp --dport 53 -m comment --comment "meshwork.swarm: published, other clients" -j DROP',
            '-p tcp -m tcp --dport 8080 -m set --match-set meshwork-swarm-4 src -m comment --comment "meshwork.swarm: published" -j RETURN',
            '-s 10.0.0.0/8 -p tcp -m tcp --dport 8080 -m comment --comment "meshwork.swarm: published" -j RETURN',
            '-p tcp -m tcp --dport 8080 -m comment --comment "meshwork.swarm: published, other clients" -j DROP',
        ],
    }
    assert any(rule.startswith("-s fd00::7/128 ") for rule in host.tables[6].mangle[PUBLISHED.name])
    assert descriptions(run(host, options)) == []
    unit = host.files[apply_iptables_boot.UNIT_FILE]
    for key in ("ExecStart", "ExecReload"):
        assert len(re.findall(f"^{key}=.*ip6tables --wait=10 -t mangle -I PREROUTING ! -i lo ", unit, re.MULTILINE)) == 1
    assert "*mangle\n:MESHWORK-PUBLISHED - [0:0]" in host.files[apply_iptables_boot.RULES_FILE[6]]


def test_local_vxlan_is_blocked(host: Any, options: dict[str, Any]) -> None:
    run(host, options)
    untouched = host.tables[4].save()
    blocked = {**options, "block_local_vxlan": True, "data_path_port": 4790}
    texts = descriptions(run(host, blocked))
    assert all(
        f"IPv{family}: " in line and "block programs on this host from sending to 4790/udp" in line
        for family, line in zip((4, 6), texts, strict=False)
    )
    assert host.tables[4].chains["OUTPUT"] == [
        '-p udp -m comment --comment "meshwork.swarm: packets of programs on this host" -j MESHWORK-OUTPUT'
    ]
    assert host.tables[4].chains["MESHWORK-OUTPUT"] == [
        '-p udp -m udp --dport 4790 -m owner --socket-exists -m comment --comment "meshwork.swarm: programs" -j DROP'
    ]
    assert host.files[apply_iptables_boot.RULES_FILE[4]].count("*filter") == 1
    assert descriptions(run(host, blocked)) == []
    assert (
        descriptions(run(host, {**blocked, "block_local_vxlan": False}))[0]
        == "IPv4: no longer block programs on this host from sending to 4790/udp"
    )
    run(host, options)
    assert host.tables[4].save() == untouched


def test_systemd_reads_a_changed_unit(host: Any, options: dict[str, Any]) -> None:
    run(host, options)
    host.commands.clear()
    unit = host.files[apply_iptables_boot.UNIT_FILE]
    run(host, {**options, "published": [WEB]})
    assert host.files[apply_iptables_boot.UNIT_FILE] != unit
    assert host.commands.count("systemctl enable --now meshwork-swarm-firewall.service") == 1


def test_rules_for_published_ports_are_repaired_and_removed(host: Any, options: dict[str, Any]) -> None:
    untouched = host.tables[4].save()
    options["published"] = [WEB]
    run(host, options)
    whole = host.tables[4].save()
    host.tables[4].mangle["PREROUTING"].clear()
    del host.tables[4].mangle[PUBLISHED.name][0]
    assert descriptions(run(host, options)) == ["IPv4: allow 8080/tcp from peers; apply these rules to incoming packets"]
    assert host.tables[4].save() == whole
    host.tables[4].mangle["PREROUTING"].insert(0, "-j ACCEPT")
    assert descriptions(run(host, options)) == ["IPv4: apply these rules to incoming packets"]
    del host.tables[4].mangle["PREROUTING"][1]

    options["published"] = []
    assert descriptions(run(host, options))[0].startswith(
        "IPv4: no longer allow 8080/tcp from peers and 8080/tcp from 10.0.0.0/8; no longer block"
    )
    assert host.tables[4].mangle == {"PREROUTING": []}
    assert descriptions(run(host, options)) == []
    options["published"] = [WEB]
    run(host, options)
    run(host, {**options, "state": "absent"})
    assert host.tables[4].save() == untouched


def test_the_error_of_a_program_is_in_the_message(host: Any, options: dict[str, Any]) -> None:
    run(host, options)
    host.tables[4].chains["OTHER"] = ["-j MESHWORK-SWARM"]
    with pytest.raises(
        CommandFailed, match=r"`iptables-restore --noflush --wait=10 <<< 5 lines` failed \(status 1\): iptables: Too many links"
    ):
        run(host, {**options, "state": "absent"})


def test_no_unit_takes_the_lock_while_the_script_of_another_role_runs_at_boot() -> None:
    guard_order = [line for line in guard_unit_text("/usr/bin/python3").splitlines() if line.startswith("After=")]
    assert "Before=firewall.service" in apply_iptables_boot.unit_text((4, 6), [SWARM]).splitlines()
    assert "firewall.service" in guard_order[0].split()


def test_the_unit_loads_only_its_own_rules_before_docker() -> None:
    unit = apply_iptables_boot.unit_text((4, 6), [SWARM])
    assert "Before=network-pre.target docker.service shutdown.target" in unit
    assert "[Install]\nWantedBy=multi-user.target\n" in unit
    commands = [line for line in unit.splitlines() if line.startswith("ExecStart=")]
    assert len(commands) == 8
    assert all("--noflush" in command for command in commands if "-restore " in command)
    assert commands.index(f"ExecStart=ipset -exist -file {apply_iptables_boot.SETS_FILE[4]} restore") == 0


def test_the_peers_exist_before_the_saved_rules_of_the_administrator_load(host: Any, options: dict[str, Any]) -> None:
    """`netfilter-persistent save` saves the rules with the sets, too. Without the sets, iptables-restore refuses the whole file."""
    run(host, options)
    peers, rules = (host.files[path].splitlines() for path in (apply_iptables_boot.PEERS_UNIT_FILE, apply_iptables_boot.UNIT_FILE))
    (before,) = (line for line in peers if line.startswith("Before="))
    assert {"netfilter-persistent.service", "iptables.service", "ip6tables.service"} <= set(before.partition("=")[2].split())
    assert [line for line in peers if line.startswith("Exec")] == [
        f"ExecStart=ipset -exist -file {path} restore" for path in apply_iptables_boot.SETS_FILE.values()
    ]
    assert f"Wants=network-pre.target {apply_iptables_boot.PEERS_UNIT}" in rules
