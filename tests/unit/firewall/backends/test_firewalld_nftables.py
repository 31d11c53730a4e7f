# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module on a host whose firewalld has its default backend. firewalld is simulated, and nftables is real."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.commands import Commands
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_own_rules import read_own_rules
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply_rollback import rollback_actions
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.backends.apply_firewalld_nftables import FirewalldOnNftables

from ..guard_service.test_guard import apply, planned, repaired
from ..guard_service.test_guard_kernel import node, pytestmark, shell
from ..test_limits import deploy, limit

__all__ = ["node", "pytestmark"]

LIMITED = {"published": [limit(8082, "peers", "192.0.2.0/24")], "block_local_vxlan": True}
OF_USER = ["ipv4", "mangle", "PREROUTING", "5", "-s", "192.0.2.7", "-j", "DROP"]


@pytest.fixture
def stock(node):
    node.start_firewalld()
    node.firewalld_backend = "nftables"
    return node


@pytest.fixture
def with_direct_rules(stock, options):
    """Up to version 1.7.0, both backends of firewalld got the same direct rules."""
    stock.firewalld.answer(("firewall-cmd", "--permanent", "--direct", "--add-rule", *OF_USER))
    stock.firewalld_backend = "iptables"
    apply(stock, options, **LIMITED)
    stock.firewalld_backend = "nftables"
    stock.commands.clear()
    return stock


def table_limits(port):
    return f"tcp dport {port} drop" in shell("nft list ruleset")


def adds_direct_rule(host):
    return any("--add-rule" in command for command in host.commands)


def test_the_first_and_the_last_limit_need_no_direct_rule_and_no_reload(stock, options):
    apply(stock, options, published=[], encrypted=False)
    assert shell("nft list tables") == ""
    apply(stock, options, **LIMITED)
    assert table_limits(8082) and "meta skuid" in shell("nft list ruleset")
    assert planned(stock, options, published=None).steps == ()
    apply(stock, options, published=[], block_local_vxlan=False)
    assert shell("nft list tables") == ""
    assert not adds_direct_rule(stock) and stock.firewalld.reloads == 1
    assert all(path.startswith("/etc/firewalld/") for path in stock.files)


def test_a_deploy_adds_the_first_limit_to_the_table(stock, options):
    apply(stock, options, published=[])
    assert deploy(stock, limit(9000, "peers")).problems == ()
    assert table_limits(9000) and not adds_direct_rule(stock)


def test_direct_rules_move_without_an_open_limit(with_direct_rules, options):
    host = with_direct_rules
    for step in planned(host, options, published=None).steps:
        host.do(step.call)
        assert table_limits(8082)
    assert host.firewalld.direct == [OF_USER] and host.firewalld.reloads == 1
    assert host.files["/etc/firewalld/direct.xml"].count("<rule") == 1
    assert planned(host, options, **LIMITED).steps == ()


@pytest.mark.parametrize("applied", [1, 2, 3])
def test_an_interrupted_move_is_completed(with_direct_rules, options, applied):
    host = with_direct_rules
    for step in planned(host, options, **LIMITED).steps[:applied]:
        host.do(step.call)
    apply(host, options, published=None)
    assert table_limits(8082) and host.firewalld.direct == [OF_USER]


def test_the_rollback_of_a_move_restores_the_limits_without_a_direct_rule(with_direct_rules, options):
    host = with_direct_rules
    plan = planned(host, options, published=[limit(9000, "peers")])
    for step in plan.steps:
        host.do(step.call)
    host.do(Commands(tuple(rollback_actions(plan, FirewalldOnNftables(host, False, True)))))
    assert table_limits(8082) and not table_limits(9000) and not adds_direct_rule(host)
    apply(host, options, **LIMITED)
    assert planned(host, options, **LIMITED).steps == ()


def test_a_deploy_leaves_the_move_to_the_role(with_direct_rules):
    assert deploy(with_direct_rules, limit(9000, "peers")).problems == ()
    assert any("9000" in rule for rule in with_direct_rules.firewalld.direct)
    assert shell("nft list tables") == ""


@pytest.mark.parametrize(
    ("version", "source", "can_install", "needs_nft"),
    [
        ("2.3.1", "def flush", False, True),
        ("1.3.4", "def may_skip_flush_direct_backends", False, True),
        ("1.3.4", "", False, True),
        ("1.3.3", "def flush", False, False),
        ("1.3.3", "def flush", True, True),
    ],
    ids=["version 2", "RHEL 9", "no source", "Debian 12", "role"],
)
def test_without_nft_only_a_harmless_direct_rule_is_used(stock, options, monkeypatch, version, source, can_install, needs_nft):
    monkeypatch.setattr(f"{FirewalldOnNftables.__module__}.glob", lambda _pattern: ["/fw.py"] if source else [])
    stock.files["/fw.py"] = source
    stock.programs.remove("nft")
    stock.firewalld.version = version
    apply(stock, options, published=[], _can_install=can_install)
    actions = [step.action for step in planned(stock, options, **LIMITED, _can_install=can_install).steps]
    assert ("require" in actions, "direct rules" in actions) == (needs_nft, not needs_nft)


def test_the_guard_and_the_doctor_know_the_table(stock, options):
    apply(stock, options, **LIMITED)
    shell("nft 'flush ruleset; add table inet firewalld; add chain inet firewalld filter_INPUT'")
    assert read_own_rules(stock)["lost"]
    repaired(stock)
    found = read_own_rules(stock)
    assert table_limits(8082) and found["blocks_others"] and not found["lost"]
    assert [entry["port"] for entry in found["published"]] == [8082]


@pytest.mark.parametrize("runs", [True, False])
def test_absent_removes_the_table(stock, options, runs):
    apply(stock, options, **LIMITED)
    if not runs:
        stock.firewalld = None
    apply(stock, options, state="absent")
    assert shell("nft list tables") == ""
    assert not [path for path in stock.files if "nft" in path]


def test_the_limits_follow_a_switch_from_nftables_and_back(node, options):
    apply(node, options, backend="nftables", **LIMITED)
    node.firewalld_backend = "nftables"
    node.programs.add("firewall-cmd")
    apply(node, options, backend="firewalld", start_firewalld=True, published=None)
    assert table_limits(8082) and "2377" not in shell("nft list ruleset")
    node._switch("disable")
    apply(node, options, backend="nftables", published=None)
    assert table_limits(8082) and "2377" in shell("nft list ruleset")


def test_the_limits_follow_firewalld_to_iptables(stock, options):
    apply(stock, options, **LIMITED)
    stock.firewalld_backend = "iptables"
    for step in planned(stock, options, published=None).steps:
        stock.do(step.call)
        assert table_limits(8082) or stock.firewalld.direct
    assert shell("nft list tables") == ""
