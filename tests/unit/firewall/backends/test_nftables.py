# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module on a host with nftables. The rulesets are output of nft 1.0.6; nft/applied.json is the result of nft/transaction.nft.

tests/integration/firewall applies the transactions with a real nft.
"""

import copy
import json
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.commands import Command
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import CommandFailed, SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import reconcile
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.work import Outcome
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply import FirewallWork
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.backends import apply_nftables_boot
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.backends.nftables_table import (
    read_entry,
    render_input,
    render_output,
    render_published,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.rules.model import parse_firewall

GOLDEN = Path(__file__).parents[1] / "nft"
PUBLISHED = [
    {"port": 8080, "protocol": "tcp", "sources": ["10.0.0.0/8", "192.0.2.1", "fd00::/8"]},
    {"port": 5353, "protocol": "udp", "sources": []},
]
Objects = list[dict[str, Any]]


@pytest.fixture
def requested(options: dict[str, Any]) -> dict[str, Any]:
    return {**options, "published": PUBLISHED}


@pytest.fixture
def nft(host: Any) -> Any:
    """A host with nft and rules of the administrator."""
    host.programs.add("nft")
    host.ruleset = (GOLDEN / "administrators.json").read_text()
    return host


@pytest.fixture
def applied(nft: Any, requested: dict[str, Any]) -> Any:
    """The same host after the rules are applied."""
    write_files(nft, requested)
    nft.ruleset = (GOLDEN / "applied.json").read_text()
    return nft


def write_files(nft: Any, options: dict[str, Any]) -> None:
    """Apply all steps of a run except the change of the ruleset."""
    for step in planned(nft, options)[1:]:
        nft.do(step.call)


def planned(nft: Any, options: dict[str, Any]) -> list[Any]:
    work = FirewallWork(options, nft)
    plan = work.plan(work.read())
    assert plan.problems == ()
    assert work.plan(plan.after).steps == (), "the plan is complete"
    return list(plan.steps)


def transaction(step: Any) -> str:
    (command,) = step.call.actions
    assert isinstance(command, Command)
    assert command.argv == ("nft", "-f", "-")
    return command.stdin


def test_the_first_run_is_one_transaction_and_the_files(nft: Any, requested: dict[str, Any]) -> None:
    rules, kept = planned(nft, requested)
    assert transaction(rules) == (GOLDEN / "transaction.nft").read_text()
    allowed = "allow 2377/tcp, 7946/tcp, 7946/udp, ESP, 4789/udp inside IPsec and 4789/udp from 3 peers"
    assert rules.description == (
        f"{allowed}; block 2377,7946/tcp and 4789,7946/udp for other hosts; "
        "allow 2377,7946/tcp and 4789,7946/udp from this host; allow 8080/tcp from 10.0.0.0/8 and 192.0.2.1; "
        "block 5353/udp and 8080/tcp for other clients; apply these rules to incoming packets; allow 8080/tcp from fd00::/8; "
        "allow peers in tables inet filter and ip6 legacy"
    )
    assert kept.description == "load the rules and 3 peers at boot, before Docker starts"
    assert str(kept.call).endswith(f"write {apply_nftables_boot.UNIT_FILE}; systemctl enable --now {apply_nftables_boot.UNIT}")


def test_the_second_run_has_no_steps(applied: Any, requested: dict[str, Any]) -> None:
    applied.commands.clear()
    assert planned(applied, requested) == []
    of_other_firewall = ["iptables-save -t filter", "ip6tables-save -t filter"]
    of_backend = ["nft -j list chains", "nft -j -t list table ip6 legacy"]
    assert applied.commands == [*of_backend, "iptables-save", "nft -j list ruleset", *of_other_firewall]


def test_existing_rules_stay_if_published_is_not_set(applied: Any, requested: dict[str, Any]) -> None:
    assert planned(applied, {**requested, "published": None}) == []
    applied.ruleset = (GOLDEN / "administrators.json").read_text()
    assert "allow 8080/tcp from 10.0.0.0/8 and 192.0.2.1; " in planned(applied, {**requested, "published": None})[0].description


def test_nothing_is_blocked_while_no_manager_can_list_the_nodes(applied: Any, requested: dict[str, Any]) -> None:
    fewer = {**requested, "peers": requested["peers"][:1], "encrypted": False}
    assert planned(applied, {**fewer, "exclusive": False}) == []
    assert "no longer" in planned(applied, fewer)[0].description


def test_the_rules_load_at_boot_from_their_own_files(applied: Any, requested: dict[str, Any]) -> None:
    assert set(applied.files) == {apply_nftables_boot.UNIT_FILE, apply_nftables_boot.RULES_FILE, apply_nftables_boot.OTHER_TABLES_FILE}
    unit = applied.files[apply_nftables_boot.UNIT_FILE].splitlines()
    for line in ("PartOf=nftables.service", "ReloadPropagatedFrom=nftables.service", "WantedBy=multi-user.target nftables.service"):
        assert line in unit
    assert "After=local-fs.target systemd-modules-load.service nftables.service" in unit
    starts, reloads = ([line.partition("=")[2] for line in unit if line.startswith(f"Exec{kind}=")] for kind in ("Start", "Reload"))
    assert starts == reloads == [f"nft -f {apply_nftables_boot.RULES_FILE}", f"-/bin/sh {apply_nftables_boot.OTHER_TABLES_FILE}"]
    for path in list(applied.files):
        whole = applied.files[path]
        applied.files[path] = whole.replace("10.9.0.11", "10.9.0.66") if "10.9.0.11" in whole else f"{whole}# more\n"
        (kept,) = planned(applied, requested)
        applied.do(kept.call)
        assert applied.files[path].replace("# removed from peers4: 10.9.0.66\n", "") == whole
        applied.files[path] = whole
    applied.paths.discard(apply_nftables_boot.LINKS[1])
    assert [step.action for step in planned(applied, requested)] == ["boot"]


def rules(objects: Objects, table: str, chain: str) -> Objects:
    return [each for each in objects if "rule" in each and (each["rule"]["table"], each["rule"]["chain"]) == (table, chain)]


def named(objects: Objects, kind: str, table: str, name: str) -> dict[str, Any]:
    return next(each[kind] for each in objects if kind in each and (each[kind].get("table"), each[kind]["name"]) == (table, name))


def damage_rule(objects: Objects) -> None:
    objects.remove(rules(objects, "meshwork_swarm", "input")[3])


def damage_order(objects: Objects) -> None:
    first, second = rules(objects, "meshwork_swarm", "input")[2:4]
    first["rule"], second["rule"] = second["rule"], first["rule"]


def damage_set(objects: Objects) -> None:
    named(objects, "set", "meshwork_swarm", "peers4")["elem"].append("203.0.113.9")


def damage_foreign_rule(objects: Objects) -> None:
    rule = copy.deepcopy(rules(objects, "meshwork_swarm", "input")[0])
    rule["rule"].pop("comment")
    rule["rule"]["expr"] = [{"accept": None}]
    objects.insert(objects.index(rules(objects, "meshwork_swarm", "input")[0]), rule)


def damage_hook(objects: Objects) -> None:
    named(objects, "chain", "meshwork_swarm", "input")["prio"] = 100


def damage_published(objects: Objects) -> None:
    objects.remove(rules(objects, "meshwork_swarm", "published")[-1])


def damage_jump(objects: Objects) -> None:
    objects.remove(rules(objects, "filter", "input")[0])


def damage_place(objects: Objects) -> None:
    jump = rules(objects, "filter", "input")[0]
    objects.remove(jump)
    objects.append(jump)


def damage_other_set(objects: Objects) -> None:
    named(objects, "set", "filter", "meshwork_swarm_peers4")["elem"].pop()


def damage_other_set_type(objects: Objects) -> None:
    named(objects, "set", "legacy", "meshwork_swarm_peers6")["flags"] = ["interval"]


@pytest.mark.parametrize(
    ("damage", "description"),
    [
        (damage_rule, "allow 7946/tcp from 3 peers"),
        (damage_order, "restore the order of the rules"),
        (damage_set, "remove peer 203.0.113.9"),
        (damage_foreign_rule, "remove the unknown rule 'accept'"),
        (damage_hook, "apply these rules to incoming packets"),
        (damage_published, "block 8080/tcp for other clients"),
        (damage_jump, "apply these rules to incoming packets; allow peers in table inet filter"),
        (damage_place, "apply these rules to incoming packets; allow peers in table inet filter"),
        (damage_other_set, "allow peers in table inet filter"),
        (damage_other_set_type, "allow peers in table ip6 legacy"),
    ],
)
def test_damage_is_described_and_repaired(
    applied: Any, requested: dict[str, Any], damage: Callable[[Objects], None], description: str
) -> None:
    objects = json.loads(applied.ruleset)["nftables"]
    damage(objects)
    applied.ruleset = json.dumps({"nftables": objects})
    step, *others = planned(applied, requested)
    assert [other.action for other in others] == (["boot"] if damage is damage_set else [])
    assert step.description == description
    assert "flush ruleset" not in transaction(step)


def test_absent_removes_only_the_rules_of_the_module(applied: Any, requested: dict[str, Any]) -> None:
    handles = {chain: rules(json.loads(applied.ruleset)["nftables"], "filter", chain)[0]["rule"]["handle"] for chain in ("early", "input")}
    removal, boot = planned(applied, {**requested, "state": "absent"})
    assert removal.description == "remove table inet meshwork_swarm, and the rules for peers in tables inet filter and ip6 legacy"
    lines = transaction(removal).splitlines()
    assert lines[0] == "delete table inet meshwork_swarm"
    assert {line for line in lines if line.startswith("delete rule inet filter")} == {
        f"delete rule inet filter {chain} handle {handle}" for chain, handle in handles.items()
    }
    assert all("meshwork_swarm" in line for line in lines if not line.startswith("delete rule"))
    applied.do(boot.call)
    assert applied.files == {}
    applied.ruleset = (GOLDEN / "administrators.json").read_text()
    assert planned(applied, {**requested, "state": "absent"}) == []


def test_a_host_without_ipv6_has_one_family(nft: Any, requested: dict[str, Any]) -> None:
    nft.paths.discard("/proc/net/if_inet6")
    text = transaction(planned(nft, {**requested, "peers": ["10.9.0.11"]})[0])
    assert not [line for line in text.splitlines() if "peers6" in line or "ip6" in line]


def test_problems(nft: Any, requested: dict[str, Any]) -> None:
    nft.paths.discard("/run/systemd/system")
    with pytest.raises(SwarmError, match=r"persistent: the rules load at boot through systemd, .*\. Set persistent=false"):
        reconcile(FirewallWork(requested, nft), True, Outcome())
    chain = {
        "family": "ip",
        "table": "filter",
        "name": "INPUT",
        "handle": 1,
        "type": "filter",
        "hook": "input",
        "prio": 0,
        "policy": "drop",
    }
    nft.ruleset = json.dumps({"nftables": [{"chain": chain}]})
    with pytest.raises(
        SwarmError, match=r"backend: iptables blocks all unknown packets \(chain ip filter INPUT\).*\. Use backend=iptables"
    ):
        reconcile(FirewallWork({**requested, "backend": "nftables"}, nft), True, Outcome())
    nft.ruleset = "Error: JSON support not compiled-in"
    with pytest.raises(CommandFailed, match="is not a ruleset in JSON"):
        FirewallWork({**requested, "backend": "nftables"}, nft)


def test_a_missing_package_is_returned(host: Any, requested: dict[str, Any]) -> None:
    outcome = Outcome()
    reconcile(FirewallWork({**requested, "backend": "nftables"}, host), True, outcome)
    assert outcome.returned["missing_packages"] == ["nftables"]


def test_a_rule_from_its_text_equals_the_rendered_one(options: dict[str, Any]) -> None:
    sources = ["10.0.0.0/8", "192.0.2.1", "192.0.2.7", "2001:db8::/32", "fd00::7", "peers"]
    published = [{"port": 8080, "protocol": "tcp", "sources": sources}]
    desired = parse_firewall({**options, "published": published, "encrypted": True, "block_local_vxlan": True})
    for family in (4, 6):
        rendered = [*render_input(desired, family), *(render_published(desired, family) or ()), *(render_output(desired, family) or ())]
        for entry in rendered:
            read = read_entry(entry.text)
            assert (read.verb, read.subject, read.port, read.sources) == (entry.verb, entry.subject, entry.port, entry.sources)
