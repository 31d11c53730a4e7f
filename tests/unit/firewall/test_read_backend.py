# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The choice of the backend, and the problems of a host."""

import json
import re
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import CommandFailed
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall import read_backend
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.read_backend import (
    FIREWALLD_LINK,
    FIREWALLD_UNIT,
    Active,
    choose,
    previous_backends,
    read_active,
)

NOTHING = Active()
FIREWALLD = Active(firewalld_installed=True, firewalld=True)
STOPPED = Active(firewalld_installed=True)
AT_BOOT = Active(firewalld_installed=True, firewalld_at_boot=True)
UFW = Active(ufw=True)
NFTABLES = Active(nftables=("table inet filter",))
SERVICE = Active(nftables=("nftables.service",))
OWN_RULES_IN_NFTABLES = Active(ours=("nftables",))
OWN_RULES_IN_IPTABLES = Active(ours=("iptables",))
FIREWALLD_AND_NFTABLES = Active(firewalld_installed=True, firewalld=True, nftables=("table inet filter",))
UFW_AND_NFTABLES = Active(ufw=True, nftables=("nftables.service",))
BOTH = Active(firewalld_installed=True, firewalld=True, ufw=True)


@pytest.mark.parametrize(
    ("backend", "active", "chosen"),
    [
        ("auto", NOTHING, "iptables"),
        ("auto", STOPPED, "iptables"),
        ("auto", FIREWALLD, "firewalld"),
        ("firewalld", FIREWALLD, "firewalld"),
        ("iptables", NOTHING, "iptables"),
        ("auto", UFW, "ufw"),
        ("ufw", UFW, "ufw"),
        ("iptables", UFW, "iptables"),
        ("auto", NFTABLES, "nftables"),
        ("auto", OWN_RULES_IN_NFTABLES, "nftables"),
        ("auto", OWN_RULES_IN_IPTABLES, "iptables"),
        ("nftables", NOTHING, "nftables"),
        ("iptables", NFTABLES, "iptables"),
    ],
)
def test_auto_uses_the_active_firewall(backend: str, active: Active, chosen: str) -> None:
    assert choose(backend, active, present=True) == (chosen, ())


@pytest.mark.parametrize(
    ("backend", "active", "reason"),
    [
        ("auto", BOTH, "firewalld and ufw are both active"),
        ("firewalld", BOTH, "firewalld and ufw are both active"),
        ("ufw", NOTHING, "ufw is not active"),
        ("firewalld", NOTHING, "firewalld is not installed"),
        ("firewalld", STOPPED, "firewalld is not running"),
        ("firewalld", Active(firewalld_installed=True, ufw=True), "firewalld cannot start while ufw is active"),
        ("iptables", FIREWALLD, "firewalld is running, and would remove or ignore the rules of iptables"),
        ("nftables", FIREWALLD, "firewalld is running, and would remove or ignore the rules of nftables"),
        ("auto", FIREWALLD_AND_NFTABLES, "firewalld is active, and this host also has rules of nftables (table inet filter)"),
        ("auto", UFW_AND_NFTABLES, "ufw is active, and this host also has rules of nftables (nftables.service)"),
        ("nftables", UFW_AND_NFTABLES, "ufw is active, and this host also has rules of nftables"),
        ("auto", AT_BOOT, "firewalld is not running, but starts at the next boot"),
        ("iptables", AT_BOOT, "firewalld is not running, but starts at the next boot"),
    ],
)
def test_a_problem_has_a_reason_and_a_fix(backend: str, active: Active, reason: str) -> None:
    _chosen, (problem,) = choose(backend, active, present=True)
    assert problem.item == "backend"
    assert reason in problem.reason
    assert problem.fix


@pytest.mark.parametrize("active", [STOPPED, AT_BOOT])
def test_firewalld_can_start_with_the_option(active: Active) -> None:
    assert choose("firewalld", active, present=True, start=True) == ("firewalld", ())
    assert choose("firewalld", NOTHING, present=True, start=True)[1]


@pytest.mark.parametrize(
    ("chosen", "ours", "previous"),
    [("firewalld", ("iptables",), ("iptables",)), ("ufw", ("iptables",), ()), ("iptables", ("iptables", "nftables"), ("nftables",))],
)
def test_other_backends_with_rules_are_previous_ones(chosen: str, ours: tuple[str, ...], previous: tuple[str, ...]) -> None:
    assert previous_backends(chosen, Active(ours=ours)) == previous


def test_a_firewalld_that_starts_at_the_next_boot_is_detected(host: Any) -> None:
    host.programs.add("firewall-cmd")
    assert not read_active(host).firewalld_at_boot
    host.paths.add(FIREWALLD_LINK)
    assert read_active(host) == AT_BOOT
    host.files[FIREWALLD_UNIT] = ""
    assert read_active(host) == STOPPED
    host.files[FIREWALLD_UNIT] = "[Service]"
    assert read_active(host) == AT_BOOT
    host.programs.discard("firewall-cmd")
    assert read_active(host) == NOTHING


def test_rules_can_be_removed_while_another_firewall_is_active() -> None:
    assert choose("iptables", AT_BOOT, present=False) == ("iptables", ())
    assert choose("iptables", FIREWALLD, present=False) == ("iptables", ())
    assert choose("firewalld", STOPPED, present=False)[1]
    assert choose("iptables", Active(nftables=("nftables.service",), ours=("iptables",)), present=False) == ("iptables", ())
    assert choose("nftables", FIREWALLD_AND_NFTABLES, present=False) == ("nftables", ())


def test_the_active_firewall_is_read_from_systemd_and_the_configuration_of_ufw(host) -> None:
    assert read_active(host) == NOTHING
    assert host.runs == 0
    host.files["/etc/ufw/ufw.conf"] = "# comment\nENABLED=yes\nLOGLEVEL=low\n"
    assert read_active(host) == NOTHING, "the configuration remains after ufw is removed"
    host.programs.add("ufw")
    assert read_active(host) == UFW
    host.files["/etc/ufw/ufw.conf"] = "ENABLED=no\n"
    host.programs.add("firewall-cmd")
    assert read_active(host) == STOPPED
    host.start_firewalld()
    assert read_active(host) == FIREWALLD


def test_without_systemd_firewall_cmd_returns_the_state(host) -> None:
    host.paths.discard("/run/systemd/system")
    host.start_firewalld()
    assert read_active(host) == FIREWALLD
    assert host.commands == ["firewall-cmd --state"]


def chain(table: str, name: str, family: str = "inet", hook: str = "input", policy: str = "drop") -> dict[str, object]:
    found = {"family": family, "table": table, "name": name, "type": "filter", "hook": hook, "prio": 0, "policy": policy}
    return {"chain": found}


@pytest.mark.parametrize(
    ("chains", "active"),
    [
        ([], NOTHING),
        ([chain("filter", "input")], NFTABLES),
        ([chain("mine", "arriving", "ip6")], Active(nftables=("table ip6 mine",))),
        ([chain("mine", "forward", hook="forward")], NOTHING),
        ([chain("filter", "INPUT", "ip"), chain("filter", "INPUT", "ip6")], NOTHING),
        ([chain("firewalld", "filter_INPUT"), chain("f2b-table", "f2b-chain")], NOTHING),
        ([chain("docker-bridges", "filter-INPUT", family) for family in ("ip", "ip6")], Active(docker=("ip", "ip6"))),
        ([chain("meshwork_swarm", "input")], OWN_RULES_IN_NFTABLES),
    ],
)
def test_rules_of_programs_do_not_count_as_rules_of_the_administrator(host, chains: list[object], active: Active) -> None:
    host.programs.add("nft")
    host.ruleset = json.dumps({"nftables": chains})
    assert read_active(host) == active
    assert host.commands == ["nft -j list chains"]


@pytest.mark.parametrize(
    ("output", "message"),
    [
        (
            "netlink: Error: cache initialization failed: Interrupted system call",
            "`nft -j list chains` failed (status 1): netlink: Error: cache",
        ),
        ("JSON support not compiled-in", "The nft program of this host cannot print JSON"),
    ],
)
def test_the_module_fails_if_it_cannot_read_the_ruleset(host, output: str, message: str) -> None:
    host.programs.add("nft")
    host.unreadable = output
    with pytest.raises(CommandFailed, match=re.escape(message)):
        read_active(host)


@pytest.mark.parametrize(
    "output",
    [
        "netlink: Error: cache initialization failed: Invalid argument",
        "netlink: Error: cache initialization failed: Operation not supported",
        "Unable to initialize Netlink socket: Protocol not supported",
    ],
)
def test_a_kernel_without_nftables_has_no_ruleset(host, output: str) -> None:
    host.programs.add("nft")
    host.unreadable = output
    assert read_active(host) == NOTHING


def test_the_enabled_service_of_nftables_is_a_sign(host) -> None:
    host.paths.add("/etc/systemd/system/sysinit.target.wants/nftables.service")
    assert read_active(host) == NOTHING, "without nft there is no ruleset"
    host.programs.add("nft")
    assert read_active(host) == SERVICE


@pytest.mark.parametrize(("chain", "signs"), [("INPUT", ()), ("input", ("table bridge filter",))])
def test_the_table_of_ebtables_is_no_sign_of_nftables(host, monkeypatch, chain: str, signs: tuple[str, ...]) -> None:
    listed = {"family": "bridge", "table": "filter", "name": chain, "handle": 1, "type": "filter", "hook": "input", "prio": -200}
    monkeypatch.setattr(host, "has", lambda program: program == "nft")
    monkeypatch.setattr(read_backend, "_chains", lambda _host: json.dumps({"nftables": [{"chain": {**listed, "policy": "drop"}}]}))
    assert read_backend.read_active(host).nftables == signs
