# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A cluster of 200 hosts: the number of programs that a run starts, and how its CPU time grows."""

import json
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import reconcile
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.work import Outcome
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply import FirewallWork
from fakes.growth import assert_growth

APPLIED = Path(__file__).parent / "nft" / "applied.json"
WEB = {"port": 8080, "protocol": "tcp", "sources": ["peers", "10.0.0.0/8", "fd00::/8"]}
HOSTS = 200


def addresses(hosts: int) -> list[str]:
    """Both addresses of each host."""
    return [address for number in range(1, hosts + 1) for address in (f"10.9.0.{number}", f"fd00:9::{number:x}")]


def ufw(host: Any) -> None:
    host.programs.add("ufw")
    host.files["/etc/ufw/ufw.conf"] = "ENABLED=yes\n"


def nftables(host: Any) -> None:
    """The rules of an earlier run, and thousands of other rules."""
    host.programs.add("nft")
    host.ruleset = APPLIED.read_text()


SET_UP: dict[str, Callable[[Any], None]] = {
    "iptables": lambda host: None,
    "ufw": ufw,
    "firewalld": lambda host: host.start_firewalld(),
    "nftables": nftables,
}
PROGRAMS = {"iptables": 5, "ufw": 5, "firewalld": 8, "nftables": 6}
"""The programs for the current rules (iptables-save and ipset for each address family, firewall-cmd four times, or nft twice), for the
active firewall, and for Docker's published ports. firewalld and nftables also need the filter tables of iptables, which can block peers."""


def hold(host: Any, hosts: int) -> None:
    """Add this number of hosts and thousands of other rules to the ruleset."""
    held = json.loads(host.ruleset)
    for each in held["nftables"]:
        name = each.get("set", {}).get("name", "")
        if name.endswith(("peers4", "peers6")):
            each["set"]["elem"] = [address for address in addresses(hosts) if (":" in address) == name.endswith("6")]
    held["nftables"] += [each for each in held["nftables"] if each.get("rule", {}).get("chain") == "careful"] * 2000
    host.ruleset = json.dumps(held)


def planned(host: Any, options: dict[str, Any], checking: bool = True) -> Outcome:
    outcome = Outcome()
    reconcile(FirewallWork(options, host), checking, outcome)
    return outcome


def join_one_more(host: Any, options: dict[str, Any], backend: str, hosts: int) -> Callable[[], Outcome]:
    """Give the host the rules for this number of hosts. Returns a function that plans the rules for one more."""
    SET_UP[backend](host)
    known = {**options, "peers": addresses(hosts), "published": [WEB]}
    if backend == "nftables":
        hold(host, hosts)
    else:
        planned(host, known, checking=False)
    return lambda: planned(host, {**known, "peers": addresses(hosts + 1)})


@pytest.mark.parametrize("backend", SET_UP)
@pytest.mark.parametrize("hosts", [1, HOSTS])
def test_the_number_of_programs_does_not_grow_with_the_hosts(new_host: Any, options: dict[str, Any], backend: str, hosts: int) -> None:
    host = new_host()
    plan = join_one_more(host, options, backend, hosts)
    runs_before = host.runs
    outcome = plan()
    assert host.runs - runs_before == PROGRAMS[backend]
    assert outcome.returned["backend"] == backend
    text = " ".join(step.description for step in outcome.steps)
    peers = addresses(hosts + 1)
    assert all(address in text for address in peers[-2:])
    assert peers[0] not in text.split()


@pytest.mark.parametrize("backend", SET_UP)
def test_the_time_of_a_plan_is_linear(new_host: Any, options: dict[str, Any], backend: str) -> None:
    assert_growth(lambda hosts: join_one_more(new_host(), options, backend, hosts), HOSTS)
